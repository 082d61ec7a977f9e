/** Fields that identify a person: the code from their passkey page, and their name for the register. */
import type { VNode } from "preact";
import { TextField } from "../../../parts/field.tsx";
import type { ApplicationWords } from "../context.ts";
import type { PersonTyped } from "./draft.ts";

export interface PersonFieldsProps {
  readonly words: ApplicationWords["apply"];
  /** Unique in the page. */
  readonly id: string;
  readonly who: string;
  readonly hint?: string;
  readonly isWrong: boolean;
  readonly person: PersonTyped;
  /** The applicant's code, if they may be this person. */
  readonly own?: string | undefined;
  onChange(person: PersonTyped): void;
}

export function PersonFields({ words, id, who, hint, isWrong, person, own, onChange }: PersonFieldsProps): VNode {
  return (
    <fieldset class="person">
      <legend>{who}</legend>
      <TextField
        id={`${id}-code`}
        label={words.code}
        hint={hint ?? words.codeHint}
        error={isWrong ? words.codeWrong : undefined}
        value={person.code}
        onInput={(code) => onChange({ ...person, code })}
      />
      {own !== undefined && person.code === "" && (
        <div class="buttons">
          <button
            type="button"
            class="usa-button usa-button--outline"
            onClick={() => onChange({ ...person, code: own })}
          >
            {words.ownCode}
          </button>
        </div>
      )}
      <TextField
        id={`${id}-name`}
        label={words.name}
        hint={words.nameHint}
        value={person.name}
        onInput={(name) => onChange({ ...person, name })}
      />
    </fieldset>
  );
}

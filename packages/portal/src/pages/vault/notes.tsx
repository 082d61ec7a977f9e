/** The title, officer and notes of an exhibit or a case. They are part of its private label. */
import type { Notes } from "@attestry/core/client";
import type { VNode } from "preact";
import { ActionForm } from "../../parts/action-form.tsx";
import { TextField } from "../../parts/field.tsx";
import { LabeledRows } from "../../parts/labeled-rows.tsx";
import { Time } from "../../parts/time.tsx";
import { useDraft, useDraftState } from "../../use-draft.ts";
import { VaultPanel } from "./vault-action-form.tsx";
import type { VaultContext } from "./vault-context.ts";

interface NotesProps {
  readonly context: VaultContext;
  readonly notes: Notes | undefined;
  /** Undefined for those who may not change them. */
  readonly save: ((changes: Notes) => Promise<void>) | undefined;
}

const fieldNames = ["title", "officer", "recorded", "category", "notes"] as const;
const maxLineLength = 200;

export function NotesSection({ context, notes = {}, save }: NotesProps): VNode | null {
  const words = context.words.notes;
  const rows = fieldNames.flatMap((name) => {
    const text = notes[name];
    if (!text) return [];
    return [{ label: words[name], value: name === "recorded" ? <Time at={text} /> : <bdi class="notes">{text}</bdi> }];
  });
  if (rows.length === 0 && save === undefined) return null;
  return (
    <section aria-labelledby="notes">
      <h2 id="notes">{words.heading}</h2>
      {rows.length > 0 && <LabeledRows rows={rows} />}
      {save && <NotesForm key={JSON.stringify(notes)} context={context} notes={notes} save={save} />}
    </section>
  );
}

function NotesForm({ context, notes, save }: NotesProps): VNode {
  const words = context.words.notes;
  const draft = useDraft("notes");
  // Only what was changed is sent, so that a colleague's change of another field stays.
  const [changes, setChanges] = useDraftState<Notes>(draft, "changes", {});
  const values = { ...notes, ...changes };
  const isTooLong = (name: "title" | "officer"): boolean => (values[name] ?? "").length > maxLineLength;
  const validate = () => !(["title", "officer"] as const).some(isTooLong);
  return (
    <VaultPanel name="notes" title={words.change}>
      <p>{words.text}</p>
      <ActionForm
        draft={draft}
        words={context.words}
        label={words.save}
        validate={validate}
        action={async () => save?.(changes)}
      >
        {(["title", "officer"] as const).map((name) => (
          <TextField
            key={name}
            id={`notes-${name}`}
            label={words[name]}
            error={isTooLong(name) ? words.tooLong(maxLineLength) : undefined}
            value={values[name] ?? ""}
            onInput={(text) => setChanges((previous) => ({ ...previous, [name]: text }))}
          />
        ))}
        <div class="field">
          <label class="field__label" for="notes-notes">
            {words.notes}
          </label>
          <textarea
            class="usa-textarea"
            id="notes-notes"
            maxLength={10_000}
            value={values.notes ?? ""}
            onInput={({ currentTarget: { value } }) => setChanges((previous) => ({ ...previous, notes: value }))}
          />
        </div>
      </ActionForm>
    </VaultPanel>
  );
}

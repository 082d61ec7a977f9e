/** Asks what was wrong with an entry: its values, the entry itself, or the whole import that made it. */

import type { RegisterStep } from "@attestry/core/client";
import { parseStepMeaning } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import type { CorrectionWords } from "../display-context.ts";
import { importHref } from "../register-hrefs.ts";

export type CorrectionAction = "giveValues" | "cancel" | "cancelImport";

interface ActionChoiceProps {
  readonly words: CorrectionWords;
  readonly register: string;
  readonly step: RegisterStep;
  readonly canOnlyCancel: boolean;
  readonly action: CorrectionAction;
  onChange(action: CorrectionAction): void;
}

export function ActionChoice({
  words,
  register,
  step,
  canOnlyCancel,
  action,
  onChange,
}: ActionChoiceProps): VNode | null {
  const isImported = parseStepMeaning(step).origin === "import";
  const options: CorrectionAction[] = canOnlyCancel ? ["cancel"] : ["giveValues", "cancel"];
  if (isImported) options.push("cancelImport");
  if (options.length === 1) return null;

  return (
    <fieldset class="choices">
      <legend>{words.choice}</legend>
      {options.map((option) => (
        <label key={option}>
          <input type="radio" name="action" checked={option === action} onChange={() => onChange(option)} />{" "}
          {words[option]}
        </label>
      ))}
      {isImported && !canOnlyCancel && (
        <p>
          {words.wholeImport.wrongTable} <a href={importHref(register)}>{words.wholeImport.importAgain}</a>.
        </p>
      )}
    </fieldset>
  );
}

/** The cases that a record is filed in. */
import type { VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button, SubmitButton } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { TextField } from "../../parts/field.tsx";
import { useAction } from "../../use-action.ts";
import { useDraft, useDraftState } from "../../use-draft.ts";
import { isCustodyText } from "./access-section.tsx";
import type { VaultContext } from "./vault-context.ts";
import { caseHref } from "./vault-query.ts";

export interface ObjectCasesProps {
  readonly context: VaultContext;
  readonly object: VaultObject;
  /** Loads the object again. */
  onDone(): Promise<void>;
}

export const isCaseNumber = (text: string): boolean => isCustodyText(text) && /[\p{L}\d]/u.test(text);

export function ObjectCases({ context, object, onDone }: ObjectCasesProps): VNode | null {
  const { vault } = context;
  const words = context.words.cases;
  const { cases = [] } = object;
  const draft = useDraft("add to case");
  const [input, setInput] = useDraftState(draft, "input", "");
  const [isInvalid, setInvalid] = useState(false);
  const { busy, error, run } = useAction();
  const mayFile = context.hasPermission("object:classify");
  if (!mayFile && cases.length === 0) return null;
  const runChange = async (action: () => Promise<unknown>): Promise<boolean> => {
    const isDone = await run(() => action().then(onDone));
    document.querySelector<HTMLElement>("#case")?.focus(); // the button that had the focus may be gone
    return isDone;
  };
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    const number = input.trim();
    const isNumber = isCaseNumber(number);
    setInvalid(!isNumber);
    if (isNumber && (await runChange(() => vault.addCase(object.id, number)))) {
      setInput("");
      draft.discard();
    }
  };
  return (
    <section aria-labelledby="cases">
      <h2 id="cases">{words.heading}</h2>
      <ul class="cases" aria-live="polite">
        {cases.map(({ number, isOpen }) => (
          <li key={number}>
            <a href={caseHref(number)}>{number}</a> ({isOpen ? words.open : words.closed})
            {mayFile && (
              <Button
                variant="unstyled"
                label={words.remove}
                aria-label={words.removeFrom(number)}
                disabled={busy}
                onClick={() => runChange(() => vault.removeCase(object.id, number))}
              />
            )}
          </li>
        ))}
      </ul>
      {error && <FailureAlert words={context.words} error={error} />}
      {context.hasGlobalPermission("object:classify") && !object.paper?.isWithheld && (
        <form class="use" onSubmit={submit}>
          <TextField
            id="case"
            label={words.number}
            hint={words.hint}
            error={isInvalid ? words.numberInvalid : undefined}
            value={input}
            onInput={setInput}
          />
          <div class="use__buttons">
            <SubmitButton variant="outline" label={words.add} disabled={busy} />
          </div>
        </form>
      )}
    </section>
  );
}

/** The cases that a record is filed under. They are part of its private label, so they never appear in the log. */
import type { ObjectLabel, VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Failure } from "../../parts/failure.tsx";
import { TextField } from "../../parts/field.tsx";
import { useAction } from "../../use-action.ts";
import type { VaultContext } from "./context.ts";
import { vaultHref } from "./query.ts";
import { isText } from "./use.tsx";

export interface CasesProps {
  readonly context: VaultContext;
  readonly object: VaultObject;
  readonly label: ObjectLabel;
}

export function Cases({ context, object, label }: CasesProps): VNode | null {
  const { vault } = context;
  const words = context.words.cases;
  const [cases, setCases] = useState(label.cases ?? []);
  const [typed, setTyped] = useState("");
  const [isWrong, setWrong] = useState(false);
  const { busy, error, run } = useAction();
  const mayFile = context.may("object:classify");
  if (!mayFile && cases.length === 0) return null;
  const change = async (act: () => Promise<ObjectLabel>): Promise<boolean> => {
    const isDone = await run(async () => setCases((await act()).cases ?? []));
    document.querySelector<HTMLElement>("#case")?.focus(); // the button that had the focus may be gone
    return isDone;
  };
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    const number = typed.trim();
    const isNumber = isText(number) && /[\p{L}\d]/u.test(number);
    setWrong(!isNumber);
    if (isNumber && (await change(() => vault.addCase(object.id, number)))) setTyped("");
  };
  return (
    <section aria-labelledby="cases">
      <h2 id="cases">{words.heading}</h2>
      <ul class="cases" aria-live="polite">
        {cases.map((number) => (
          <li key={number}>
            <a href={vaultHref({ case: number })}>{number}</a>
            {mayFile && (
              <button
                type="button"
                class="usa-button usa-button--unstyled"
                aria-label={words.removeFrom(number)}
                disabled={busy}
                onClick={() => change(() => vault.removeCase(object.id, number))}
              >
                {words.remove}
              </button>
            )}
          </li>
        ))}
      </ul>
      {mayFile && (
        <form class="use" onSubmit={submit}>
          <TextField
            id="case"
            label={words.number}
            hint={words.hint}
            error={isWrong ? words.wrong : undefined}
            value={typed}
            onInput={setTyped}
          />
          {error && <Failure words={context.words} error={error} />}
          <div class="use__buttons">
            <button type="submit" class="usa-button usa-button--outline" disabled={busy}>
              {words.add}
            </button>
          </div>
        </form>
      )}
    </section>
  );
}

/** A court has struck an instrument: the notice that everybody sees, and the clerk's form. */
import type { RegisterRecord } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Alert } from "../../../parts/alert.tsx";
import { SubmitButton } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { useAction } from "../../../use-action.ts";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import { recordHref } from "../register-hrefs.ts";
import type { CounterContext, CounterWords } from "./counter-context.ts";
import { CounterError } from "./counter-error.tsx";
import { ReferencedRecords, resolveReferences } from "./references.tsx";

interface VoidNoticeProps {
  readonly words: Pick<CounterWords, "voiding">;
  readonly register: string;
  readonly order: string;
}

export function VoidNotice({ words: { voiding }, register, order }: VoidNoticeProps): VNode {
  return (
    <Alert tone="error" isStatic heading={voiding.heading} text={voiding.text}>
      <a href={recordHref(register, order)}>{voiding.openOrder(order)}</a>
    </Alert>
  );
}

interface VoidFormProps {
  readonly words: CounterWords;
  readonly context: CounterContext;
  readonly record: RegisterRecord;
  onChanged(): Promise<void>;
}

export function VoidForm({ words, context, record: { number, version }, onChanged }: VoidFormProps): VNode {
  const { voiding } = words;
  const draft = useDraft("void");
  const { busy, error, run } = useAction(draft);
  const [orderText, setOrderText] = useDraftState(draft, "orderText", "");
  const [isIncomplete, setIncomplete] = useState(false);
  const typedNumbers = orderText.trim() === "" ? [] : [orderText.trim()];
  async function markVoid(): Promise<void> {
    const [voidedBy = ""] = await resolveReferences(context.register, typedNumbers);
    await context.client.correct(number, { version, voidedBy, note: voiding.note(voidedBy) });
    await onChanged();
  }
  const submit = (event: Event): void => {
    event.preventDefault();
    setIncomplete(typedNumbers.length === 0);
    if (!busy && typedNumbers.length > 0) void run(markVoid);
  };
  const isOrderMissing = isIncomplete || error?.data["fault"] === "not_indexed";
  return (
    <details class="counter__more">
      <summary>{voiding.title}</summary>
      <form onSubmit={submit}>
        <TextField
          id="voided-by"
          label={voiding.order}
          hint={voiding.orderHint}
          error={isOrderMissing ? voiding.needsOrder : undefined}
          value={orderText}
          onInput={setOrderText}
        />
        <ReferencedRecords words={words} context={context} numbers={typedNumbers} />
        {!isOrderMissing && <CounterError words={words} error={error} />}
        <SubmitButton variant="secondary" label={voiding.submit} />
      </form>
    </details>
  );
}

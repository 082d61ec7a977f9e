/** A clerk corrects the price or the exemptions of a recorded instrument. */
import { formatAmount } from "@attestry/core/internal/amount";
import { parseBill, toPresentedInstrument } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { SubmitButton } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import type { AmendInstrumentProps } from "./amend-instrument.tsx";
import { ChargeFields, chargeOf, emptyChargeInput } from "./charge-fields.tsx";
import { CounterError } from "./counter-error.tsx";

/** Renders nothing if the instrument's fee is right, and depends on neither a price nor an exemption. */
export function FeeCorrectionForm({
  words,
  context,
  record,
  fieldValues,
  billingProfile,
  feeChange,
  onChanged,
}: AmendInstrumentProps): VNode | null {
  const { versions } = words;
  const { language } = useShell();
  const draft = useDraft("fee correction");
  const { busy, error, run } = useAction(draft);
  const [input, setInput] = useDraftState(draft, "input", emptyChargeInput);
  const [note, setNote] = useDraftState(draft, "note", "");
  const [wasSubmitted, setSubmitted] = useState(false);
  const [isSaved, setSaved] = useState(false);
  const [isOpen, setOpen] = useState(draft.restored !== undefined);
  const billJson = fieldValues["counter-bill"];
  if (billingProfile === undefined || billJson === undefined) return null;
  const charged = parseBill(billJson);
  const lines = record.entries.map(({ kind, name }) => ({ role: kind, name }));
  const charge = chargeOf(billingProfile, toPresentedInstrument(lines, record.links ?? [], fieldValues), input);
  const { bill, price, exemptions } = charge;
  const difference = (bill ?? charged).total - charged.total;
  if (!charge.asksPrice && charge.offered.length === 0 && difference === 0 && !isSaved) return null;
  const format = (amount: number): string => formatAmount({ amount, currency: charged.currency }, language);
  async function correct(expectedTotal: number): Promise<void> {
    const correction = { version: record.version, note: note || " ", exemptions, expectedTotal };
    await context.client.correctFee(record.number, { ...correction, ...(price !== undefined && { price }) });
    setNote("");
    setSaved(true);
    await onChanged();
  }
  const submit = (event: Event): void => {
    event.preventDefault();
    setSubmitted(true);
    setSaved(false);
    if (!busy && bill !== undefined) void run(() => correct(bill.total));
  };
  const lacksNote = error?.data["fault"] === "reason";
  return (
    <details class="counter__more" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{versions.correctFee}</summary>
      {isOpen && (
        <form onSubmit={submit}>
          <p>{versions.charged(format(charged.total))}</p>
          <ChargeFields
            words={words.charge}
            charge={charge}
            input={input}
            showsErrors={wasSubmitted}
            onChange={setInput}
          />
          {difference !== 0 && (
            <p>
              <strong>{(difference < 0 ? versions.refund : versions.due)(format(Math.abs(difference)))}</strong>
            </p>
          )}
          <TextField
            id="fee-note"
            label={versions.feeReason}
            error={lacksNote ? words.faults.reason : undefined}
            value={note}
            onInput={setNote}
          />
          {!lacksNote && <CounterError words={words} error={error} />}
          <SubmitButton label={versions.submitFee} />
          <p role="status">
            {isSaved && (
              <>
                {versions.feeCorrected} {feeChange}
              </>
            )}
          </p>
        </form>
      )}
    </details>
  );
}

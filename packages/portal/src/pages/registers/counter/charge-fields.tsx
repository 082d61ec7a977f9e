/** What a fee depends on besides the index: the price and the exemptions. And the bill that follows from them. */
import { isAttestryError } from "@attestry/core";
import { formatAmount } from "@attestry/core/internal/amount";
import {
  type Bill,
  billFor,
  type ClaimedExemption,
  describeBill,
  type FeeSchedule,
  feeTableOn,
  type LocalizedText,
  listApplicableFees,
  localize,
  type PresentedInstrument,
  type Profile,
} from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { Checkbox } from "../../../parts/checkbox.tsx";
import { TextField } from "../../../parts/field.tsx";
import { useShell } from "../../../shell.ts";
import type { CounterWords } from "./counter-context.ts";
import { parseAmount } from "./parse-amount.ts";

export interface ChargeInput {
  readonly priceText: string;
  /** By the names of the exemptions that are claimed. */
  readonly reasons: ReadonlyMap<string, string>;
}

export const emptyChargeInput: ChargeInput = { priceText: "", reasons: new Map() };

export interface Charge {
  readonly asksPrice: boolean;
  readonly price: number | undefined;
  /** The exemptions that such a document can have, with their labels. */
  readonly offered: readonly (readonly [name: string, label: LocalizedText])[];
  readonly exemptions: readonly ClaimedExemption[];
  /** Undefined while the price or a reason is missing. */
  readonly bill: Bill | undefined;
}

/** What was typed for another kind of document does not count. */
export function chargeOf(profile: Profile, instrument: PresentedInstrument, input: ChargeInput): Charge {
  const fees = profile.fees as FeeSchedule;
  const items = listApplicableFees(fees, { ...instrument, serviceName: "record" });
  const offered = Object.entries(feeTableOn(fees, instrument.day).exemptions ?? {}).filter(([name]) =>
    items.some(({ waivedBy }) => waivedBy?.includes(name)),
  );
  const exemptions = offered.flatMap(([name]) => {
    const reason = input.reasons.get(name);
    return reason === undefined ? [] : { name, reason };
  });
  const asksPrice = items.some(
    ({ rate, waivedBy }) => rate && !exemptions.some(({ name }) => waivedBy?.includes(name)),
  );
  const price = asksPrice ? parseAmount(input.priceText, fees.currency) : undefined;
  const charge = { asksPrice, price, offered, exemptions };
  try {
    return { ...charge, bill: billFor(profile, { ...instrument, price, exemptions }) };
  } catch (error) {
    if (!isAttestryError(error) || error.code !== "MALFORMED_REQUEST") throw error;
    return { ...charge, bill: undefined };
  }
}

interface ChargeFieldsProps {
  readonly words: CounterWords["charge"];
  readonly charge: Charge;
  readonly input: ChargeInput;
  /** For a page that has these fields twice. */
  readonly idPrefix?: string;
  /** Marks what is missing. */
  readonly showsErrors: boolean;
  onChange(change: (previous: ChargeInput) => ChargeInput): void;
}

export function ChargeFields({ words, charge, input, idPrefix = "", showsErrors, onChange }: ChargeFieldsProps): VNode {
  const { language } = useShell();
  const { asksPrice, price, offered, exemptions, bill } = charge;
  const setReason = (name: string, reason: string | undefined): void =>
    onChange((previous) => {
      const reasons = new Map(previous.reasons);
      if (reason === undefined) reasons.delete(name);
      else reasons.set(name, reason.slice(0, 200));
      return { ...previous, reasons };
    });
  const isPriceWrong = price === undefined || (bill === undefined && exemptions.every(({ reason }) => reason.trim()));
  return (
    <>
      {asksPrice && (
        <TextField
          id={`${idPrefix}price`}
          label={words.price}
          hint={words.priceHint}
          error={showsErrors && isPriceWrong ? words.needsPrice : undefined}
          value={input.priceText}
          onInput={(priceText) => onChange((previous) => ({ ...previous, priceText }))}
        />
      )}
      {offered.length > 0 && (
        <fieldset class="counter__ticks">
          <legend class="field__label">{words.exemptions}</legend>
          {offered.map(([name, label], index) => {
            const reason = input.reasons.get(name);
            return (
              <div key={name}>
                <Checkbox
                  class="counter__tick"
                  label={localize(label, language)}
                  isChecked={reason !== undefined}
                  onChange={(isOn) => setReason(name, isOn ? "" : undefined)}
                />
                {reason !== undefined && (
                  <TextField
                    id={`${idPrefix}exemption-${index}`}
                    label={words.reason(localize(label, language))}
                    hint={words.reasonHint}
                    error={showsErrors && reason.trim() === "" ? words.needsReason : undefined}
                    value={reason}
                    onInput={(text) => setReason(name, text)}
                  />
                )}
              </div>
            );
          })}
        </fieldset>
      )}
      <div role="status">{bill ? <BillTable words={words} bill={bill} /> : <p>{words.incomplete}</p>}</div>
    </>
  );
}

export function BillTable({ words, bill }: { readonly words: CounterWords["charge"]; readonly bill: Bill }): VNode {
  const { language } = useShell();
  return (
    <table class="counter__bill" aria-label={words.bill}>
      <tbody>
        {describeBill(bill, language).map(({ label, value, note }, index) => (
          <tr key={index}>
            <th scope="row">
              {label}
              {note && <div class="registers__small">{note}</div>}
            </th>
            <td>{value}</td>
          </tr>
        ))}
      </tbody>
      <tfoot>
        <tr>
          <th scope="row">{words.total}</th>
          <td>{formatAmount({ amount: bill.total, currency: bill.currency }, language)}</td>
        </tr>
      </tfoot>
    </table>
  );
}

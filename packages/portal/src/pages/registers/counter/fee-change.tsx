/** Tells the clerk what to refund or collect after a correction. */
import type { RegisterRecord } from "@attestry/core/client";
import { formatAmount } from "@attestry/core/internal/amount";
import { type Bill, parseBill } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import type { CounterWords } from "./counter-context.ts";

function findBill({ fields }: RegisterRecord): Bill | undefined {
  const billJson = fields.find(({ name }) => name === "counter-bill")?.value;
  return billJson === undefined ? undefined : parseBill(billJson);
}

/** Undefined if the fee is the same in both versions of the record. */
export function describeFeeChange(
  words: CounterWords["versions"],
  before: RegisterRecord,
  after: RegisterRecord,
  language: string,
): VNode | undefined {
  const [charged, bill] = [findBill(before), findBill(after)];
  if (charged === undefined || bill === undefined || charged.total === bill.total) return undefined;

  const format = (amount: number): string => formatAmount({ amount, currency: bill.currency }, language);
  const difference = bill.total - charged.total;
  return (
    <>
      {words.feeChanged(format(charged.total), format(bill.total))}{" "}
      <strong>{(difference < 0 ? words.refund : words.due)(format(Math.abs(difference)))}</strong>
    </>
  );
}

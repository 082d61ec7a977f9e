/** Finds the rows that would do to a live order what the notary refuses as a slip when somebody types it. */
import type { FeedDifference } from "@attestry/core/client";
import { isEndedOrderState, orderSteps } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import type { Rules } from "@attestry/core/register";
import { findOrderSlip } from "@attestry/registers/internal/applications";
import type { ReadContext } from "@attestry/registers/internal/store";
import type { StoredRecord } from "./compare-record.ts";

/** Whether the differences shorten an order, or close it early. A row that says "vacated" reports a judge's decision. */
export function endsOrderEarly(
  context: ReadContext,
  rules: Rules,
  { record, values }: StoredRecord,
  differences: readonly FeedDifference[],
): boolean {
  if (rules.kind !== "court" || isEndedOrderState(rules, record.state)) return false;
  const { expires = "" } = rules;
  const state = differences.find(({ part }) => part === "state")?.after ?? record.state;
  const lastDay = differences.find(({ part, name }) => part === "field" && name === expires)?.after;
  const today = formatLocalDay(context.now(), context.timeZone ?? "UTC");
  // An order without a last day reads as permanent, however it came, so a first one shortens it.
  const facts = { today, before: values, set: { [expires]: lastDay }, hasServiceEntry: false, wasEntered: true };
  const isAllowed = (name: string): boolean => findOrderSlip(rules, { ...facts, name }) === undefined;
  if (state === "vacated" || isAllowed(orderSteps.expire)) return false;
  return !isAllowed(isEndedOrderState(rules, state) ? orderSteps.satisfy : "extend");
}

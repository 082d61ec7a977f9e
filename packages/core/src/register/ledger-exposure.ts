/** Which registers a ledger would show more of than the office may want to: it shows every step, for good. */
import { feedStepNameOf } from "./feed-steps.ts";
import type { Rules } from "./register-rules.ts";
import { isPublicRegister } from "./visibility.ts";

/**
 * Whether the public may get less than a whole record, now or later. Even in a public register, a counter shields names
 * and restricts kinds of documents, and a feed leaves only the number of a removed record.
 */
export function canWithholdRecords(rules: Rules): boolean {
  return !isPublicRegister(rules) || rules.kind === "recorder" || feedStepNameOf("entry") in rules.steps;
}

/** Whether the change brings a ledger and such rules together. @param before undefined for a new register */
export function beginsLedgerExposure(before: Rules | undefined, after: Rules): boolean {
  const isExposed = (rules: Rules): boolean => rules.ledger !== undefined && canWithholdRecords(rules);
  return isExposed(after) && (before === undefined || !isExposed(before));
}

/** The steps by which the notary follows an office's own system (docs/format/feed.md). */

/**
 * `entry` opens a record. `correction` is a change that the export marks as one. `change` and `removal` are what a
 * person has accepted after an alarm.
 */
export type FeedStepKind = "entry" | "correction" | "change" | "removal";

/** The state of a record that has vanished from the office's system, once a person has accepted that. */
export const removedState = "removed";

/** @param state the state that the step leads to, if its kind does not say so */
export function feedStepNameOf(kind: FeedStepKind, state?: string): string {
  return state === undefined ? `feed-${kind}` : `feed-${kind} to ${state}`;
}

/** Undefined for a step that is not a feed's. */
export function feedStepKindOf(name: string): FeedStepKind | undefined {
  return /^feed-(entry|correction|change|removal)(?: to |$)/.exec(name)?.[1] as FeedStepKind | undefined;
}

/** Whether the step opens a record that was made elsewhere: in an older register, or in the office's own system. */
export function isImportStepName(name: string): boolean {
  return /^take-over(-|$)/.test(name) || feedStepKindOf(name) === "entry";
}

/** The steps by which the notary follows an office's own system (docs/format/feed.md). */
import type { Rules } from "./register-rules.ts";

/**
 * `entry` opens a record. `correction` is a change that the export marks as one. `change`, `adoption` and `removal`
 * are what a person has accepted after an alarm.
 */
export type FeedStepKind = "entry" | "correction" | "change" | "adoption" | "removal";

/** The state of a record that has vanished from the office's system, once a person has accepted that. */
export const removedState = "removed";

/** @param state the state that the step leads to, if its kind does not say so */
export function feedStepNameOf(kind: FeedStepKind, state?: string): string {
  return state === undefined ? `feed-${kind}` : `feed-${kind} to ${state}`;
}

/** The states that have an import's step of their own: "stayed" for "take-over-stayed". */
export function otherImportedStates({ steps }: Rules): string[] {
  return Object.keys(steps).flatMap((name) => /^take-over-(.+)/.exec(name)?.[1] ?? []);
}

/** The state that an office's table means by a word. "vacated" is no state of an order, but says how it has ended. */
export function stateOfWord({ states, steps }: Rules, word: string): string {
  return states.includes(word) ? word : (steps[`take-over-${word}`]?.to ?? word);
}

/** The last instrument of a feed's step whose files are the earlier ones, written anew. No file has this hash. */
export const rewriteMark: string = "0".repeat(64);

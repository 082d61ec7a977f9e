/** What the registers ask of their search index. Its answers are candidates, which the caller must check. */
import type { Condition, Range, Wanted } from "../index/segments.ts";
import type { HistoryStep } from "./history.ts";

export interface SearchIndex {
  /**
   * Indexes the steps registered since the last call. Returns false if there are too many to wait for; indexing then
   * continues in the background.
   */
  catchUp(): Promise<boolean>;
  /** As `catchUp`, but waits however many steps there are. */
  complete(): Promise<void>;
  /** Deletes the files that were written before the newest erasure. A failure is logged, and tried again. */
  forgetErased(): Promise<void>;
  /** The log entries of the steps that meet every condition, ascending. @throws UNAVAILABLE_STORAGE */
  find(conditions: readonly Condition[], wanted?: Wanted): number[];
  /** For each key in the range, how many steps have it. Each was compared with the log. @throws UNAVAILABLE_STORAGE */
  count(range: Range): Map<string, number>;
  /** The stored steps at these entries, unchecked, ascending. */
  stepsAt(entries: readonly number[]): Promise<HistoryStep[]>;
}

/** What the registers ask of their search index. Its answers are candidates, which the caller must check. */
import type { HistoryStep } from "../../model/history-step.ts";
import type { KeyCondition, KeyRange, SegmentFindOptions, SegmentList } from "../index/segment-list.ts";

export interface SearchIndex {
  /**
   * Indexes the steps registered since the last call. Returns false if there are too many to wait for; indexing then
   * continues in the background. It is also false while a logged step's row cannot be stored.
   */
  catchUp(): Promise<boolean>;
  /** As `catchUp`, but waits however many steps there are. */
  catchUpFully(): Promise<void>;
  /**
   * Starts rewriting the files that contain an erased value's words. After `catchUp`, no result includes those words,
   * whether or not this is called. A failure is logged and retried.
   */
  purgeErased(): Promise<void>;
  /**
   * For the time of an import, which indexing would slow: nothing is indexed in the background, and `catchUp` waits
   * only for a few steps. `catchUpFully` and an erasure still index.
   */
  postponeIndexing(): Disposable;
  /** The log entries of the steps that meet every condition, ascending. @throws UNAVAILABLE_STORAGE */
  find(conditions: readonly KeyCondition[], options?: SegmentFindOptions): number[];
  /** For each key in the range, how many steps have it. Each was compared with the log. @throws UNAVAILABLE_STORAGE */
  count(range: KeyRange): Map<string, number>;
  /** @throws UNAVAILABLE_STORAGE */
  listKeys: SegmentList["listKeys"];
  /** The stored steps at these entries, unchecked, ascending. */
  readStepsAt(entries: readonly number[]): Promise<HistoryStep[]>;
  /** As `readStepsAt`, but only those that the log has. `checkComplete` then knows of the others. */
  readLoggedStepsAt(entries: readonly number[]): Promise<HistoryStep[]>;
  /**
   * Call it after `catchUp` and the queries, before reporting that there is no such step, or how many there are.
   * @param sinceTime only steps that were registered from then on matter; in seconds of Unix time
   * @returns false if a rebuild of the index began meanwhile
   * @throws UNAVAILABLE_MISMATCH if the log has a step, of any register, whose row is known to be lost
   */
  checkComplete(sinceTime?: number): Promise<boolean>;
}

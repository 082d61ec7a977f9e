import type { Entry, RecordState } from "./record.ts";

/** What a step does to the register. */
export interface Outcome {
  /** The changed records before the step; the step's own comes first, if it exists. */
  readonly before: readonly RecordState[];
  /** The step's own record after it. */
  readonly record: RecordState;
  /** Others that it closes. */
  readonly closed: readonly RecordState[];
  /** Others that it opens. */
  readonly opened: readonly RecordState[];
  /** Entries that it ends. */
  readonly ended: readonly Entry[];
}

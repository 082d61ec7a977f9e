import type { RecordEntry, RecordState } from "./record-state.ts";
import type { Rules, StepRule } from "./register-rules.ts";
import type { Step } from "./register-step.ts";

/** A step's effect on the register. */
export interface StepOutcome {
  /** The changed records before the step; the step's own comes first, if it exists. */
  readonly before: readonly RecordState[];
  /** The step's own record after the step. */
  readonly record: RecordState;
  /** Other records that the step closes. */
  readonly closed: readonly RecordState[];
  /** Other records that the step opens. */
  readonly opened: readonly RecordState[];
  /** Entries that the step ends. */
  readonly ended: readonly RecordEntry[];
}

export interface AppliedStep {
  readonly rules: Rules;
  readonly rule: StepRule;
  readonly step: Step;
  readonly outcome: StepOutcome;
}

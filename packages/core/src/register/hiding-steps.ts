/** The steps that decide who sees a record. */

import type { Rules, StepRule } from "./register-rules.ts";
import { expungementKind, sealKind } from "./sealing.ts";
import { parseStepName } from "./step-meaning.ts";
import { opensOriginal, sealsOriginal } from "./vital-records.ts";

const sealingChanges: readonly string[] = [`add ${sealKind}`, `end ${sealKind}`, `add ${expungementKind}`];

/** Whether one of the register's own steps shields, seals, unseals or expunges, and leaves the record in its state. */
export function isHidingStep(rules: Rules, name: string, step: StepRule): boolean {
  const isShielding = name === "shield" && rules.kind === "recorder";
  const isSealing = sealingChanges.includes(step.change.join()) || sealsOriginal(step) || opensOriginal(step);
  return (isShielding || isSealing) && step.to === undefined && parseStepName(name).origin !== "feed";
}

import type { StepCounts } from "@attestry/core/client";
import { parseStepName } from "@attestry/core/internal/register";

/** The steps that the office has taken itself. Imported records are the work of earlier years, or of another system. */
export function countOwnSteps(counts: StepCounts["counts"]): number {
  return counts
    .filter(({ kind }) => parseStepName(kind).origin === "application")
    .reduce((sum, { count }) => sum + count, 0);
}

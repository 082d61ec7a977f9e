import type { StepCounts } from "@attestry/core/client";

/** The steps that the office has taken itself. Imported records are the work of earlier years. */
export function countOwnSteps(counts: StepCounts["counts"]): number {
  return counts.filter(({ kind }) => !kind.startsWith("take-over")).reduce((sum, { count }) => sum + count, 0);
}

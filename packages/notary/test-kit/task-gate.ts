/** The real gate, over a state that the test chooses. */
import { type CopyCondition, createTaskGate, type TaskGate } from "../src/notary/task-gate.ts";

export function createTestGate(conditions: readonly CopyCondition[] = [], hasDuty = (): boolean => true): TaskGate {
  return createTaskGate({ listConditions: () => conditions, hasDuty, async refresh() {} });
}

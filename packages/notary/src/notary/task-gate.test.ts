import assert from "node:assert/strict";
import { test } from "node:test";
import { createTestGate } from "../../test-kit/task-gate.ts";
import { type CopyCondition, createTaskGate, type TaskNeeds } from "./task-gate.ts";

const allNeeds = {
  activeCopy: true,
  completeLog: true,
  confirmedAccess: true,
  openOffice: true,
  decidedRestore: true,
  outsideAccess: true,
  notReplaced: true,
} satisfies TaskNeeds;

const refusedNeedsByCondition: [CopyCondition, string][] = [
  ["serve-only", "activeCopy completeLog confirmedAccess openOffice"],
  ["retired", "activeCopy completeLog confirmedAccess openOffice"],
  ["behind", "completeLog confirmedAccess openOffice"],
  ["restored", "confirmedAccess openOffice"],
  ["acts-to-repeat", "openOffice"],
  ["undecided", "decidedRestore"],
  ["isolated", "outsideAccess"],
  ["replaced", "notReplaced"],
];

for (const [condition, refusedNeeds] of refusedNeedsByCondition)
  test(`the condition ${condition} stops only tasks that need ${refusedNeeds}`, () => {
    const gate = createTestGate([condition]);
    const refused = Object.keys(allNeeds).filter((need) => !gate.mayRun({ [need]: true }));

    assert.equal(refused.join(" "), refusedNeeds);
  });

test("a duty matters only to a task that names it", () => {
  const gate = createTestGate([], () => false);

  assert.equal(gate.mayRun({ completeLog: true }), true);
  assert.equal(gate.mayRun({ duty: "lead" }), false);
});

test("a confirmed answer includes what the update has found", async () => {
  const conditions: CopyCondition[] = [];
  const ledgerAnswer = Promise.withResolvers<void>();
  const gate = createTaskGate({
    listConditions: () => conditions,
    hasDuty: () => true,
    refresh: () => ledgerAnswer.promise,
  });

  const answer = gate.confirmMayRun({ completeLog: true });
  conditions.push("behind");
  ledgerAnswer.resolve();

  assert.equal(await answer, false);
});

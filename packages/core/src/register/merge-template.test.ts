import assert from "node:assert/strict";
import { test } from "node:test";
import { type MergeInput, type MergeResult, mergeTemplate } from "./merge-template.ts";

const cases: Readonly<Record<string, MergeInput & Partial<MergeResult> & Pick<MergeResult, "merged">>> = {
  "the template's change arrives": { base: { days: 1 }, shipped: { days: 2 }, own: { days: 1 }, merged: { days: 2 } },
  "the office's change stays": { base: { days: 1 }, shipped: { days: 1 }, own: { days: 5 }, merged: { days: 5 } },
  "what the office took out stays out": { base: { a: 1 }, shipped: { a: 1, b: 2 }, own: {}, merged: { b: 2 } },
  "what the template took out goes": { base: { notice: 10 }, shipped: {}, own: { notice: 10 }, merged: {} },
  "where both changed a value, the office's stays": {
    base: { step: { days: 1, notice: 1 } },
    shipped: { step: { days: 2, notice: 0 } },
    own: { step: { days: 5, notice: 1 } },
    merged: { step: { days: 5, notice: 0 } },
    conflicts: [["step", "days"]],
  },
  "lists of names take the changes of both, the template's last": {
    base: { states: ["a", "b", "c"] },
    shipped: { states: ["a", "b", "new"] },
    own: { states: ["a", "c", "own"] },
    merged: { states: ["a", "own", "new"] },
  },
  "required approvals are never mixed": {
    base: { needs: ["officer"] },
    shipped: { needs: ["clerk"] },
    own: { needs: ["officer", "senior"] },
    merged: { needs: ["officer", "senior"] },
    conflicts: [["needs"]],
  },
  "the office's own step keeps a name that the template now uses": {
    base: {},
    shipped: { adopt: { days: 1, instrument: true } },
    own: { adopt: { days: 2 } },
    merged: { adopt: { days: 2 } },
    conflicts: [["adopt"]],
  },
};

for (const [name, { merged, conflicts = [], ...input }] of Object.entries(cases))
  test(name, () => assert.deepEqual(mergeTemplate(input, "append"), { merged, conflicts }));

test("new members come last in rules, and in the template's place in a profile", () => {
  const input = { base: { a: 1, z: 1 }, shipped: { a: 1, new: 1, z: 1 }, own: { a: 1, z: 1 } };
  assert.deepEqual(Object.keys(mergeTemplate(input, "append").merged), ["a", "z", "new"]);
  assert.deepEqual(Object.keys(mergeTemplate(input, "shipped").merged), ["a", "new", "z"]);
});

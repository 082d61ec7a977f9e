import assert from "node:assert/strict";
import { test } from "node:test";
import { countOwnSteps } from "./count-own-steps.ts";

test("records that were imported today do not count as today's work", () => {
  const counts = Object.entries({ charge: 2, "take-over": 226, "feed-entry": 40, "feed-correction": 1, transfer: 3 });
  assert.equal(countOwnSteps(counts.map(([kind, count]) => ({ period: "2026-12-30", kind, count }))), 5);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { findSealHeader } from "./sealed-rows.ts";

test("the surer header marks sealed records, wherever its column is", () => {
  for (const [surer, other] of [
    ["Sealed", "Seal Flag"],
    ["Seal Flag", "Seal Date"],
    ["SEAL_YN", "Impounded"],
    ["Seal from the public", "Seal"],
    ["Date Sealed", "Restricted"],
    ["Impounded from the public", "Restricted"],
  ] as const) {
    assert.equal(findSealHeader([other, surer]), surer);
    assert.equal(findSealHeader([surer, other]), surer);
  }
});

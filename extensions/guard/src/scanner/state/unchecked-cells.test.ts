import assert from "node:assert/strict";
import { test } from "node:test";
import { createScanState } from "../../../test-kit/scan-outcome.ts";
import { createCells, matchesCellHash } from "./cells.ts";
import { openUncheckedCells, wipeBaselines } from "./unchecked-cells.ts";

test("an erased row's baseline can no longer be guessed, and the list still fits its hash", (t) => {
  const state = createScanState(t);
  const rows = { erased: createCells(["1", "secret"]), other: createCells(["2", "secret"]) };
  const cells = openUncheckedCells(state, "deeds", undefined);
  for (const [key, row] of Object.entries(rows))
    cells.add({ key, column: "owner", scan: 2, baseline: { cell: createCells([1], row), type: { type: "text" } } });
  const summary = cells.summarize();
  wipeBaselines(state, "deeds", rows.erased);
  const reopened = openUncheckedCells(state, "deeds", summary);
  const isGuessed = (key: string): boolean =>
    matchesCellHash(reopened.list(key)[0]?.baseline?.cell as Buffer, 0, "secret");
  assert.deepEqual(["erased", "other"].map(isGuessed), [false, true]);
});

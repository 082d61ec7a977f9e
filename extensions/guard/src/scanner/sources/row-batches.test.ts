import assert from "node:assert/strict";
import { test } from "node:test";
import { batchesOf, countMatches } from "./row-batches.ts";
import { maxBatchChars, type Row } from "./snapshot.ts";

const sizesOf = (rows: Row[], maxRows: number): Promise<number[]> =>
  Array.fromAsync(batchesOf(rows, maxRows), ({ length }) => length);

test("a batch ends at its number of rows, and the last rows are not lost", async () => {
  assert.deepEqual(await sizesOf(Array(5).fill(["a"]), 2), [2, 2, 1]);
});

test("a batch of wide rows ends early", async () => {
  const half = ["a".repeat(maxBatchChars / 2 - 16), null];
  assert.deepEqual(await sizesOf([half, half, half, ["a"]], 100), [2, 2]);
});

test("matches are counted by their exact texts, without nulls", async () => {
  assert.deepEqual(await countMatches([["a"], [null], [""], ["a"]]), [
    { text: "a", rowCount: 2 },
    { text: "", rowCount: 1 },
  ]);
});

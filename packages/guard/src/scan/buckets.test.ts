import assert from "node:assert/strict";
import { test } from "node:test";
import { hasOwnSalts, hasValue } from "../state/cells.ts";
import { type Bucket, withCells } from "./buckets.ts";

const rowOf = (bucket: number, at: number) => [`${bucket} ${at}`, null, "two\nlines, Müller"];

test("large buckets get their own rows' cells from the thread, and all buckets stay in order", async () => {
  const lengths = [3, 40, 0, 17, 16, 15, 200, 1, 30];
  const buckets = lengths.map((length, bucket): Bucket => {
    const found = Array.from({ length }, (_, at) => ["", JSON.stringify(rowOf(bucket, at))] as const);
    return { prefix: String(bucket), found };
  });
  const made = await Array.fromAsync(withCells(buckets));
  assert.deepEqual(
    made.map(({ found, cellsAt }) => [found.length, cellsAt !== undefined]),
    lengths.map((length) => [length, length >= 16]),
  );
  for (const [bucket, { found, cellsAt }] of made.entries())
    for (const at of cellsAt ? found.keys() : []) {
      const cells = cellsAt?.(at) as Buffer;
      assert.ok(hasOwnSalts(cells) && rowOf(bucket, at).every((value, column) => hasValue(cells, column, value)));
    }
});

test("a thread that fails ends the scan with its error", async () => {
  const found = Array.from({ length: 16 }, () => ["", "no JSON"] as const);
  await assert.rejects(Array.fromAsync(withCells([{ prefix: "000", found }])), /not valid JSON/);
});

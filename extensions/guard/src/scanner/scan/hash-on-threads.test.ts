import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { test } from "node:test";
import { hashCell } from "@attestry/core/row";
import * as fc from "fast-check";
import { runs } from "../../../../../packages/core/test-kit/runs.ts";
import { hashStoredRows } from "../state/bucket-tree.ts";
import { cellHashOf, cellSaltOf, createCells, matchesCellHashes } from "../state/cells.ts";
import { unpackRows } from "../state/packed-rows.ts";
import type { Bucket, NewRows } from "./hash-bucket.ts";
import { hashOnTwoThreads } from "./hash-on-threads.ts";

type Row = (string | null)[];
const keyOf = ([text]: Row): string => `abc${hash("sha256", String(text)).slice(3)}`;

function bucketOf(rows: Row[], storedRows?: Bucket["storedRows"]): Bucket {
  const lines = new TextEncoder().encode(rows.map((row) => `${keyOf(row)}${JSON.stringify(row)}\n`).join(""));
  return {
    lines,
    columnCount: 3,
    keyIndexes: [0],
    isKeyless: false,
    keepsValues: false,
    storedRows,
    isSameLayout: true,
  };
}

test("buckets get their own rows' hashes from either thread, and stay in order", async () => {
  const tables = [3, 40, 1, 17, 16, 15, 200, 1, 30].map((length, bucket) =>
    Array.from({ length }, (_, at): Row => [`${bucket} ${at}`, null, "two\nlines, Müller"]),
  );
  const made = await Array.fromAsync(hashOnTwoThreads(tables.map((rows) => ({ bucket: bucketOf(rows) }))));
  const again = made.map(([, hashed], bucket) => {
    const { rows: packed, keyTexts, bucketHash: root } = hashed as NewRows;
    const rows = (tables[bucket] as Row[]).toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
    const stored = [...unpackRows(packed)];
    assert.deepEqual([stored.map(({ key }) => key), keyTexts], [rows.map(keyOf), rows.map(([text]) => text)]);
    assert.equal(hashStoredRows(stored), root);
    for (const [at, row] of stored.entries())
      for (const [column, value] of (rows[at] as Row).entries())
        assert.ok(cellHashOf(row.cells, column).equals(hashCell(cellSaltOf(row.cells, column), value)));
    assert.equal(new Set(stored.map((row) => cellSaltOf(row.cells, 1).toString("hex"))).size, rows.length);
    const changed = (rows[0] as Row).with(1, "");
    return { root, changed, bucket: bucketOf(rows.with(0, changed), packed) };
  });
  const compared = await Array.fromAsync(hashOnTwoThreads(again));
  assert.equal(compared.length, tables.length);
  for (const [{ root, changed }, hashed] of compared) {
    const differingLines = [{ key: keyOf(changed), text: JSON.stringify(changed) }];
    assert.deepEqual(hashed, {
      storedHash: root,
      differingLines,
      removedKeys: [],
      unchangedLines: [],
      repeatedKeyTexts: [],
    });
  }
});

test("cells have the values of a line exactly if they were made from them", async () => {
  const text = fc.oneof(fc.string({ unit: "binary" }), fc.constantFrom("", "null", '"', "\\", "é".repeat(3000)));
  const row = fc.array(fc.option(text), { minLength: 1, maxLength: 3 });
  const fits = (made: Row, read: Row) => {
    const json = Buffer.from(`key${JSON.stringify(read)}\n`);
    return matchesCellHashes(createCells(made), json, 3, json.length - 1);
  };
  const law = (one: Row, other: Row) => {
    assert.ok(fits(one, one));
    for (const read of [other, [...one, ...other], one.slice(0, -1), one.with(-1, other[0] ?? null)])
      assert.equal(fits(one, read), JSON.stringify(one) === JSON.stringify(read));
  };
  await fc.assert(fc.property(row, row, law), { numRuns: runs(2000) });
});

test("a thread that fails ends the scan with its error", async () => {
  const bucket = { ...bucketOf([]), lines: new TextEncoder().encode(`${keyOf([""])}no JSON\n`) };
  await assert.rejects(Array.fromAsync(hashOnTwoThreads([{ bucket }])), /not valid JSON/);
});

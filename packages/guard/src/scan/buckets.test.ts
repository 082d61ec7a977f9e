import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { test } from "node:test";
import { hashCell } from "@attestry/core/row";
import { hashOf, saltOf } from "../state/cells.ts";
import { hashStoredRows } from "../state/tree.ts";
import type { Bucket, ComparedRows, NewRows } from "./bucket.ts";
import { hashOnTwoThreads } from "./buckets.ts";
import { pack, unpack } from "./packed.ts";

type Row = (string | null)[];
const keyOf = ([text]: Row): string => `abc${hash("sha256", String(text)).slice(3)}`;

function bucketOf(rows: Row[], stored?: Bucket["stored"]): Bucket {
  const lines = new TextEncoder().encode(rows.map((row) => `${keyOf(row)}${JSON.stringify(row)}\n`).join(""));
  return { lines, width: 3, keyPlaces: [0], isKeyless: false, keep: false, stored, isSameLayout: true };
}

test("buckets get their own rows' hashes from either thread, and stay in order", async () => {
  const tables = [3, 40, 1, 17, 16, 15, 200, 1, 30].map((length, bucket) =>
    Array.from({ length }, (_, at): Row => [`${bucket} ${at}`, null, "two\nlines, Müller"]),
  );
  const made = await Array.fromAsync(hashOnTwoThreads(tables.map((rows) => ({ bucket: bucketOf(rows) }))));
  const again = made.map(([, hashed], bucket) => {
    const { rows: packed, texts, hash: root } = hashed as NewRows;
    const rows = (tables[bucket] as Row[]).toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
    const stored = [...unpack(packed)];
    assert.deepEqual([stored.map(({ key }) => key), texts], [rows.map(keyOf), rows.map(([text]) => text)]);
    assert.equal(hashStoredRows(stored), root);
    for (const [at, row] of stored.entries())
      for (const [column, value] of (rows[at] as Row).entries())
        assert.ok(hashOf(row.cells, column).equals(hashCell(saltOf(row.cells, column), value)));
    assert.equal(new Set(stored.map((row) => saltOf(row.cells, 1).toString("hex"))).size, rows.length);
    const changed = (rows[0] as Row).with(1, "");
    return { root, changed, bucket: bucketOf(rows.with(0, changed), pack(stored)) };
  });
  const compared = await Array.fromAsync(hashOnTwoThreads(again));
  assert.equal(compared.length, tables.length);
  for (const [{ root, changed }, hashed] of compared) {
    const { keys, values, isUnchanged, storedHash } = hashed as ComparedRows;
    assert.deepEqual(
      [storedHash, isUnchanged, values],
      [root, keys.map((_, at) => at > 0), keys.map((_, at) => (at > 0 ? null : JSON.stringify(changed)))],
    );
  }
});

test("a thread that fails ends the scan with its error", async () => {
  const bucket = { ...bucketOf([]), lines: new TextEncoder().encode(`${keyOf([""])}no JSON\n`) };
  await assert.rejects(Array.fromAsync(hashOnTwoThreads([{ bucket }])), /not valid JSON/);
});

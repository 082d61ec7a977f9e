import assert from "node:assert/strict";
import { test } from "node:test";
import { hashCell } from "@attestry/core/row";
import {
  cellHashOf,
  cellSaltOf,
  createCells,
  createKeyHasher,
  formatKeylessRowName,
  formatRowKey,
  hasValidSalts,
  isCellKnown,
  matchesCellHash,
  matchesCellHashes,
  toNumberedKey,
} from "./cells.ts";

/** Short and long texts take different paths; the border is near 4,078 bytes. */
const long = [1359, 1360].flatMap((length) => ["€".repeat(length), `${"€".repeat(length - 1)}₭`]);
const longer = [4078, 4079].flatMap((length) => ["x".repeat(length), `${"x".repeat(length - 1)}y`]);
const values = [null, "", "null", "a", "A", "é", 'a"b', "a\\", "a\n", ...long, ...longer];

function rowHas(cells: Buffer, row: readonly (string | null)[]): boolean {
  const json = Buffer.from(`key${JSON.stringify(row)}\n`);
  return matchesCellHashes(cells, json, 3, json.length - 1);
}

test("a cell has the hash that a verifier computes", () => {
  const cells = createCells(values);
  for (const [column, value] of values.entries())
    assert.deepEqual(cellHashOf(cells, column), Buffer.from(hashCell(cellSaltOf(cells, column), value)));
});

test("a value matches its own cell and no other, in any column", () => {
  for (const [i, stored] of values.entries())
    for (const [j, value] of values.entries()) {
      assert.equal(matchesCellHash(createCells([stored]), 0, value), i === j, `${i} and ${j}`);
      for (const other of ["plain", 'with "escapes"', null]) {
        assert.equal(rowHas(createCells([stored, other]), [value, other]), i === j, `${i} and ${j}, first`);
        assert.equal(rowHas(createCells([other, stored]), [other, value]), i === j, `${i} and ${j}, last`);
      }
    }
});

test("a row with a column more or less is another row", () => {
  for (const value of ["plain", 'with "escapes"']) {
    assert.ok(!rowHas(createCells([value, "b"]), [value]));
    assert.ok(!rowHas(createCells([value]), [value, "b"]));
  }
});

test("every byte of a cell's hash and of the salts counts", () => {
  const cells = createCells(["a"]);
  assert.ok(hasValidSalts(cells));
  for (const at of cells.keys()) {
    const edited = Buffer.from(cells).fill((cells[at] as number) ^ 1, at, at + 1);
    assert.deepEqual(
      [matchesCellHash(edited, 0, "a"), hasValidSalts(edited)],
      [at >= 32 && at < 64, at < 32],
      `byte ${at}`,
    );
  }
  assert.ok(!hasValidSalts(Buffer.concat([cells, Buffer.of(0)])));
});

test("equal values get different salts, however many rows there are", () => {
  const rows = Array.from({ length: 1100 }, () => createCells(["a", "a"]));
  assert.equal(new Set(rows.flatMap((cells) => [0, 1].map((at) => cellSaltOf(cells, at).toString("hex")))).size, 2200);
});

test("an unchanged cell keeps its hash and salt, and one that was not sent matches nothing", () => {
  const earlier = createCells(["a", "b"]);
  const cells = createCells([1, undefined, null], earlier);
  assert.deepEqual([cellHashOf(cells, 0), cellSaltOf(cells, 0)], [cellHashOf(earlier, 1), cellSaltOf(earlier, 1)]);
  assert.deepEqual(
    [isCellKnown(cells, 1), matchesCellHash(cells, 1, null), isCellKnown(cells, 2)],
    [false, false, true],
  );
  assert.ok(isCellKnown(cells.fill(0, 0, 31).fill(1, 31, 32), 0), "a hash may have zeros");
});

test("a row's hashed key depends on the secret, the table and the key", () => {
  const hashes = [
    createKeyHasher("01", "deeds")("1"),
    createKeyHasher("02", "deeds")("1"),
    createKeyHasher("01", "liens")("1"),
    createKeyHasher("01", "deeds")("2"),
  ];
  assert.equal(new Set(hashes).size, 4);
});

test("different keys, and equal rows without a key, have different names", () => {
  assert.deepEqual([formatRowKey(["a,b"]), formatRowKey(["a", "b"])], ["a,b", '["a","b"]']);
  const names = [0, 16].map((count) => formatKeylessRowName(toNumberedKey("ab".repeat(32), count)));
  assert.deepEqual(names, ["abababababababab-1", "abababababababab-17"]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import type { FeedDifference } from "@attestry/core/client";
import type { Different } from "./apply-export.ts";
import type { DifferingRow } from "./classify-difference.ts";
import { findPattern, listCommonPatterns } from "./difference-pattern.ts";

const item = { record: { number: "1", holders: [] }, files: [], isRemoved: false, fingerprint: "a" };
const rowWith = (differences: FeedDifference[], facts: Partial<Different> = {}): DifferingRow => ({
  item,
  fingerprint: "a",
  comparison: { kind: "different", version: "1", differences, isEarlierVersion: false, ...facts },
});
const file = { part: "file" } as const;
const price = (before?: string, after?: string) => ({ part: "field", name: "price", before, after }) as FeedDifference;
const grantor = (before?: string, after?: string) =>
  ({ part: "entry", name: "grantor", before, after }) as FeedDifference;

for (const [name, first, second, isAlike] of [
  ["two other images", [file], [file], true],
  ["another image, and a withheld one", [file], [{ ...file, name: "withheld" }], false],
  ["two fields that get their first values", [price(undefined, "1")], [price(undefined, "2")], true],
  ["a first value, and a replaced one", [price(undefined, "1")], [price("2", "1")], false],
  ["the same replacement", [price("1", "2")], [price("1", "2")], true],
  ["different replacements", [price("1", "2")], [price("1", "3")], false],
  ["moved decimal points", [price("10.00", "1.000")], [price("1,000", "1.000")], false],
  ["a lost sign, and a lost space", [price("-100", "100")], [price("LOT 1", "LOT-1")], false],
  ["a lost leading point, and a lost comma", [price(".50", "50")], [price("A, 50", "A 50")], false],
  ["names in other capitals", [grantor("ALDER,MONA", "Alder, Mona")], [grantor("OAK J.", "Oak J")], true],
  ["one change, and that with another", [price("1", "2")], [price("1", "2"), grantor("A", "a")], false],
] as const)
  test(`${name} are ${isAlike ? "" : "not "}alike`, () => {
    const patterns = [first, second].map((differences) => findPattern(rowWith([...differences])));
    assert.ok(!patterns.includes(undefined));
    assert.equal(patterns[0] === patterns[1], isAlike);
  });

for (const [name, row] of Object.entries({
  "another image with another value": rowWith([price("1", "2"), file]),
  "another image with a name in other capitals": rowWith([grantor("A", "a"), file]),
  "a replaced name": rowWith([grantor("ALDER", "ADLER")]),
  "an added name": rowWith([grantor(undefined, "ALDER")]),
  "a dropped name": rowWith([grantor("ALDER")]),
  "an emptied field": rowWith([price("1")]),
  "another state": rowWith([{ part: "state", before: "in force", after: "ended" }]),
  "another reference": rowWith([{ part: "reference", after: "7" }]),
  "a signed record": rowWith([file], { obstacle: "signed" }),
  "a value that breaks the rules": rowWith([price("1", "x")], { refusal: { code: "value" } }),
  "a changed parent": rowWith([price("1", "2")], { adoption: "possible" }),
  "what shows more": rowWith([price("1", "2")], { mayDisclose: true }),
  "what hides or ends": rowWith([price("1", "2")], { mayWithdraw: true }),
  "a value with a first file": rowWith([price("1", "2")], { isFirstFile: true }),
  "an empty file": { ...rowWith([file]), item: { ...item, files: [{ path: "a", size: 0, sha256: "" }] } },
  "the removal of a signed record": { ...rowWith([], { obstacle: "signed" }), item: { ...item, isRemoved: true } },
}))
  test(`${name} needs a decision of its own`, () => assert.equal(findPattern(row), undefined));

test("a few alike rows make no group", () => {
  const rows = [...Array(6).fill(rowWith([file])), ...Array(5).fill(rowWith([price("1", "2")]))];
  assert.deepEqual(listCommonPatterns(rows), ["file"]);
});

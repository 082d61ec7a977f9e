import assert from "node:assert/strict";
import { test } from "node:test";
import { type DifferingRow, isLoss, isTooMany, isTruncated, isWithdrawal } from "./classify-difference.ts";

const rowOf = (item: object, comparison?: object, row?: number) =>
  ({ item: { files: [], ...item }, comparison, row }) as unknown as DifferingRow;
const lostName = { part: "entry", name: "grantor", before: "OAK, BEN" };

for (const [name, row, expected] of [
  ["a vanished row", rowOf({ isRemoved: true }), "loss"],
  [
    "a row that is marked as deleted",
    rowOf({ isRemoved: true }, { differences: [{ part: "record" }] }, 7),
    "withdrawal",
  ],
  ["a missing image", rowOf({ isImageWithheld: true }, { differences: [{ part: "file" }] }), "loss"],
  ["an empty image", rowOf({ files: [{ size: 0 }] }, { differences: [{ part: "file" }] }), "loss"],
  ["another image", rowOf({}, { differences: [{ part: "file" }] }), "withdrawal"],
  ["a missing name", rowOf({}, { differences: [lostName] }), "loss"],
  ["a missing name and another image", rowOf({}, { differences: [lostName, { part: "file" }] }), "withdrawal"],
  ["another name", rowOf({}, { differences: [{ ...lostName, after: "ELM, AL" }] }), "neither"],
  ["a masked name", rowOf({}, { differences: [{ ...lostName, after: "X" }], mayWithdraw: true }), "withdrawal"],
  ["a change that is not shown", rowOf({}, { differences: [{ part: "record" }] }), "neither"],
] as const)
  test(`${name}: ${expected}`, () => {
    assert.equal(isLoss(row), expected === "loss");
    assert.equal(isWithdrawal(row), expected === "withdrawal");
  });

test("too many differences are more than 200, or more than 20 and a tenth of the records", () => {
  assert.equal(isTooMany(20, 20), false);
  assert.equal(isTooMany(21, 200), true);
  assert.equal(isTooMany(200, 100_000), false);
  assert.equal(isTooMany(201, 100_000), true);
});

test("an export is truncated if it misses more than five, and a quarter of the records", () => {
  assert.equal(isTruncated(5, 5), false);
  assert.equal(isTruncated(6, 23), true);
  assert.equal(isTruncated(6, 24), false);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { feeTables } from "../../../../../../core/test-kit/fee-tables.ts";
import { createFeeDraft, type FeeDraft, parseTableDrafts, toTableDrafts } from "./fee-drafts.ts";

const parseFee = (change: Partial<FeeDraft>) => {
  const fee = { ...createFeeDraft(), id: "fee", label: { en: "Fee" }, amount: "1", ...change };
  return parseTableDrafts([{ from: undefined, fees: [fee], exemptions: {} }], "USD");
};

test("a table that is opened and saved stays as it was", () => {
  for (const { fees } of Object.values(feeTables))
    assert.deepEqual(JSON.parse(JSON.stringify(parseTableDrafts(toTableDrafts(fees), "USD").fees)), fees);
});

test("amounts and percentages are read as people write them", () => {
  assert.deepEqual(
    ["$1,250.50", ".70", "$.05"].map((amount) => parseFee({ amount }).fees?.items[0]?.amount),
    [125_050, 70, 5],
  );
  for (const value of ["0.2", ".2 %", "0,2"])
    assert.deepEqual(parseFee({ basis: "percent", brackets: [{ upTo: "", value }] }).fees?.items[0]?.rate?.brackets, [
      { percent: 0.2 },
    ]);
});

test("what cannot be read is named by its field, and gives no table", () => {
  const falling = ["500", "500", ""].map((upTo) => ({ upTo, value: "1" }));
  const wrong: [Partial<FeeDraft>, string][] = [
    [{ label: { en: " " } }, "fee-label"],
    [{ amount: "1.2345" }, "fee-amount"],
    [{ amount: "5 EUR" }, "fee-amount"],
    [{ basis: "page", after: "-1" }, "fee-after"],
    [{ basis: "unit", unit: "0", brackets: [{ upTo: "", value: "1" }] }, "fee-unit"],
    [{ basis: "percent", brackets: [{ upTo: "", value: "101" }] }, "fee-value-0"],
    [{ basis: "percent", brackets: falling }, "fee-limit-1"],
    [{ scope: "only" }, "fee-scope"],
  ];
  for (const [change, id] of wrong) {
    const { fees, problems } = parseFee(change);
    assert.deepEqual([fees, [...problems.keys()]], [undefined, [id]]);
  }
});

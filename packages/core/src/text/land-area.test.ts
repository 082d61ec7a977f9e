import assert from "node:assert/strict";
import { test } from "node:test";
import { formatArea, formatExactArea, parseArea } from "./land-area.ts";

test("land is measured in acres, and a small lot in square feet", () => {
  assert.equal(formatArea(4994, "en"), "1.23 acres");
  assert.equal(formatArea(1012, "en"), "0.25 acres");
  assert.equal(formatArea(660, "en"), "7,100 sq ft");
  assert.equal(formatArea(660, "es"), "7,100 pies²");
  assert.equal(formatExactArea(4994, "es"), "1.23 acres (4,994 m²)");
});

test("an area is read as it is written, and never without its unit", () => {
  assert.deepEqual(["0.25 acres", ".25ac", "7,100 sq ft", "7100 pies²"].map(parseArea), [1012, 1012, 660, 660]);
  for (const text of ["7100", "1,5 acres", "acres", "-1 acre"]) assert.equal(parseArea(text), undefined, text);
});

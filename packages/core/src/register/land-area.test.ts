import assert from "node:assert/strict";
import { test } from "node:test";
import { formatAreaWithEstimate, formatParcelArea, parseArea, parseTypedArea } from "./land-area.ts";

test("an area keeps its figure and its unit", () => {
  for (const [typed, area, statedArea, en, es = en] of [
    ["5,000 sq ft", 465, "5000 sq ft", "5,000 sq ft", "5,000 pies²"],
    ["5137SF", 477, "5137 sq ft", "5,137 sq ft", "5,137 pies²"],
    [".50 ac", 2023, "0.50 acres", "0.50 acres"],
    ["1 acre", 4047, "1 acres", "1 acre"],
    ["1,234.5 m²", 1235, "1234.5 m2", "1,234.5 m²"],
    ["002 ha", 20_000, "2 ha", "2 ha"],
    ["12 ares", 1200, "12 ares", "12 ares", "12 áreas"],
    ["1.2E+3 sq yd", 1003, "1200 sq yd", "1,200 sq yd", "1,200 yd²"],
    ["0.123456789012345678 km2", 123_457, "0.123456789012345678 km2", "0.123456789012345678 km²"],
  ] as [string, number, string, string, string?][]) {
    const parcel = { area, statedArea };
    assert.deepEqual([formatAreaWithEstimate(parcel, "en"), formatAreaWithEstimate(parcel, "es")], [en, es]);
    for (const text of [typed, statedArea, en, es]) assert.deepEqual(parseTypedArea(text), parcel, text);
  }
  assert.deepEqual(parseArea("1.234,50 ha", ","), { area: 12_345_000, statedArea: "1234.50 ha" });
});

test("whole square meters need no stated area, and their conversion is marked as an estimate", () => {
  for (const text of ["1660", "1,660 m²", "1'660 m2"]) assert.deepEqual(parseTypedArea(text), { area: 1660 }, text);
  assert.equal(formatParcelArea({ area: 1660 }, "en"), "1,660 m²");
  assert.equal(formatAreaWithEstimate({ area: 465 }, "en"), "465 m² (about 5,000 sq ft)");
  assert.equal(formatAreaWithEstimate({ area: 4994 }, "es"), "4,994 m² (aprox. 1.23 acres)");
  assert.equal(formatAreaWithEstimate({}, "en"), undefined);
});

test("a text that may mean another area is refused", () => {
  for (const text of ["0.5", "1.234", "1,5 acres", "acres", "-1 acre", "2 A", "5 miles", "25X100", "9999999 km2"])
    assert.equal(parseTypedArea(text), undefined, text);
});

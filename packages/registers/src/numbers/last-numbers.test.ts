import assert from "node:assert/strict";
import { test } from "node:test";
import type { NumberGap } from "../store/state/gap-store.ts";
import { type AskedRange, withAnswer } from "./last-numbers.ts";

const range = { pattern: "R-2026-{application}", digits: 6, year: "2026", from: 41, to: 2000, isExact: false };
const gap: NumberGap = {
  restores: [],
  since: 0,
  until: 0,
  applications: range,
  recordSeries: [],
  instruments: [range],
};

function answer(lastNumber: string, asked: Partial<AskedRange> = {}): number | undefined {
  const ranges = [{ ...range, kind: "instrument", known: 45, ...asked } as const];
  return withAnswer(gap, ranges, { register: "instruments", lastNumber }).instruments[0]?.to;
}

for (const typed of ["1204", " 001204 ", "1,204", "#1204", "No. 1204", "r 2026 1204", "R2026001204", "Ｒ－2026–001204"])
  test(`"${typed}" is read as 1204`, () => assert.equal(answer(typed), 1204));

const faultByTyped = {
  "": "form",
  "-5": "form",
  "12.5": "form",
  "R-2025-001204": "form",
  "44": "too_low",
  "999999": "too_high",
};
for (const [typed, fault] of Object.entries(faultByTyped))
  test(`"${typed}" is refused`, () => assert.throws(() => answer(typed), { data: { fault } }));

test("an answer may lie beyond the estimate", () => assert.equal(answer("5000"), 5000));

test("a gap stays once a later number is in use, but the same answer can be repeated", () => {
  assert.throws(() => answer("2001", { known: 2001 }), { code: "CONFLICT_EXISTS" });
  assert.equal(answer("2000", { known: 2001, isExact: true }), 2000);
});

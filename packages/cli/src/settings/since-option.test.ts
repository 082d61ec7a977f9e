import assert from "node:assert/strict";
import { test } from "node:test";
import { parsePastTime } from "./since-option.ts";

test("the time of a loss is a time with its zone, or a local time", () => {
  for (const text of ["2026-01-02T00:00Z", "2026-01-02 00:00 UTC", "2026-01-02T01:00:00+0100"])
    assert.equal(parsePastTime(text)?.toISOString(), "2026-01-02T00:00:00.000Z", text);
  assert.deepEqual(parsePastTime("2026-01-02T16:00"), new Date(2026, 0, 2, 16));
});

test("a day that does not exist and a future time are refused", () => {
  for (const text of ["2026-02-30", "2026-02-30T16:00Z", "9999-01-01"])
    assert.throws(() => parsePastTime(text), { code: "USAGE", message: /^--since takes/ }, text);
});

test("the day of a loss is covered whole, whether it is meant in UTC or in the machine's zone", () => {
  assert.deepEqual(parsePastTime("2026-01-02", "--since", "America/Chicago"), new Date("2026-01-02T00:00Z"));
  assert.deepEqual(parsePastTime("2026-01-02", "--since", "Pacific/Guam"), new Date("2026-01-02T00:00+10:00"));
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { pastTime } from "./since.ts";

test("the time of a loss is a day, or a time with its zone", () => {
  for (const text of ["2026-01-02", "2026-01-02T00:00Z", "2026-01-02 00:00 UTC", "2026-01-02T01:00:00+0100"])
    assert.equal(pastTime(text)?.toISOString(), "2026-01-02T00:00:00.000Z", text);
});

test("a day that does not exist, a time without a zone and a future time are refused", () => {
  for (const text of ["2026-02-30", "2026-02-30T16:00Z", "2026-01-02T16:00", "9999-01-01"])
    assert.throws(() => pastTime(text), { code: "USAGE", message: /^--since takes/ }, text);
});

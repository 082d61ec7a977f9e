import assert from "node:assert/strict";
import { test } from "node:test";
import { parseRecordedTime } from "./recorded-time.ts";

const parse = (text: string) => parseRecordedTime(text, "month-day-year", "America/Denver");

test("a time is read in the zone that it names, or else in the office's", () => {
  const times = {
    "2026-12-30T15:05:00-08:00": "2026-12-30T23:05:00.000Z",
    "2026-12-30 15:05:07.250 +0530": "2026-12-30T09:35:07.000Z",
    "2026-12-30T15:05:00Z": "2026-12-30T15:05:00.000Z",
    "12/30/2026 3:05 PM": "2026-12-30T22:05:00.000Z",
    "7/4/2026 12:05 AM PDT": "2026-07-04T07:05:00.000Z",
    "12/30/2026": "2026-12-30T07:00:00.000Z",
  };
  for (const [text, time] of Object.entries(times)) assert.equal(parse(text), time, text);
});

test("what is no time is not guessed", () => {
  for (const text of ["yesterday", "13/45/2026 1:00", "12/30/2026 25:00", "12/30/2026 13:00 PM", "12/30/2026 1:00 XYZ"])
    assert.equal(parse(text), undefined, text);
});

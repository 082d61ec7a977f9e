import assert from "node:assert/strict";
import { test } from "node:test";
import { formatDay, formatIsoDate, formatTime, formatTimeZone } from "./office-format.ts";

const chicago = { language: "en", timeZone: "America/Chicago" };

test("days and times are those of the agency's zone, which a time names", () => {
  const seconds = Date.parse("2026-12-31T03:13:05Z") / 1000;
  assert.equal(formatDay(seconds, chicago), "December 30, 2026");
  assert.equal(formatTime(seconds, chicago), "December 30, 2026 at 9:13:05 PM CST");
  assert.equal(formatTime(seconds, { language: "en" }), "December 31, 2026 at 3:13:05 AM UTC");
  assert.match(formatTime(seconds, { ...chicago, language: "es" }), /^30 de diciembre de 2026.* 9:13:05 p\. ?m\. CST$/);
  assert.equal(formatDay(Number.MAX_SAFE_INTEGER, chicago), "December 31, 9999");
  assert.equal(formatTimeZone(chicago), "Central Time");
});

test("a calendar day stays that day in every zone, and other text is no date", () => {
  assert.equal(formatIsoDate("2026-03-01", chicago), "March 1, 2026");
  assert.equal(formatIsoDate("2026-03", chicago), "March 2026");
  assert.equal(formatIsoDate("2026-03-01T00:00:00Z", chicago), "February 28, 2026 at 6:00:00 PM CST");
  for (const text of ["2026-02-30", "2026-000002", "soon"]) assert.equal(formatIsoDate(text, chicago), undefined);
});

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { endOfDay, formatLocalDay, formatLocalTime, parseLocalTime, startOfDay, zoneNameAt } from "./time-zone.ts";

const seconds = (iso: string): number => Date.parse(iso) / 1000;

test("an evening in Los Angeles is on the day before that of UTC", () => {
  const time = seconds("2026-12-29T06:04:00Z");
  assert.equal(formatLocalTime(time, "America/Los_Angeles"), "2026-12-28T22:04:00");
  assert.equal(formatLocalTime(time, "Asia/Kathmandu"), "2026-12-29T11:49:00");
  assert.equal(formatLocalDay(time, "UTC"), "2026-12-29");
  assert.equal(zoneNameAt(time, "America/Los_Angeles", "en-US"), "PST");
});

test("days follow each other without a gap, also where the clock changes at midnight", () => {
  for (const zone of ["UTC", "America/Los_Angeles", "America/Santiago", "America/Havana", "Pacific/Kiritimati"])
    for (let count = 1; count <= 365; count++) {
      const day = new Date(Date.UTC(2026, 0, count)).toISOString().slice(0, 10);
      const [start, end] = [startOfDay(day, zone), endOfDay(day, zone)];
      const isInside = [start - 1, start, end, end + 1].map((time) => formatLocalDay(time, zone) === day);
      assert.deepEqual(isInside, [false, true, true, false], `${day} in ${zone}`);
    }
  assert.equal(endOfDay("9999-12-31", "UTC"), seconds("9999-12-31T23:59:59Z"));
});

test("a repeated time is the earlier one, a skipped one moves forward, and other text is no time", () => {
  const zone = "America/Los_Angeles";
  assert.equal(parseLocalTime("2026-11-01T01:30", zone), seconds("2026-11-01T01:30:00-07:00"));
  assert.equal(parseLocalTime("2026-03-08T02:30", zone), seconds("2026-03-08T03:30:00-07:00"));
  assert.equal(parseLocalTime("2026-02-30T10:00", zone), Number.NaN);
  for (const text of ["", "2026-13-01", "2026-02-30", "20260301", "2026-03-01T10:00", "soon"])
    assert.deepEqual([startOfDay(text, zone), endOfDay(text, zone)], [Number.NaN, Number.NaN]);
});

test("a machine with an empty TZ counts as being in UTC", () => {
  const module = JSON.stringify(new URL("time-zone.ts", import.meta.url));
  const script = `const { formatLocalTime, startOfDay } = await import(${module});
    console.log(formatLocalTime(startOfDay("2026-12-28")));`;
  const output = execFileSync(process.execPath, ["--input-type=module", "--eval", script], { env: { TZ: "" } });
  assert.equal(String(output), "2026-12-28T00:00:00\n");
});

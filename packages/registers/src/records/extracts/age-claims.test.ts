import assert from "node:assert/strict";
import { test } from "node:test";
import { ageClaimsOf, listClaimedAges } from "./age-claims.ts";

const isAdult = (value: string, today: string) =>
  ageClaimsOf({ fields: [{ name: "date-of-birth", value }] }, [18], today)[0]?.value;

test("an age is reached on the birthday, and on March 1 by somebody born on February 29", () => {
  assert.deepEqual([isAdult("2008-06-30", "2026-06-29"), isAdult("2008-06-30", "2026-06-30")], [false, true]);
  assert.deepEqual([isAdult("2008-02-29", "2026-02-28"), isAdult("2008-02-29", "2026-03-01")], [false, true]);
});

test("no age is stated for a date of birth that is hidden or partial, or for the dead", () => {
  assert.deepEqual(ageClaimsOf({ fields: [{ name: "date-of-birth" }] }, [18], "2026-06-30"), []);
  assert.equal(isAdult("about 1950", "2026-06-30"), undefined);
  assert.deepEqual(listClaimedAges({ fields: { "date-of-birth": {} } }), [18, 21]);
  assert.deepEqual(listClaimedAges({ fields: { "date-of-birth": {}, "date-of-death": {} } }), []);
});

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { listPinWarnings, programPins } from "./program-pins.ts";

const daysAfter = (day: string, days: number): Date => new Date(Date.parse(day) + days * 86_400_000);

test("a pin is old after 90 days, and so is that of its Java", () => {
  const { fabric, besu } = programPins;
  assert.deepEqual(listPinWarnings("fabric", daysAfter(fabric.pinnedOn, 90)), []);
  assert.match(listPinWarnings("fabric", daysAfter(fabric.pinnedOn, 91)).join(), /^Fabric \S+ is old.* 91 days ago/);
  assert.match(listPinWarnings("besu", daysAfter(besu.pinnedOn, 1000)).join(), /^Besu \S+ is old.*Java \S+ is old/);
});

test("the manual has each pin with its date", () => {
  const guide = readFileSync(new URL("../../../../docs/reference/ledgers-reference.md", import.meta.url), "utf8");
  for (const { title, version, pinnedOn } of Object.values(programPins))
    assert.ok(guide.includes(`| ${title} ${version} | ${pinnedOn} |`), `${title} ${version}`);
});

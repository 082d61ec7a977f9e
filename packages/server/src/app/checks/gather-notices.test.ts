import assert from "node:assert/strict";
import { test } from "node:test";
import { type CheckResult, toCheckItem } from "./finding.ts";
import { type NoticePlan, planNotices } from "./plan-notices.ts";

/** A device has a finding from one minute until another. */
type Outage = readonly [name: string, from: number, until: number, code?: CheckResult["code"]];

/** Runs the checks every five minutes, and returns each notice with its minute. */
function listNotices(outages: readonly Outage[], minutes: number): string[] {
  const lines: string[] = [];
  let plan: NoticePlan = { notices: [], told: [], streaks: new Map() };
  for (let minute = 0; minute < minutes; minute += 5) {
    const items = outages
      .filter(([, from, until]) => from <= minute && minute < until)
      .map(([about, , , code = "device-silent"]) => toCheckItem("devices", { code, about, time: "T", problem: "" }));
    plan = planNotices({ items, hosts: [], told: plan.told, streaks: plan.streaks, now: minute * 60 });
    for (const { subject, line } of plan.notices)
      lines.push(
        `${minute} ${subject.slice(10)}: ${/affects (\d+)/.exec(line)?.[1] ?? /device (\S+)/.exec(line)?.[1]}`,
      );
  }
  return lines;
}

const never = Number.POSITIVE_INFINITY;
/** They fall silent over 12 minutes, and come back over 12 minutes. */
const buses = Array.from({ length: 100 }, (_, index): Outage => [`bus-${index}`, index / 8, 180 + index / 8]);

test("a hundred buses send one notice, and one when they are back; a camera that dies meanwhile sends its own", () => {
  assert.deepEqual(listNotices([...buses, ["cam-7", 60, never]], 300), [
    "25 a device has stopped reporting: 100",
    "70 a device has stopped reporting: cam-7",
    "205 a warning is resolved: 100",
  ]);
});

test("the backlog of a bus that is back is no news, unless it lasts", () => {
  const outagesUntil = (until: number): Outage[] => [
    ["bus", 0, 60],
    ["bus", 60, until, "device-failing"],
  ];
  assert.deepEqual(listNotices(outagesUntil(100), 200).slice(1), ["110 a warning is resolved: bus"]);
  assert.deepEqual(listNotices(outagesUntil(never), 200).slice(1), ["120 a device reports a problem: bus"]);
});

test("devices that keep falling silent delay a notice by half an hour at most", () => {
  const outages = Array.from({ length: 20 }, (_, index): Outage => [`cam-${index}`, index * 5, never]);
  assert.deepEqual(listNotices(outages, 35), ["30 a device has stopped reporting: 6"]);
});

test("a short outage is not told, a long one daily, and a second one again", () => {
  assert.deepEqual(listNotices([["cam", 0, 10]], 100), []);
  assert.deepEqual(
    listNotices(
      [
        ["cam", 0, 1500],
        ["cam", 1600, never],
      ],
      1700,
    ),
    [
      "10 a device has stopped reporting: cam",
      "1450 a device has stopped reporting: cam",
      "1510 a warning is resolved: cam",
      "1610 a device has stopped reporting: cam",
    ],
  );
});

test("a problem is not over because its device is switched off", () => {
  const outages: Outage[] = [
    ["cam", 0, 60, "device-failing"],
    ["cam", 60, never, "device-off"],
  ];
  assert.deepEqual(listNotices(outages, 200), ["10 a device reports a problem: cam"]);
});

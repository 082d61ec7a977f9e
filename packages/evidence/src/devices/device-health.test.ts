import assert from "node:assert/strict";
import { test } from "node:test";
import type { DeviceReport, DeviceRun } from "@attestry/core/client";
import { wellReport } from "../../test-kit/device-report.ts";
import { continueReports, type DeviceHealth, judgeDevice, type ReceivedReport } from "./device-health.ts";

const [minute, hour, day] = [60, 3600, 86_400];
const now = 1_800_000_000;
const [shift, alwaysOn] = [{ runningFor: 8 * hour }, { runningFor: day }];
const stopAfterWeek = { runningFor: 7 * day, isStopping: true };
const unlimited = Number.POSITIVE_INFINITY;

interface Case {
  readonly ago: number;
  readonly run?: DeviceRun;
  readonly hasProblem?: boolean;
  readonly backlog?: Partial<DeviceReport>;
  readonly stated?: number;
  readonly health: DeviceHealth;
}

const cases: Readonly<Record<string, Case>> = {
  "has just reported": { ago: minute, run: shift, health: "working" },
  "reports a problem": { ago: minute, run: shift, hasProblem: true, health: "failing" },
  "lost its power in the evening": { ago: 16 * hour, run: shift, health: "away" },
  "lost its power before a vacation": { ago: 60 * day, run: shift, health: "away" },
  "lost its power, and never came back": { ago: 60 * day + 1, run: shift, health: "silent" },
  "went off for the night with an upload": { ago: day, run: shift, backlog: { uploads: 1 }, health: "away" },
  "stays off with an upload": { ago: day + 1, run: shift, backlog: { uploads: 1 }, health: "silent" },
  "stays off with overdue segments": { ago: day + 1, run: shift, backlog: { waitedFor: hour }, health: "silent" },
  "is of version 0.5, and off for a weekend": { ago: 3 * day, health: "away" },
  "may be off for a weekend": { ago: 3 * day, run: shift, stated: 4 * day, health: "away" },
  "was stopped cleanly": { ago: 90 * day, run: { ...alwaysOn, isStopping: true }, health: "stopped" },
  "had run for a week, and is in maintenance": { ago: hour, run: stopAfterWeek, health: "stopped" },
  "had run for a week, and was never started again": { ago: hour + 1, run: stopAfterWeek, health: "silent" },
  "is shut down each Friday": { ago: 3 * day, run: { runningFor: 5 * day, isStopping: true }, health: "stopped" },
  "was stopped cleanly, but must always be on": { ago: hour, run: { isStopping: true }, stated: 900, health: "silent" },
  "is always on, and is restarting": { ago: 15 * minute, run: alwaysOn, health: "away" },
  "is always on, and was killed": { ago: 16 * minute, run: alwaysOn, health: "silent" },
  "lost its camera just before its power": { ago: hour, run: { problemsFor: 60 }, hasProblem: true, health: "away" },
  "went off with an old problem": { ago: hour, run: { problemsFor: 120 }, hasProblem: true, health: "failing" },
  "is retired with a problem": { ago: 90 * day, hasProblem: true, stated: unlimited, health: "away" },
  "is of version 0.5, and off for the night": { ago: 16 * hour, health: "away" },
  "is of version 0.5, and went off with a problem": { ago: hour, hasProblem: true, health: "failing" },
};

for (const [title, { ago, run, hasProblem, backlog, stated, health }] of Object.entries(cases))
  test(`a device that ${title} is ${health}`, () => {
    const report = { ...wellReport, ...backlog, problems: hasProblem ? ["The disk is full."] : [] };
    const lastReport = { report, run, at: now - ago };
    const facts = { enrolledAt: 0, lastSeenAt: now - ago, lastReport, statedSilenceSeconds: stated };
    assert.equal(judgeDevice(facts, now), health);
  });

test("a device that has never reported is not working, and is silent after a day", () => {
  const facts = { enrolledAt: now, lastSeenAt: undefined, lastReport: undefined, statedSilenceSeconds: undefined };
  assert.equal(judgeDevice(facts, now + day), "new");
  assert.equal(judgeDevice({ ...facts, lastSeenAt: now }, now), "away");
  assert.equal(judgeDevice(facts, now + day + 1), "silent");
});

/** Each report is the seconds since the one before, and its run. */
type Reports = readonly (readonly [number, DeviceRun])[];
const start = { runningFor: 0 };
const repeat = (reports: Reports): Reports => Array.from({ length: 20 }, () => reports).flat();

const histories: Readonly<Record<string, readonly [Reports, silence: number, DeviceHealth]>> = {
  "is always on, was restarted, and then died": [
    [
      [0, alwaysOn],
      [5 * minute, start],
    ],
    16 * minute,
    "silent",
  ],
  "was once left on, and now works shifts": [
    [
      [0, alwaysOn],
      [8 * hour, start],
    ],
    16 * hour,
    "away",
  ],
  "is always on, came back from two outages, and then died": [
    [
      [0, { runningFor: 30 * day }],
      [hour, start],
      [2 * day, shift],
    ],
    day + 1,
    "silent",
  ],
  "was always on, and has worked shifts for a week": [
    [
      [0, { runningFor: 30 * day }],
      [7 * day + 1, shift],
    ],
    3 * day,
    "away",
  ],
  "was left on until Tuesday, and lost its power on Friday": [
    [
      [0, alwaysOn],
      [3 * day, shift],
    ],
    3 * day,
    "away",
  ],
  "is of version 0.5, was on for days, and then died": [repeat(repeat([[10 * minute, {}]])), day + 1, "silent"],
  "is of version 0.5, and works shifts": [repeat([[16 * hour, {}], ...repeat([[10 * minute, {}]])]), 3 * day, "away"],
  "crashes after each start": [repeat([[minute, start]]), 0, "failing"],
  "has stopped crashing": [[...repeat([[minute, start]]), [5 * minute, { runningFor: 5 * minute }]], 0, "working"],
  "records one file each minute": [
    [
      ...repeat([
        [minute, start],
        [1, { runningFor: 1, isStopping: true }],
      ]),
      [minute, start],
    ],
    0,
    "working",
  ],
  "loses its power at each of many stops": [repeat([[10 * minute, start]]), 0, "working"],
  "is of version 0.5, and has been on for days": [repeat(repeat([[10 * minute, {}]])), 16 * hour, "away"],
};

for (const [title, [reports, silence, health]] of Object.entries(histories))
  test(`a device that ${title} is ${health}`, () => {
    let lastReport: ReceivedReport | undefined;
    for (const [wait, run] of reports)
      lastReport = continueReports(lastReport, { report: wellReport, run, at: (lastReport?.at ?? now) + wait });
    const lastSeenAt = lastReport?.at ?? now;
    const facts = { enrolledAt: 0, lastSeenAt, lastReport, statedSilenceSeconds: undefined };
    assert.equal(judgeDevice(facts, lastSeenAt + silence), health);
  });

test("a clean stop ends a source's problem, but not that of an upload", () => {
  function judge(problemsFor: number, recording: number, statedSilenceSeconds?: number): DeviceHealth {
    const report = { ...wellReport, problems: ["A problem."], recording };
    const lastReport = { report, run: { ...shift, problemsFor, isStopping: true }, at: now };
    return judgeDevice({ enrolledAt: 0, lastSeenAt: now, lastReport, statedSilenceSeconds }, now + hour);
  }
  assert.equal(judge(hour, 0), "stopped", "the camera was unplugged before its recorder was stopped");
  assert.equal(judge(hour, 1), "failing");
  assert.equal(judge(minute, 1), "stopped");
  assert.equal(judge(hour, 1, unlimited), "stopped");
});

import assert from "node:assert/strict";
import { test } from "node:test";
import type { DeviceReport, DeviceRun } from "@attestry/core/client";
import { wellReport } from "../../test-kit/device-report.ts";
import { continueReports, type DeviceHealth, judgeDevice, type ReceivedReport } from "./device-health.ts";

const [minute, hour, day] = [60, 3600, 86_400];
const now = 1_800_000_000;
const shift = { runningFor: 8 * hour };
const cleanStop = { ...shift, isStopping: true };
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
  "died on its first day, a week ago": { ago: 7 * day, run: shift, health: "away" },
  "died on its first day, over a week ago": { ago: 7 * day + 1, run: shift, health: "silent" },
  "was on for a month, and is off for a weekend": { ago: 3 * day, run: { runningFor: 30 * day }, health: "away" },
  "may be off for a vacation": { ago: 20 * day, run: shift, stated: 30 * day, health: "away" },
  "went off for the night with an upload": { ago: day, run: shift, backlog: { uploads: 1 }, health: "away" },
  "stays off with an upload": { ago: day + 1, run: shift, backlog: { uploads: 1 }, health: "silent" },
  "stays off with overdue segments": { ago: day + 1, run: shift, backlog: { waitedFor: hour }, health: "silent" },
  "is of version 0.5, and off for a weekend": { ago: 3 * day, health: "away" },
  "was stopped cleanly a week ago": { ago: 7 * day, run: cleanStop, health: "stopped" },
  "was stopped cleanly, and never started again": { ago: 7 * day + 1, run: cleanStop, health: "silent" },
  "was stopped on Friday with an upload": { ago: 3 * day, run: cleanStop, backlog: { uploads: 1 }, health: "stopped" },
  "was stopped cleanly, but must always be on": { ago: hour, run: { isStopping: true }, stated: 900, health: "silent" },
  "is always on, and is restarting": { ago: 15 * minute, run: shift, stated: 900, health: "away" },
  "is always on, and was killed": { ago: 16 * minute, run: shift, stated: 900, health: "silent" },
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

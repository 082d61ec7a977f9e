import assert from "node:assert/strict";
import { test } from "node:test";
import { type CheckResult, toCheckItem } from "./finding.ts";
import { type NoticePlan, planNotices } from "./plan-notices.ts";

const start = Date.parse("2030-01-01T00:00:00Z") / 1000;
const runsPerDay = 24;

interface Case {
  readonly finding: CheckResult;
  /** For how many days the checks find it. They run for one day more. */
  readonly days: number;
  /** By the hour of each notice, its subject. */
  readonly notices: Readonly<Record<number, string>>;
}

/** Runs the checks once an hour. */
function listNotices({ finding, days }: Case): Case["notices"] {
  const subjectByHour: Record<number, string> = {};
  let plan: NoticePlan = { notices: [], told: [], streaks: new Map() };
  for (let hour = 0; hour < (days + 1) * runsPerDay; hour++) {
    const items = hour < days * runsPerDay ? [toCheckItem("check", finding)] : [];
    plan = planNotices({ items, hosts: [], told: plan.told, streaks: plan.streaks, now: start + hour * 3600 });
    if (plan.notices.length > 0) subjectByHour[hour] = plan.notices.map(({ subject }) => subject).join();
  }
  return subjectByHour;
}

const over = "Attestry: a warning is resolved";

/** Its feature has sent the first notice, so only the daily reminders follow. */
function remindersOnly(finding: CheckResult, subject: string): Case {
  return { finding, days: 3, notices: { 25: `Attestry: ${subject}`, 49: `Attestry: ${subject}`, 73: over } };
}

const unready = "Attestry: nothing is registered";
const closed = "Attestry: the server is closed";

const cases: Readonly<Record<string, Case>> = {
  "a failure is told at the second run, then daily, and when it is over": {
    finding: { code: "notary-unready", problem: "The disk is full." },
    days: 3,
    notices: { 1: unready, 25: unready, 49: unready, 73: over },
  },
  "a warning is told again after 30 days": {
    finding: { code: "notary-closed" },
    days: 31,
    notices: { 1: closed, 721: closed, 745: over },
  },
  "a warning is told again 7, 3 and 1 days before its deadline": {
    finding: { code: "notary-closed", deadline: "2030-01-11T00:00:00Z" },
    days: 10,
    notices: { 1: closed, 72: closed, 168: closed, 216: closed, 241: over },
  },
  "a failed audit has a daily reminder": remindersOnly({ code: "audit-failed", count: 2 }, "an audit failed"),
  "a stopped audit has a daily reminder": remindersOnly({ code: "audit-stopped", problem: "" }, "an audit failed"),
  "damaged data has a daily reminder": remindersOnly({ code: "repair-needed" }, "stored data needs repair"),
  "a guard's open alarm has a daily reminder": remindersOnly({ code: "guard-alarm" }, "a guard's alarm is open"),
};

for (const [title, testCase] of Object.entries(cases))
  test(title, () => assert.deepEqual(listNotices(testCase), testCase.notices));

test("a check's item keeps the members that scripts read", () => {
  const disk = toCheckItem("disk", { code: "disk-low", about: "/data", freeMegabytes: 900 });
  assert.equal(disk.message, "/data has 0.9 GB free.");
  assert.equal(disk.count, 900);
  assert.equal(toCheckItem("permissions", { code: "permissions-foreign", about: "a", ownerId: 0 }).count, 0);
  const open = toCheckItem("permissions", { code: "permissions-open", about: "a", remedy: "chmod 600 a" });
  assert.deepEqual(open.names, ["chmod 600 a"]);
});

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import type { Scan, ScanReport } from "@attestry/core/row";
import type { FoundEntry } from "../../../../packages/notary/src/log/find-entries.ts";
import { changedOwner } from "../../test-kit/server/guard.ts";
import { createGuardWorld, type GuardWorld, openReasons } from "../../test-kit/server/memory-guards.ts";
import { addReport, type CheckedReport, type GuardSummary } from "./guard-summaries.ts";
import type { Guards } from "./guards.ts";

const scanNumbers = async (guards: Guards) =>
  (await guards.list()).map(({ scans }) => scans.map(({ number }) => number));

const damages: [what: string, damage: (world: GuardWorld) => unknown, numbers: number[]][] = [
  ["is used after a restart", () => {}, [1, 2]],
  [
    "is not used if it was edited",
    ({ path }) => writeFileSync(path, readFileSync(path, "utf8").replaceAll("5000", "4999")),
    [],
  ],
  ["is not used if it is no JSON", ({ path }) => writeFileSync(path, "{"), []],
  ["is not used if the log lacks its scan", ({ entries }) => entries.pop(), []],
  ["is not used if the log has another scan there", ({ entries }) => entries.reverse(), []],
];
for (const [what, damage, numbers] of damages)
  test(`a saved summary ${what}`, async (t) => {
    const world = createGuardWorld(t);
    await (await world.start()).receive([await world.scan(), await world.scan()]);
    damage(world);
    assert.deepEqual(await scanNumbers(await world.start()), [numbers]);
  });

test("reports that are sent again after their summary was lost raise no alarm twice", async (t) => {
  const world = createGuardWorld(t);
  const reports = [await world.scan({ alarms: [changedOwner] })];
  await (await world.start()).receive(reports);
  writeFileSync(world.path, "");
  const guards = await world.start();
  await guards.receive(reports);
  assert.deepEqual([await openReasons(guards), world.notices.length, world.actions.length], [[["append-only"]], 1, 2]);
});

test("a notary continues with the reports that another one received, of every guard", async (t) => {
  const world = createGuardWorld(t);
  const [first, second] = [await world.start({ isLeading: true }), await world.start({ isLeading: false })];
  await first.receive([await world.addGuard("city")()]);
  await first.receive([await world.scan()]);
  await second.receive([await world.scan()]);
  for (const guards of [first, second]) assert.deepEqual(await scanNumbers(guards), [[1], [1, 2]]);
});

for (const what of ["rolled back", "edited"])
  test(`a shared summary that was ${what} is ignored, and written again`, async (t) => {
    const world = createGuardWorld(t);
    const guards = await world.start({ isLeading: true });
    await guards.receive([await world.scan()]);
    const earlier = new Map(world.notes);
    await guards.receive([await world.scan()]);
    for (const [name, note] of earlier) world.notes.set(name, what === "edited" ? undefined : note);
    assert.deepEqual(await scanNumbers(guards), [[1, 2]]);
    assert.deepEqual([await scanNumbers(await world.start({ isLeading: false })), world.errors], [[[1, 2]], []]);
  });

const daySeconds = 86_400;
function reported(
  number: number,
  registeredAt: number,
  kind: Scan["kind"] = "scan",
  report: Partial<ScanReport> = {},
): CheckedReport {
  const tables = ["deeds", "liens"].map((name) => ({ name, rows: 9, added: 1, changed: 2, removed: 3 }));
  return {
    entry: { index: number, registeredAt, statement: { digest: Uint8Array.of(number) } } as FoundEntry,
    scan: { number, kind } as Scan,
    report: { salt: "", changes: "", every: null, tables, alarms: [], notices: [], ...report },
  };
}
const summarize = (...reports: CheckedReport[]): GuardSummary | undefined =>
  reports.reduce<GuardSummary | undefined>((summary, report) => addReport(summary, report), undefined);

test("a day's changes are those of all tables and scans, without a first scan's rows", () => {
  const summary = summarize(reported(1, 0), reported(2, daySeconds - 1), reported(3, daySeconds, "scan", { age: 7 }));
  assert.deepEqual(summary?.days, [
    { day: "1970-01-01", added: 2, changed: 8, removed: 12 },
    { day: "1970-01-02", added: 2, changed: 4, removed: 6 },
  ]);
  assert.deepEqual(
    summary?.scans.map(({ rows, age }) => [rows, age]),
    [
      [18, undefined],
      [18, undefined],
      [18, 7],
    ],
  );
});

test("reading the stream does not postpone the next scan's deadline", () => {
  assert.equal(summarize(reported(1, 10), reported(2, 20), reported(3, 30, "stream"))?.scannedAt, 20);
  assert.equal(summarize(reported(1, 10, "stream"))?.scannedAt, 10);
});

test("a report's interval replaces the earlier one", () => {
  assert.equal(summarize(reported(1, 0, "scan", { every: 3600 }), reported(2, 0, "scan", { every: 60 }))?.every, 60);
});

test("unreadable tables are counted by the last scan of all rows, whether they are alarms or notices", () => {
  const finding = { reason: "table-unreadable", table: "deeds", columns: [], rows: 0 };
  const dropped = { ...finding, reason: "table-missing" };
  const blind = reported(1, 0, "scan", {
    alarms: [finding, dropped, { ...dropped, kind: "removed" }],
    notices: [finding],
  });
  assert.equal(summarize(blind, reported(2, 0, "stream"))?.unreadableTables, 4);
  assert.equal(summarize(blind, reported(2, 0))?.unreadableTables, 0);
});

test("a guard that finds none of its tables any more cannot read them, until it finds one", () => {
  const scans = [reported(1, 0), reported(2, 0, "scan", { tables: [] }), reported(3, 0, "scan", { tables: [] })];
  assert.equal(summarize(...scans)?.unreadableTables, 2);
  assert.equal(summarize(...scans, reported(4, 0))?.unreadableTables, 0);
});

test("a summary has the newest 100 scans and 90 days", () => {
  const { scans = [], days = [] } =
    summarize(...Array.from({ length: 101 }, (_, day) => reported(day + 1, day * daySeconds))) ?? {};
  assert.deepEqual([scans.length, scans[0]?.number, days.length, days[0]?.day], [100, 2, 90, "1970-01-12"]);
});

test("many usual notices do not hide a rare one", () => {
  const notice = (reason: string) => ({ reason, table: null, columns: [], rows: 0 });
  const notices = [...Array(30).fill(notice("table-added")), notice("rule-idle")];
  const listed = summarize(reported(1, 0, "scan", { notices }))?.notices ?? [];
  assert.deepEqual(
    [listed[0], listed.length, listed.at(-1)?.more],
    [{ reason: "rule-idle", columns: [], rows: 0 }, 21, 11],
  );
});

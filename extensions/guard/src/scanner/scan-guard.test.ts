import assert from "node:assert/strict";
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import type { GuardReport } from "@attestry/core/client";
import { temporaryFolder } from "../../../../packages/files/test-kit/folder.ts";
import { createSampleGuard, holdLock, noDrivers } from "../../test-kit/sample-guard.ts";
import { deliverReports } from "./deliver-reports.ts";
import { registerScans } from "./register-scans.ts";
import { openGuard, scanGuard } from "./scan-guard.ts";
import { readLastScanNumber } from "./state/stored-scans.ts";

const appendOnly = { rules: ["deeds:append-only"] };
const forgery = "UPDATE deeds SET owner = 'Eve' WHERE id = 1";
const unavailable = () => Promise.reject(new AttestryError("UNAVAILABLE_SERVER"));

test("opening a guard that does not exist is refused, and creates none", (t) => {
  const data = temporaryFolder(t);
  assert.throws(() => openGuard(data, "county", noDrivers), { code: "USAGE", message: /no guard county/ });
  assert.ok(!existsSync(join(data, "guards")));
});

test("a scan is logged and reported before it is shown, and its alarm is shown once", async (t) => {
  const guard = await createSampleGuard(t, appendOnly);
  await guard.scan();
  const { entry, alarmCount, notices } = await guard.scan(forgery);
  assert.deepEqual([entry, alarmCount, notices], [1, 1, []]);
  assert.equal(guard.notary.requests.at(-1)?.[0]?.entry, 1);
  assert.equal((await guard.scan()).alarmCount, 0);
});

test("an alarm that could not be shown is shown with the next scan", async (t) => {
  const guard = await createSampleGuard(t, appendOnly);
  await guard.scan();
  guard.sql(forgery);
  const scanning = scanGuard(guard, guard.notary.issuer, { kind: "scan" }, () => assert.fail("no terminal"));
  await assert.rejects(scanning, /no terminal/);
  const { scan, alarms } = await guard.scan();
  assert.deepEqual([scan, alarms.map((alarm) => [alarm.scan, alarm.key])], [3, [[2, "1"]]]);
});

test("an edited note of what was shown hides no new alarm", async (t) => {
  const guard = await createSampleGuard(t, appendOnly);
  await guard.scan();
  guard.state.write("told", 99);
  assert.equal((await guard.scan(forgery)).alarmCount, 1);
});

test("a scan that the notary missed is logged and shown by the next one", async (t) => {
  const guard = await createSampleGuard(t, appendOnly);
  await guard.scan();
  t.mock.method(guard.notary.client, "register", unavailable, { times: 1 });
  await assert.rejects(guard.scan(forgery), { code: "UNAVAILABLE_SERVER" });
  assert.equal((await guard.scan()).alarmCount, 1);
  assert.equal(guard.notary.entries.length, 3);
});

test("a report that the notary did not take gives a warning and a notice", async (t) => {
  const guard = await createSampleGuard(t);
  t.mock.method(guard.notary.client, "reportScans", unavailable);
  const { notices } = await guard.scan();
  assert.deepEqual(notices, [{ reason: "undelivered", table: null, columns: [], rows: 0 }]);
  assert.deepEqual(guard.notary.warnings, ["The notary did not take the scan's report."]);
});

for (const [place, sql] of [
  ["a later entry", "UPDATE scans SET entry = 9 WHERE number = 2"],
  ["an earlier entry", "UPDATE scans SET entry = 0 WHERE number = 2"],
] as const)
  test(`an alarm is delivered although another copy of the notary gave its scan ${place}`, async (t) => {
    const guard = await createSampleGuard(t, appendOnly);
    const { client, entries, requests } = guard.notary;
    await guard.scan();
    const { reportScans } = client;
    const { mock } = t.mock.method(client, "reportScans", async (reports: readonly GuardReport[]) => {
      if (reports.some(({ entry }) => entries[entry] === undefined)) throw new AttestryError("NOT_FOUND");
      return reportScans(reports);
    });
    mock.mockImplementationOnce(unavailable);
    await guard.scan(forgery);
    guard.state.db.exec(sql);
    assert.deepEqual((await guard.scan()).notices, []);
    assert.deepEqual(
      requests.at(-1)?.map(({ entry }) => entry),
      [1, 2],
    );
  });

test("the report of a scan that the log had lost is sent again, even without a new scan", async (t) => {
  const { state, notary, scan } = await createSampleGuard(t);
  await scan();
  notary.entries.length = 0;
  await registerScans(state, notary.issuer);
  await deliverReports(state, notary.client, 1);
  assert.equal(notary.requests.length, 2);
});

test("a state that is behind the log makes no scan", async (t) => {
  const guard = await createSampleGuard(t);
  await guard.scan();
  guard.state.db.exec("DELETE FROM scans");
  await assert.rejects(guard.scan(), { code: "VERIFY_AUDIT" });
  assert.deepEqual([readLastScanNumber(guard.state), guard.notary.entries.length], [0, 1]);
});

test("a scan removes what a killed one left of the source, but not while that one still runs", async (t) => {
  const guard = await createSampleGuard(t);
  const copy = join(guard.state.scratch, "copy.db");
  writeFileSync(copy, "rows");
  {
    using _ = holdLock(t, guard.state.folder);
    await assert.rejects(guard.scan(), { code: "CONFLICT_LOCKED" });
    assert.deepEqual([existsSync(copy), readLastScanNumber(guard.state)], [true, 0]);
  }
  await guard.scan();
  assert.ok(!existsSync(copy));
});

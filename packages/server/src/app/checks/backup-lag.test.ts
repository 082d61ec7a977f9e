import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { readDeliveryRecord } from "../../../../notary/src/access/notices/delivery-record.ts";
import { saveLockState } from "../../../../platform/src/folder/backup-locks.ts";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { saveBackupTime } from "../../../../platform/src/folder/last-backup.ts";
import type { BackupsState } from "../backup/backups.ts";
import type { IncrementState } from "../backup/increments/increment-schedule.ts";
import { saveOmissions } from "../backup/omissions.ts";
import { backupChecks, isInProduction } from "./backup-checks.ts";
import { runChecks } from "./finding.ts";
import { folderChecks } from "./folder-checks.ts";

test("the check shows how far behind the backup is, and warns after a minute", async (t) => {
  const folder = dataFolder(temporaryFolder(t));
  await saveBackupTime(folder.folder, "2026-03-02T10:00:00Z");
  async function check(incrementState: IncrementState) {
    const running = {
      backupState: {},
      incrementState,
      deliveryRecord: readDeliveryRecord(folder),
      backupPlan: { location: "backup", intervalSeconds: 3600 },
      auditIntervalSeconds: undefined,
    };
    const subject = { folder, now: Date.parse("2026-03-02T10:30:00Z") / 1000, running, hasRecords: async () => true };
    const [item] = await runChecks({ backup: folderChecks.backup ?? assert.fail() }, subject);
    return item;
  }
  assert.partialDeepStrictEqual(await check({ lagSeconds: 60 }), {
    code: "backup-recent",
    result: "pass",
    time: "2026-03-02T10:29:00.000Z",
  });
  const lagging = await check({ lagSeconds: 61, problem: "The disk is full." });
  assert.partialDeepStrictEqual(lagging, { code: "backup-lagging", time: "2026-03-02T10:28:59.000Z" });
  assert.notEqual(lagging?.result, "pass");
  assert.match(JSON.stringify(lagging), /61 seconds ago.*The disk is full/);
  const failing = await check({ lagSeconds: 15, problem: "The disk is full." });
  assert.equal(failing?.code, "backup-lagging", "a known failure shows at once");
  const afterStart = { code: "backup-lagging", time: "2026-03-02T10:00:00.000Z" };
  assert.partialDeepStrictEqual(await check({}), afterStart);
  await saveOmissions(folder.folder, { skippedFiles: [], pendingCount: 0, completeUntil: "2026-03-02T10:08:23Z" });
  assert.partialDeepStrictEqual(await check({}), { ...afterStart, time: "2026-03-02T10:08:23.000Z" });

  const copying = { code: "backup-copying", result: "warn", count: 2, time: "2026-03-02T10:29:50.000Z" };
  assert.partialDeepStrictEqual(await check({ lagSeconds: 10, pendingCount: 2 }), copying);
  await saveLockState(folder.folder, { state: "partial" });
  assert.partialDeepStrictEqual(await check({ lagSeconds: 10, pendingCount: 2 }), copying);

  writeFileSync(join(folder.folder, "settings.yaml"), "backupTo: backup\n");
  assert.equal((await check({ lagSeconds: 15, problem: "The disk is full." }))?.result, "warn");
  assert.equal((await check({ lagSeconds: 61, problem: "The disk is full." }))?.result, "fail");
  await saveBackupTime(folder.folder, "2026-02-02T10:00:00Z");
  assert.equal((await check({}))?.result, "fail", "a backup that has stopped");
});

test("a first snapshot that is pending is a warning for ten minutes, unless one has failed", async (t) => {
  const folder = dataFolder(temporaryFolder(t));
  const time = "2026-03-02T10:01:00Z";
  async function check(now: number, backupState: Partial<BackupsState>) {
    const running = {
      backupState,
      startedAt: 0,
      isInProduction: true,
      backupPlan: { location: "backup", intervalSeconds: 3600 },
    };
    const subject = { folder, now, running, hasRecords: async () => true };
    const [item] = await runChecks({ backup: backupChecks["backup"] ?? assert.fail() }, subject);
    return item?.result;
  }

  assert.equal(await check(599, { next: time }), "warn");
  assert.equal(await check(600, { next: time }), "fail");
  assert.equal(await check(1, {}), "fail", "none is scheduled");
  assert.equal(await check(1, { next: time, failure: { time, message: "The disk is full." } }), "fail");
});

test("a server with a backup location or a public HTTPS address is no trial", () => {
  const publicUrl = "https://notary.example.gov";
  for (const options of [{ publicUrl }, { backups: { location: "backup" } }]) assert.ok(isInProduction(options));

  const trialUrls = ["http://192.0.2.1:8080", "https://localhost:8443", "https://[::1]"];
  for (const options of [{}, { publicUrl, isDemo: true }, ...trialUrls.map((url) => ({ publicUrl: url }))])
    assert.ok(!isInProduction(options), JSON.stringify(options));
});

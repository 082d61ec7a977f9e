import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { readDeliveryRecord } from "../../../../notary/src/access/notices/delivery-record.ts";
import { saveLockState } from "../../../../platform/src/folder/backup-locks.ts";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { saveBackupTime } from "../../../../platform/src/folder/last-backup.ts";
import type { IncrementState } from "../backup/increments/increment-schedule.ts";
import { saveOmissions } from "../backup/omissions.ts";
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

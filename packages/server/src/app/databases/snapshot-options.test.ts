// SQL Server's snapshot options are asked for when rights are granted, and by the list of checks.
import assert from "node:assert/strict";
import { test } from "node:test";
import { recordingDatabase } from "../../../../platform/test-kit/sqlserver/recorder.ts";
import { runChecks } from "../checks/finding.ts";
import { type StorageSubject, storageChecks } from "../checks/storage-checks.ts";
import { listSetUpAdvice } from "./grant.ts";

test("exactly the options that are off are asked for", async () => {
  for (const [reads, backups, missing] of [
    [0, 0, ["READ_COMMITTED_SNAPSHOT", "ALLOW_SNAPSHOT_ISOLATION"]],
    [0, 1, ["READ_COMMITTED_SNAPSHOT"]],
    [1, 3, ["ALLOW_SNAPSHOT_ISOLATION"]], // 3: still being turned on
    [1, 1, []],
  ] as const) {
    const database = await recordingDatabase("options", new Map(), () => [{ reads, backups }]);
    const snapshots = storageChecks["snapshots"] ?? assert.fail();
    const [item] = await runChecks({ snapshots }, { storage: { database } } as StorageSubject);
    const advice = await listSetUpAdvice(database).finally(database.close);
    assert.equal(item?.code, missing.length === 0 ? "snapshots-on" : "snapshots-off");
    for (const text of [item?.cure ?? "", advice.join("\n")])
      assert.deepEqual(text.match(/(?<=ALTER DATABASE CURRENT SET )\w+/g) ?? [], missing);
  }
});

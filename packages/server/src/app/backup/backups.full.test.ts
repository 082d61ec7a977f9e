import assert from "node:assert/strict";
import { cpSync, existsSync, globSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient, createNotaryClient } from "@attestry/core/client";
import { startMailServer } from "../../../../notary/test-kit/mail.ts";
import { readBackupState } from "../../../../platform/src/folder/backup-state.ts";
import { readLastBackupTime } from "../../../../platform/src/folder/last-backup.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { backUp } from "./backup.ts";
import { openRepository } from "./repository/repository.ts";
import { listSnapshotNumbers } from "./repository/snapshot.ts";

const noticeTimes = { gatherDelayMs: 1, minIntervalMs: 1, retryDelayMs: 1 };
const checkTimes = { firstDelayMs: 0, intervalMs: 500 };

test("a notary backs itself up when it is due, says when that fails, keeps the newest, and tries a restore", async (t) => {
  const [smtp, data, location] = [await startMailServer(t), temporaryFolder(t), join(temporaryFolder(t), "backup")];
  smtp.configure(data);
  writeFileSync(location, "a file is in the way");
  const backups = { location, intervalSeconds: 3600, firstDelaySeconds: 0, keep: 1 };
  const { url, token, fetch } = await startTestServer(t, { data, backups, noticeTimes, checkTimes });
  const [access, notary] = [createAccessClient({ url, token }), createNotaryClient({ url })];
  const snapshots = async () => listSnapshotNumbers(await openRepository({ location }, "read"));
  const ended = async (started: Promise<unknown>) => {
    await started;
    await waitUntil(async () => (await access.backups()).running === undefined);
    return access.backups();
  };

  assert.match(
    (await smtp.mailTo("duty@example.gov", /failed\..*cannot be used/s)).headers.join(),
    /the backup failed/,
  );
  assert.equal((await notary.status()).backupAlarm, true);
  assert.match(readBackupState(data).failure?.message ?? "", /backup cannot be used/);
  const failed = await ended(Promise.resolve());
  assert.ok(Date.parse(failed.next ?? "") - Date.now() <= 600_000, "it is tried again sooner than it is due");
  for (const path of ["/v1/backups", "/v1/backups/trial"])
    assert.equal((await fetch(path, { method: "POST" })).status, 401);
  const headers = { authorization: `Bearer ${token}` };
  assert.equal((await fetch("/v1/backups/waiver", { method: "POST", headers })).status, 404, "nothing waives a backup");

  rmSync(location);
  const tried = await ended(access.startRestoreTrial());
  assert.deepEqual([tried.failure, tried.trial?.snapshot, tried.trial?.problem], [undefined, 1, undefined]);
  assert.equal(Date.parse(tried.next ?? "") / 1000, (readLastBackupTime(data) ?? 0) + 3600);
  assert.equal((await notary.status()).backupAlarm, undefined);
  assert.equal(existsSync(join(data, "trial.tmp", "copy")), false);
  await ended(access.startBackup());
  assert.deepEqual(await snapshots(), [2]);

  for (const chunk of globSync("chunks/*/*", { cwd: location })) writeFileSync(join(location, chunk), "decayed");
  await ended(access.startRestoreTrial());
  assert.match(readBackupState(data).trial?.problem ?? "", /missing or damaged/);

  const isLossTold = () => smtp.received.some(({ body }) => /no earlier snapshot/.test(body));
  assert.equal(isLossTold(), false);
  rmSync(location, { recursive: true });
  assert.match((await ended(access.startBackup())).failure?.message ?? "", /has lost snapshots/);
  await smtp.mailTo("duty@example.gov", /has lost\s+snapshots/);
  rmSync(join(data, "backup.known"));
  await ended(access.startBackup());
  await waitUntil(async () => isLossTold());
  await waitUntil(async () => readBackupState(data).trial === undefined); // it was of the backup that is gone
});

test("without a location nothing is started, and one in the data folder is refused", async (t) => {
  const { url, token } = await startTestServer(t);
  await assert.rejects(createAccessClient({ url, token }).startBackup(), /backupTo/);
  const data = temporaryFolder(t);
  await assert.rejects(startTestServer(t, { data, backups: { location: join(data, "b") } }), /in the data folder/);
});

test("a copy whose own backup has more entries knows that it is behind, also after a restart", async (t) => {
  const [data, location] = [temporaryFolder(t), temporaryFolder(t)];
  const first = await startTestServer(t);
  await first.close();
  cpSync(first.data, data, { recursive: true });
  const newer = await startTestServer(t, { data: first.data });
  await newer.batch([await newer.issuer.statement()]);
  await backUp({ data: newer.data, location });

  const copy = await startTestServer(t, { data, backups: { location } });
  const access = createAccessClient({ url: copy.url, token: copy.token });
  await access.startBackup();
  await waitUntil(async () => (await access.backups()).running === undefined);
  assert.match(copy.notary.behind ?? "", /^The backup has seen this log/);
  await copy.close();
  assert.equal((await startTestServer(t, { data })).notary.restrictedMode.current()?.reason, "behind");
});

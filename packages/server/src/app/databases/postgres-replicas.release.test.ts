import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { openStorage } from "../../../../platform/src/db/storage.ts";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { postgresForTests, startPostgres } from "../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { runChecks } from "../checks/finding.ts";
import { storageChecks } from "../checks/storage-checks.ts";

const skip = postgresForTests().skip ?? false;

test("the check of PostgreSQL's replicas, with and without pg_monitor", { skip }, async (t) => {
  await using resources = new AsyncDisposableStack();
  const primary = resources.adopt((await startPostgres()) ?? assert.fail(), (server) => server.stop());
  const [plainUrl, monitorUrl] = [await primary.createDatabase(), await primary.createDatabase()];
  const ask = async (text: string): Promise<unknown> => (await primary.sql(plainUrl, text))[0]?.[0];
  await ask(`GRANT pg_monitor TO ${new URL(monitorUrl).username}`);
  await ask("ALTER SYSTEM SET wal_level = logical");
  await primary.kill();
  await primary.start();
  const folder = dataFolder(temporaryFolder(t));
  async function check(url: string): Promise<string | undefined> {
    const storage = await openStorage(folder, url);
    const checks = { replicas: storageChecks["replicas"] ?? assert.fail() };
    return (await runChecks(checks, { folder, storage, now: 0 }).finally(() => storage.close()))[0]?.code;
  }
  async function expectCodes(plain: string | undefined, monitor = plain): Promise<void> {
    assert.deepEqual({ plain: await check(plainUrl), monitor: await check(monitorUrl) }, { plain, monitor });
  }
  const awaitReceivers = (where: string, count: number): Promise<unknown> =>
    waitUntil(async () => Number(await ask(`SELECT count(*) FROM pg_stat_replication WHERE ${where}`)) === count);
  function startClient(program: string, ...args: string[]): void {
    const login = ["-h", "127.0.0.1", "-p", String(primary.port), "-U", "admin"];
    const env = { PGPASSWORD: primary.password };
    const child = spawn(join(primary.binaries, program), [...login, ...args], { env, stdio: "ignore" });
    resources.defer(() => void child.kill("SIGKILL"));
  }
  async function setStandbyNames(names: string): Promise<void> {
    await ask(`ALTER SYSTEM SET synchronous_standby_names = '${names}'`);
    await ask("SELECT pg_reload_conf()");
    await waitUntil(async () => (await ask("SHOW synchronous_standby_names")) === names);
  }

  await expectCodes(undefined);
  startClient("pg_recvlogical", "-d", "postgres", "-S", "guard", "--create-slot", "--start", "-F1", "-s1", "-f", "-");
  startClient("pg_basebackup", "-D", "-", "-Ft", "-Xnone", "--max-rate=32k", "--checkpoint=fast");
  await awaitReceivers("state IN ('streaming', 'backup')", 2);
  await expectCodes(undefined);

  resources.adopt(await primary.addStandby(), (standby) => standby.stop());
  await awaitReceivers("replay_lsn IS NOT NULL", 1);
  await expectCodes("replicas-asynchronous");

  await setStandbyNames("pg_recvlogical");
  await expectCodes("replicas-asynchronous");

  await setStandbyNames('FIRST 1 ("a, b", "WalReceiver")');
  await awaitReceivers("sync_state = 'sync' AND application_name = 'walreceiver'", 1);
  await expectCodes("replicas-synchronous");

  await setStandbyNames("ANY 1 (*)"); // the logical consumer's confirmation is enough
  await awaitReceivers("sync_state = 'quorum'", 2);
  await expectCodes("replicas-unknown", "replicas-asynchronous");

  await setStandbyNames("ANY 2 (*)");
  await expectCodes("replicas-synchronous");
});

/** Notaries on a database that fails over: entries that the standby lacks, and how the loss is detected. */
import assert from "node:assert/strict";
import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import {
  postgresForTests,
  type RunningPostgres,
  startPostgres,
} from "../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { postCbor, refusal, startTestServer, type TestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { auditData } from "../audit/audit-data.ts";

const skip = { skip: postgresForTests().skip ?? false };

async function startPrimary(t: TestContext): Promise<RunningPostgres> {
  const primary = await startPostgres();
  assert.ok(primary !== undefined);
  t.after(() => primary.stop());
  return primary;
}

/** A data folder with another notary's keys. */
function folderLike(t: TestContext, { data }: TestServer): string {
  const folder = temporaryFolder(t);
  cpSync(join(data, "keys"), join(folder, "keys"), { recursive: true });
  return folder;
}

async function register(server: TestServer, count: number): Promise<void> {
  await server.batch(await Promise.all(Array.from({ length: count }, () => server.issuer.statement())));
}

async function auditFindings(data: string, database: string): Promise<string[]> {
  const findings: string[] = [];
  for await (const { message } of auditData({ data, database })) findings.push(message);
  return findings;
}

test("after failover to a lagging standby every notary refuses to write", skip, async (t) => {
  const primary = await startPrimary(t);
  const database = await primary.createDatabase();
  const standby = await primary.addStandby();
  t.after(() => standby.stop());
  const one = await startTestServer(t, { database });
  const [two, three] = [folderLike(t, one), folderLike(t, one)];
  const reader = await startTestServer(t, { database, data: two });
  const early = await startTestServer(t, { database, data: three });
  await register(one, 3);
  await waitUntil(() => early.notary.status.head.size === 3);
  await early.close(); // this notary never sees a larger log
  const received = "SELECT count(*) FROM attestry.entry";
  await waitUntil(async () => (await standby.sql(database, received))[0]?.[0] === "3");
  await standby.cutOff();
  await register(one, 4);
  await waitUntil(() => reader.notary.status.head.size === 7); // the reading notary registers nothing itself
  await Promise.all([one.close(), reader.close()]);
  await primary.kill();
  await standby.promote();
  const promoted = database.replace(`:${primary.port}/`, `:${standby.port}/`);

  // A notary that has seen no entry that the standby lacks keeps writing, until another reports what it saw.
  const again = await startTestServer(t, { database: promoted, data: three });
  await assert.rejects(startTestServer(t, { database: promoted, data: two }), (error: Error) => {
    assert.match(error.message, /had 7 entries and now has 3.*Restore the newest copy/);
    return refusal("FATAL_CORRUPT")(error);
  });
  assert.equal((await again.fetch("/v1/entries", postCbor([await again.issuer.statement()]))).status, 500);
  await again.close();
  for (const data of [one.data, two, three])
    await assert.rejects(startTestServer(t, { database: promoted, data }), refusal("FATAL_CORRUPT"));
  assert.match((await auditFindings(three, promoted)).join("\n"), /7 entries/);

  const left = await startTestServer(t, { database: promoted, data: two, serveOnly: true });
  assert.equal((await left.fetch("/v1/entries/0")).status, 200);
  assert.equal((await left.fetch("/v1/entries", postCbor([await left.issuer.statement()]))).status, 503);
  await left.close();

  // An operator who accepts the loss removes the evidence of it.
  for (const data of [one.data, two, three]) rmSync(join(data, "log.mark"));
  await standby.sql(database, "UPDATE attestry.log SET size = (SELECT MAX(size) FROM attestry.head)");
  const accepted = await startTestServer(t, { database: promoted, data: two });
  const size = accepted.notary.status.head.size;
  await register(accepted, 1);
  assert.equal(accepted.notary.status.head.size, size + 1);
  assert.deepEqual(await auditFindings(two, promoted), []);
});

test(
  "a receipt waits until the synchronous standby has the entry, even if the primary had it already",
  skip,
  async (t) => {
    const primary = await startPrimary(t);
    const database = await primary.createDatabase();
    const standby = await primary.addStandby();
    t.after(() => standby.stop());
    const ask = (text: string): Promise<unknown[][]> => primary.sql(database, text);
    await ask("ALTER SYSTEM SET synchronous_standby_names = '*'");
    await ask("SELECT pg_reload_conf()");
    const replicas = "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'";
    await waitUntil(async () => (await ask(replicas))[0]?.[0] === "1");
    const one = await startTestServer(t, { database });
    const two = await startTestServer(t, { database, data: folderLike(t, one) });
    await register(one, 1);
    await waitUntil(() => two.notary.status.head.size === 1);

    let answered: number | undefined;
    const send = async (to: TestServer, statement: Uint8Array): Promise<number> => {
      answered = undefined;
      answered = (await to.fetch("/v1/entries", postCbor([statement]))).status;
      return answered;
    };
    const waiting = "FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
    const untilHeldUp = async (): Promise<void> => {
      await waitUntil(async () => answered !== undefined || (await ask(`SELECT count(*) ${waiting}`))[0]?.[0] !== "0");
      assert.equal(answered, undefined, "it was answered without the standby");
    };
    for (const [size, server] of [one, two].entries()) {
      const statement = await one.issuer.statement();
      await standby.kill();
      const refused = send(one, statement);
      await untilHeldUp();
      await primary.kill(); // the entry is on its disk, and nowhere else
      assert.equal(await refused, 503);
      await primary.start();
      const again = send(server, statement);
      await untilHeldUp();
      // If a commit's wait for the standby is cancelled, PostgreSQL still reports success.
      await waitUntil(async () => {
        await ask(`SELECT pg_cancel_backend(pid) ${waiting}`);
        return answered !== undefined;
      });
      assert.equal(await again, 503);
      const heads = [one, two].map(({ notary }) => notary.status.head.size);
      assert.deepEqual(heads, [size + 1, size + 1], "a head that only one disk has is served");
      await standby.start();
      assert.equal(await send(server, statement), 200);
      assert.deepEqual(await standby.sql(database, "SELECT count(*) FROM attestry.entry"), [[String(size + 2)]]);
      await waitUntil(() => [one, two].every(({ notary }) => notary.status.head.size === size + 2));
    }
  },
);

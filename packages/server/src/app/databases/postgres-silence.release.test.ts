/** A process that is frozen with SIGSTOP loses its locks, and one that works keeps them. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { type TestContext, test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import { waitFor } from "@attestry/core/internal/every";
import { openIn } from "../../../../notary/test-kit/storage.ts";
import { openDatabase } from "../../../../platform/src/db/postgres/postgres-database.ts";
import { toProblem } from "../../../../platform/src/http/problem.ts";
import { pgbouncerWanted, startPgBouncer } from "../../../../platform/test-kit/postgres/pgbouncer.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { openRegisterStore } from "../../../../registers/src/store/register-store.ts";
import { listProposalIds, propose } from "../../../../registers/test-kit/proposals.ts";
import { startTestServer } from "../../../test-kit/notary.ts";

const postgres = postgresForTests();
const skip = postgres.skip ?? false;
const silenceLimitMs = 3000;
const childPath = join(import.meta.dirname, "../../../test-kit/postgres/lock-holder-child.ts");

async function startHolder(t: TestContext, url: string) {
  const child = spawn(process.execPath, [childPath, url, String(silenceLimitMs)], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  t.after(() => void child.kill("SIGKILL"));
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  assert.equal((await lines.next()).value, "holding");
  return {
    freeze: () => child.kill("SIGSTOP"),
    async goOn() {
      child.stdin.write("\n");
      child.kill("SIGCONT");
      const [openTransaction, sameLock, newLock] = await Array.fromAsync(lines, (line) => JSON.parse(line));
      return { openTransaction, sameLock, newLock };
    },
  };
}

async function countLocks(url: string): Promise<number> {
  const query = `SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND granted
    AND database = (SELECT oid FROM pg_database WHERE datname = current_database())`;
  return Number((await (await postgres.server()).sql(url, query))[0]?.[0]);
}

for (const isPooled of [false, true])
  test(`a frozen process loses its locks, and writes nothing under them${isPooled ? ", behind PgBouncer" : ""}`, {
    skip: skip || (isPooled && (pgbouncerWanted ?? false)),
  }, async (t) => {
    const server = await postgres.server();
    const url = await server.createDatabase();
    const pool = { mode: "session", size: 20, password: server.password } as const;
    const holder = await startHolder(t, isPooled ? await startPgBouncer(t, url, pool) : url);
    const healthy = await openIn(url, openRegisterStore);
    t.after(() => healthy.close());
    assert.equal(await countLocks(url), 2);

    holder.freeze();
    const write = (): Promise<void> => healthy.write((transaction) => propose(transaction, "by the healthy one"));
    await healthy.withWriteLock(write, async () => {});
    await waitUntil(async () => (await countLocks(url)) === 0);

    const { openTransaction, sameLock, newLock } = await holder.goOn();
    assert.equal(openTransaction.isWritten, false);
    assert.equal(sameLock.isWritten, false);
    assert.match(sameLock.message, /another notary has changed the registers since/);
    assert.equal(newLock.isWritten, true);
    assert.deepEqual(await listProposalIds(healthy), ["by the healthy one", "under a new lock"]);
  });

test("a process that works keeps its locks for longer than the limit of silence", { skip }, async (t) => {
  const url = await (await postgres.server()).createDatabase();
  const holder = await startHolder(t, url);
  await pause(2 * silenceLimitMs);
  assert.equal(await countLocks(url), 2);
  const written = { isWritten: true };
  assert.deepEqual(await holder.goOn(), { openTransaction: written, sameLock: written, newLock: written });
});

/** A proxy that forwards only the first 100 kB of a connection, as if its client had frozen within a statement. */
async function startCuttingProxy(t: TestContext, serverPort: number): Promise<number> {
  const sockets: Socket[] = [];
  const proxy = createServer((client) => {
    const upstream = connect(serverPort, "127.0.0.1");
    for (const socket of [client, upstream]) sockets.push(socket.on("error", () => {}));
    upstream.pipe(client);
    client.on("data", (data) => void (upstream.bytesWritten < 100_000 && upstream.write(data)));
  });
  t.after(() => {
    for (const socket of sockets) socket.destroy();
    proxy.close();
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  return (proxy.address() as AddressInfo).port;
}

test("a notary ends a session that stopped in the middle of a statement, and says meanwhile why one must wait", {
  skip,
}, async (t) => {
  const server = await postgres.server();
  const url = await server.createDatabase();
  const notary = await startTestServer(t, { database: url });
  const healthy = await openDatabase(url);
  t.after(() => healthy.close());
  const proxyPort = await startCuttingProxy(t, server.port);
  const silent = await openDatabase(url.replace(`:${server.port}/`, `:${proxyPort}/`), { silenceLimitMs });
  t.after(() => silent.close());
  const lockRow = "UPDATE register_turn SET fence = fence";
  const connection = await silent.acquire(120_000);
  await connection.begin();
  await connection.query(lockRow);
  const ended = connection.run("SELECT length($1::text)", ["x".repeat(1_000_000)]).catch((error: unknown) => error);
  void ended.finally(() => connection.release(false));

  const problem = toProblem(await healthy.query(lockRow).catch((error: unknown) => error));
  assert.match(problem.detail, /^Another notary or program is writing the same data/);
  assert.doesNotMatch(problem.title, /disk|permitted/);
  assert.equal((await notary.fetch("/readyz")).status, 200);

  const mayLockRow = async (): Promise<boolean> => Array.isArray(await healthy.query(lockRow).catch(() => undefined));
  const isFreed = await waitFor(mayLockRow, 45_000);
  await server.sql(url, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE query LIKE 'SELECT length%'");
  assert.equal(isFreed, true);
  assert.ok((await ended) instanceof Error);
});

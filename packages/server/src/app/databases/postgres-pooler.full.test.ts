/** A notary behind PgBouncer, which hosted servers often put in front of PostgreSQL. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { openDatabase } from "../../../../platform/src/db/postgres/postgres-database.ts";
import { pgbouncerWanted, startPgBouncer } from "../../../../platform/test-kit/postgres/pgbouncer.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { startTestServer } from "../../../test-kit/notary.ts";
import { auditData } from "../audit/audit-data.ts";

const postgres = postgresForTests();
const needs = { skip: postgres.skip ?? pgbouncerWanted ?? false };

async function startPooledDatabase(t: TestContext, mode: "session" | "transaction", size = 20) {
  const { createDatabase, password } = await postgres.server();
  return startPgBouncer(t, await createDatabase(), { mode, size, password });
}

test("a notary works through a pooler in session mode", needs, async (t) => {
  const database = await startPooledDatabase(t, "session");
  const notary = await startTestServer(t, { database });
  await notary.batch(await Promise.all(Array.from({ length: 3 }, () => notary.issuer.statement())));
  await notary.close();

  const restarted = await startTestServer(t, { database, data: notary.data });
  assert.ok(restarted.notary.status.head.size >= 3);
  assert.deepEqual(await Array.fromAsync(auditData({ data: notary.data, database })), []);
});

test("each connection through the pooler has the notary's settings", needs, async (t) => {
  const database = await openDatabase(await startPooledDatabase(t, "session"));
  t.after(() => database.close());
  const names =
    "'search_path', 'synchronous_commit', 'lock_timeout', 'statement_timeout', 'idle_in_transaction_session_timeout'";
  const query = `SELECT name, setting FROM pg_settings, pg_sleep(0.01) WHERE name IN (${names}) AND source = 'session'`;
  for (const rows of await Promise.all(Array.from({ length: 8 }, () => database.query(query))))
    assert.deepEqual(Object.fromEntries(rows), {
      search_path: "attestry",
      synchronous_commit: "on",
      lock_timeout: "3000",
      statement_timeout: "15000",
      idle_in_transaction_session_timeout: "10000",
    });
});

test("a pooler in transaction mode is refused, since it would drop those settings", needs, async (t) => {
  const address = await startPooledDatabase(t, "transaction");
  await assert.rejects(openDatabase(address), { code: "USAGE", message: /pool_mode = session/ });
});

test("a pooler without a free connection is named as the cause", needs, async (t) => {
  const address = await startPooledDatabase(t, "session", 1);
  await assert.rejects(openDatabase(address), { code: "UNAVAILABLE_STORAGE", message: /pool_size/ });
});

test("a refusal is shown in the words of the pooler or the server", needs, async (t) => {
  const server = await postgres.server();
  const pooled = await startPooledDatabase(t, "session");
  await assert.rejects(openDatabase(pooled.replace(server.password, "mistyped")), {
    message: /It says: SASL authentication failed/,
  });
  const direct = await server.createDatabase();
  await server.sql(direct, `ALTER ROLE ${new URL(direct).username} CONNECTION LIMIT 0`);
  await assert.rejects(openDatabase(direct), { message: /It says: too many connections for role/ });
});

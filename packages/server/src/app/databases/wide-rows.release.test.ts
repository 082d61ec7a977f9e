// Earlier versions logged events without checking their rows' widths. PostgreSQL stands in for SQL Server, with its widths.
import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { accessSchema } from "../../../../notary/src/access/access-schema.ts";
import { localPrincipal } from "../../../../notary/src/access/roles.ts";
import { createDerivedStore } from "../../../../notary/src/log/state/derived-collection.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { findingsOf, startCopy } from "../../../test-kit/backup.ts";
import { addApiClient, receive, send } from "../../../test-kit/http/programs.ts";
import { startTestServer, type TestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { createNarrowDatabase } from "../../../test-kit/postgres/sql-server-widths.ts";
import { withoutWidths } from "../../../test-kit/widths.ts";
import { webhookRows } from "../../features/api-clients/api-client-collections.ts";
import { backUp } from "../backup/backup.ts";
import { restore } from "../backup/restore.ts";
import { repair } from "../repair/repair.ts";

const postgres = postgresForTests();
const skip = postgres.skip ?? false;
// Backdated, since an audit waits for actions from the last few seconds.
const options = { clock: () => Date.now() - 30_000, alertNetworks: ["127.0.0.1"] };
const wideHook = { program: "permits", id: "1", url: "", events: "e".repeat(600), since: 1 };
/** Leaves the last action as a failed write of its rows did. */
const unsettleSql = `UPDATE attestry.access_action SET entry_index = NULL
  WHERE sequence = (SELECT max(sequence) FROM attestry.access_action)`;

async function logWideHook({ access }: TestServer): Promise<void> {
  const change = await createDerivedStore(webhookRows, access.sources).preparePut(wideHook);
  await withoutWidths(accessSchema, () =>
    access.actions.perform(localPrincipal, { action: "webhook-set", facts: {}, ...change }),
  );
}

async function startNarrowNotary(t: TestContext) {
  const database = await createNarrowDatabase(await postgres.server());
  const server = await startTestServer(t, { ...options, database });
  const sql = async (text: string) => (await postgres.server()).sql(database, text);
  return { server, sql, where: { data: server.data, database } };
}

test("a long webhook address that 0.3.0 logged and could not store is stored by the upgrade", { skip }, async (t) => {
  const { server, sql, where } = await startNarrowNotary(t);
  const program = await addApiClient(server, "permits");
  const url = `${(await receive(t)).url}/`.padEnd(634, "a");
  assert.equal((await program.post("webhook", { url })).http, 200);
  await server.close();
  await sql(`${unsettleSql}; DELETE FROM attestry.access_webhook; DROP TABLE attestry.access_request_key;
    DROP TABLE attestry.access_pairing, attestry.access_witnessed_log, attestry.access_number_gap;
    DROP TABLE attestry.access_shared_value;
    DROP TABLE attestry.access_feed, attestry.access_feed_night, attestry.access_feed_alarm, attestry.access_feed_detail;
    ALTER TABLE attestry.access_webhook ALTER url TYPE varchar(512);
    UPDATE attestry.part SET version = 8 WHERE name = 'access'`);
  await (await startCopy(t, { ...options, ...where })).close();
  assert.deepEqual(await sql("SELECT url FROM attestry.access_webhook"), [[url]]);
  assert.deepEqual(await findingsOf(where), []);
});

test("a log with a row that cannot be stored starts, and the audit names the row and the cure", { skip }, async (t) => {
  const { server, sql, where } = await startNarrowNotary(t);
  const other = await addApiClient(server, "other");
  await other.post("webhook", { url: (await receive(t)).url });
  await logWideHook(server);
  await server.close();
  await sql(unsettleSql);
  const restarted = await startCopy(t, { ...options, ...where });
  assert.equal((await createDerivedStore(webhookRows, restarted.access.sources).list()).length, 2);
  await restarted.close();
  const [finding, ...rest] = await findingsOf(where);
  assert.match(finding ?? "", /webhook of "permits" is missing.*access_webhook.events holds 512.*has 600.*widen/);
  assert.deepEqual(rest, []);

  await sql("DELETE FROM attestry.access_webhook");
  const { ok, mended } = await repair(where);
  assert.deepEqual([ok, mended], [false, ['the webhook of "other"']]);
  await sql("ALTER TABLE attestry.access_webhook ALTER events TYPE text");
  assert.equal((await repair(where)).ok, true);
});

test("wider data stays whole on SQLite and PostgreSQL, and a move to narrow columns says why not", {
  skip,
}, async (t) => {
  const [server, pg, home] = [await startTestServer(t, options), await postgres.server(), temporaryFolder(t)];
  const token = { name: "a", roles: ["reader"], certificate: `CN=${"😀".repeat(300)}` };
  const { id } = await withoutWidths(accessSchema, () => send(server, "tokens", token, server.token));
  assert.equal((await send(server, `tokens/${id}/revoke`, {}, server.token)).http, 200);
  await logWideHook(server);
  await server.close();
  const location = join(home, "backup");
  await backUp({ data: server.data, location, isFinal: true });

  const narrow = { data: join(home, "narrow"), database: await createNarrowDatabase(pg) };
  const message = /access_webhook.events holds 512 characters, and the value has 600. Nothing was copied/;
  await assert.rejects(restore({ location, ...narrow }), { code: "USAGE", message });
  await pg.sql(narrow.database, "ALTER TABLE attestry.access_webhook ALTER events TYPE text");
  await restore({ location, ...narrow });

  const plain = { data: join(home, "plain"), database: await pg.createDatabase() };
  const embedded = { data: join(home, "embedded") };
  for (const where of [plain, embedded]) await restore({ location, ...where });
  await pg.sql(plain.database, "DELETE FROM attestry.access_webhook");
  assert.equal((await repair(plain)).ok, true);
  for (const where of [narrow, plain, embedded]) {
    const copy = await startCopy(t, { ...options, ...where });
    assert.deepEqual(await createDerivedStore(webhookRows, copy.access.sources).list(), [wideHook]);
    await copy.close();
    assert.deepEqual(await findingsOf(where), []);
  }
});

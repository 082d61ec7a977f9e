import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { postgresForTests } from "../../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../../platform/test-kit/postgres/until.ts";
import { temporaryFolder } from "../../../../test-kit/notary.ts";
import { handOutPaper, startOnFolder, startRestored } from "../../../../test-kit/reopening.ts";
import { backUp } from "../backup.ts";
import { openBackupStore } from "../repository/open-backup-store.ts";
import { listHeartbeats } from "../writer/heartbeats.ts";

const postgres = postgresForTests();
const skip = postgres.skip ?? false;

async function loseServer(t: TestContext) {
  const database = await (await postgres.server()).createDatabase();
  const location = temporaryFolder(t);
  const heartbeatTimes = { intervalMs: 200, silenceMs: 1 };
  const office = await startOnFolder(t, { database, registers: ["land"], backups: { location }, heartbeatTimes });
  await backUp({ data: office.data, database, location });
  await handOutPaper(office);
  const store = await openBackupStore(location, {});
  await waitUntil(async () => (await listHeartbeats(store, office.notary.origin)).length > 0);
  await office.close();
  return { database, location, treeSize: office.notary.status.head.size };
}

test("a copy with the server's current database keeps the log's name, and skips no numbers", { skip }, async (t) => {
  const { database, location, treeSize } = await loseServer(t);
  const copy = await startRestored(t, location, { database, registers: ["land"] });

  assert.ok(copy.notary.status.head.size >= treeSize);
  assert.equal((await copy.client.review()).decision, undefined);
  assert.deepEqual(await copy.client.lastNumbers(), []);
});

test("a database that the server has outlived may lack entries and numbers", { skip }, async (t) => {
  const { database, location } = await loseServer(t);
  const earlier = "jsonb_set(content::jsonb, '{time}', to_jsonb((content::jsonb->>'time')::bigint - 60000))::text";
  await (await postgres.server()).sql(database, `UPDATE attestry.peer SET content = ${earlier}`); // as in a dump
  const copy = await startRestored(t, location, { database, registers: ["land"] });

  assert.equal((await copy.client.review()).decision?.finding, "unknown");
  assert.equal((await copy.client.lastNumbers()).length, 1);
});

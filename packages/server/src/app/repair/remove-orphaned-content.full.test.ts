import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { newObjectId } from "../../../../vault/src/objects/object-store.ts";
import { findingsOf, startCopy, startFullNotary } from "../../../test-kit/backup.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";
import { backUp } from "../backup/backup.ts";
import { repair } from "./repair.ts";

const postgres = postgresForTests();

test("content that was moved to another id in the database is kept as evidence, and stops no sweep", {
  skip: postgres.skip ?? false,
}, async (t) => {
  const { createDatabase, sql } = await postgres.server();
  const database = await createDatabase();
  const { server, vault, store } = await startFullNotary(t, { database });
  const where = { data: server.data, database };
  const [record, backup] = [await store(), temporaryFolder(t)];
  await backUp({ ...where, location: backup });

  await sql(database, "INSERT INTO attestry.object VALUES ('0 planted', NULL)");
  assert.deepEqual(await vault.sweep(), { uploads: 0, orphans: 0 });
  assert.match((await findingsOf(where)).join("\n"), /"0 planted"/);
  await server.close();

  const movedTo = newObjectId();
  await sql(
    database,
    `SET session_replication_role = replica;
    UPDATE attestry.object SET id = '${movedTo}' WHERE sealed = 1;
    UPDATE attestry.segment SET id = '${movedTo}' WHERE id NOT IN (SELECT id FROM attestry.object)`,
  );
  const countObjects = async () => Number((await sql(database, "SELECT count(*) FROM attestry.object"))[0]?.[0]);
  assert.equal((await repair(where)).ok, false);
  assert.equal(await countObjects(), 3, "without a backup, the moved content is the only copy");

  const { ok, evidence = "" } = await repair({ ...where, from: { location: backup } });
  assert.equal(ok, true);
  const kept = readFileSync(evidence, "utf8");
  assert.match(kept, new RegExp(`{"table":"segment","row":{"id":"${movedTo}"`));
  assert.match(kept, /{"table":"object","row":{"id":"0 planted"/);
  assert.equal(await countObjects(), 2);
  assert.deepEqual(await (await startCopy(t, where)).read(record.id), new Uint8Array(record.content));
});

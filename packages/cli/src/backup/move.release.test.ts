import assert from "node:assert/strict";
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { parseReceipt } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import type { Notary } from "@attestry/server";
import { backUp, restore } from "@attestry/server/backup";
import { openStorage } from "../../../platform/src/db/storage.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { postgresForTests } from "../../../platform/test-kit/postgres/server.ts";
import { seaweedWanted, startSeaweed, weedPath } from "../../../platform/test-kit/s3/seaweedfs.ts";
import { maxRowsPerStatement } from "../../../server/src/app/backup/database/copy-statements.ts";
import { sharedFileSchemas as movedSchemas } from "../../../server/src/app/backup/database/table-mappings.ts";
import { findingsOf, startCopy, startFullNotary } from "../../../server/test-kit/backup.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { sqlServerForTests } from "../../../server/test-kit/sqlserver/server.ts";
import { openObjectStore } from "../../../vault/src/objects/open-object-store.ts";
import { run } from "../../test-kit/program.ts";

/** The rows of every table, and the names of indexes and triggers. */
function contentOf(folder: string): Record<string, string[]> {
  const content: Record<string, string[]> = {};
  for (const [file] of movedSchemas) {
    using db = new DatabaseSync(join(folder, file), { readOnly: true });
    for (const { name, type } of db.prepare("SELECT * FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*'").all()) {
      const rows = type === "table" ? db.prepare(`SELECT * FROM ${name}`).all() : [];
      content[`${file} ${name}`] = rows.map((row) => JSON.stringify(row)).sort();
    }
  }
  return content;
}

/** A receipt without its evidence, since the checkpoint's ML-DSA signature is different each time. */
async function receiptOf(notary: Notary): Promise<object> {
  return { ...parseReceipt(await notary.receipt(3)), evidence: undefined };
}

async function moveThereAndBack(t: TestContext, database: string): Promise<void> {
  const { server, deed } = await startFullNotary(t);
  await server.notary.register(await Promise.all(Array.from({ length: 400 }, () => server.issuer.statement())));
  const receipt = await receiptOf(server.notary);
  const home = temporaryFolder(t);
  const [location, there, back] = [join(home, "backup"), { data: join(home, "there"), database }, join(home, "back")];
  await server.close();
  await backUp({ data: server.data, location, isFinal: true });
  const named = ["--data", there.data, "--database", database];
  assert.equal((await run(["restore", "--from", location, ...named], { home })).code, 0);
  assert.ok(!existsSync(join(there.data, "log.db")));
  await assert.rejects(restore({ location, data: back, database, snapshot: 1 }), /has a log already/);

  assert.equal((await run(["backup", "--to", location, ...named], { home })).code, 0);
  await restore({ location, data: back });
  const before = contentOf(server.data);
  assert.ok((before["log.db look_up"]?.length ?? 0) > maxRowsPerStatement, "more than one page");
  assert.deepEqual(contentOf(back), before);

  const moved = await startCopy(t, there);
  assert.deepEqual(await receiptOf(moved.notary), receipt);
  assert.deepEqual(await moved.read(deed.id), deed.content);
  assert.match(await moved.title("T-1"), /Moreau/);
  const records = [{ number: "T-2", holders: [{ name: "B. Okafor", share: [1, 1] as const }] }];
  await createRegisterClient(moved).importRecords("land", { records });
  assert.deepEqual(await findingsOf(there), []);

  const again = { location: join(home, "second"), data: join(home, "again") };
  await backUp({ ...again, ...there });
  await restore(again);
  assert.deepEqual(await findingsOf(again), []);
}

const postgres = postgresForTests();
test("a notary moves to PostgreSQL and back, row for row", { skip: postgres.skip ?? false }, async (t) => {
  await moveThereAndBack(t, await (await postgres.server()).createDatabase());
});

const skipWithoutS3 = postgres.skip ?? (weedPath === undefined && seaweedWanted);
test("an embedded office moves to PostgreSQL and S3, with its stored files", { skip: skipWithoutS3 }, async (t) => {
  const home = temporaryFolder(t);
  const s3 = await startSeaweed(temporaryFolder(t));
  try {
    await s3.addBucket("records");
    const { AWS_ACCESS_KEY_ID: keyId, AWS_SECRET_ACCESS_KEY: secret, AWS_ENDPOINT_URL: endpoint } = s3.env;
    const credentials = `[default]\naws_access_key_id=${keyId}\naws_secret_access_key=${secret}\n`;
    writeFileSync(join(home, "s3.credentials"), credentials, { mode: 0o600 });
    const objectStore = join(home, "store.json");
    writeFileSync(
      objectStore,
      JSON.stringify({ kind: "s3", url: "s3://records/vault", endpoint, credentialsFile: "s3.credentials" }),
    );
    const { server, deed, store } = await startFullNotary(t);
    const location = join(home, "backup");
    const there = { data: join(home, "there"), database: await (await postgres.server()).createDatabase() };
    const restoreCommand = [
      "restore",
      "--from",
      location,
      "--data",
      there.data,
      "--database",
      there.database,
      "--object-store",
      objectStore,
    ];

    await backUp({ data: server.data, location });
    assert.equal((await run([...restoreCommand, "--prepare"], { home })).code, 0);
    const later = await store();
    await server.close();
    await backUp({ data: server.data, location, isFinal: true });
    const { code, stdout, stderr } = await run(restoreCommand, { home });
    assert.equal(code, 0, stdout + stderr);
    const moved = await startCopy(t, there);
    for (const { id, content } of [deed, later]) assert.deepEqual(await moved.read(id), content);
    assert.equal(moved.objectStoreName, "s3://records/vault");
    await moved.close();
    await using resources = new AsyncDisposableStack();
    const storage = resources.adopt(await openStorage(dataFolder(there.data), there.database), (open) => open.close());
    await assert.rejects(openObjectStore(storage, { readOnly: true }), /no tables of the part "objects"/);

    const other = { location, data: join(home, "other") };
    await assert.rejects(restore({ ...other, objectStore, snapshot: 1 }), /records that are not in this backup/);
    await backUp({ ...there, location });
    await assert.rejects(restore({ ...other, objectStore }), /store of the notary that was backed up/);
    const database = await (await postgres.server()).createDatabase();
    const intoDatabase = await run(["restore", "--from", location, "--data", other.data, "--database", database], {
      home,
    });
    assert.equal(intoDatabase.code, 0, intoDatabase.stdout + intoDatabase.stderr);
    assert.match(intoDatabase.stderr, /Warning: .*the copy keeps them in its database/);
  } finally {
    await s3.kill();
  }
});

const sqlServer = sqlServerForTests();
test("a notary moves to SQL Server and back, row for row", { skip: sqlServer.skip ?? false }, async (t) => {
  await moveThereAndBack(t, await sqlServer.emptyDatabase());
});

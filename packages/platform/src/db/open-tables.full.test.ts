import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { addMigration, first, second, testMigrations } from "../../test-kit/migrations.contract.ts";
import { postgresForTests } from "../../test-kit/postgres/server.ts";
import { dataFolder } from "../folder/data-folder.ts";
import { openTables } from "./open-tables.ts";
import { openStorage, type Storage } from "./storage.ts";

const postgres = postgresForTests();
const skip = postgres.skip ?? false;

async function connect(t: TestContext, url?: string): Promise<Storage> {
  const address = url ?? (await (await postgres.server()).createDatabase());
  const storage = await openStorage(dataFolder(temporaryFolder(t)), address);
  t.after(() => storage.close());
  return storage;
}

testMigrations("PostgreSQL", connect, postgres.skip);

test("when several notaries start at once, only one runs each migration", { skip }, async (t) => {
  const url = await (await postgres.server()).createDatabase();
  const notaries = await Promise.all([1, 2, 3, 4].map(() => connect(t, url)));
  let runs = 0;
  const counted = addMigration(second, async () => {
    runs += 1;
  });
  for (const schema of [first, counted])
    await Promise.all(notaries.map(async (storage) => (await openTables(storage, schema)).close()));
  assert.equal(runs, 1);
});

test("a user who may not migrate is told what to do, and can still read up-to-date tables", { skip }, async (t) => {
  const server = await postgres.server();
  const url = new URL(await server.createDatabase());
  const owner = await connect(t, url.href);
  await (await openTables(owner, first)).close();
  await server.sql(url.href, `CREATE ROLE clerk LOGIN PASSWORD '${server.password}'`);
  await server.sql(url.href, "GRANT USAGE ON SCHEMA attestry TO clerk");
  await server.sql(url.href, "GRANT SELECT, INSERT ON ALL TABLES IN SCHEMA attestry TO clerk");
  url.username = "clerk";
  const clerk = await connect(t, url.href);
  await (await openTables(clerk, first)).close();
  for (const readOnly of [false, true])
    await assert.rejects(openTables(clerk, second, { readOnly }), {
      code: "USAGE",
      message: /as the database's owner/,
    });
  const newPart = {
    ...first,
    name: "new",
    migrations: [{ up: (migrator) => migrator.run("CREATE TABLE attestry.new ()") }],
  } satisfies typeof first;
  await assert.rejects(openTables(clerk, newPart), { code: "USAGE", message: /as the database's owner/ });
  const optional = {
    ...first,
    migrations: [...first.migrations, { up: async () => {}, isOptionalForReaders: true } as const],
  };
  await (await openTables(clerk, optional, { readOnly: true })).close();
  await (await openTables(owner, second)).close();
  await (await openTables(clerk, second)).close();
});

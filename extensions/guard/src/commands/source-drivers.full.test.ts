/** The contract of sources, for those whose libraries the command brings. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../../../packages/files/test-kit/folder.ts";
import { postgresForTests } from "../../../../packages/platform/test-kit/postgres/server.ts";
import { snapshotContract } from "../../test-kit/snapshot-contract.ts";
import { openSnapshot } from "../scanner/sources/open-snapshot.ts";
import { drivers } from "./source-drivers.ts";

const postgres = postgresForTests();

snapshotContract("PostgreSQL", { skip: postgres.skip, hasKeys: true, hasIds: true }, async () => {
  const server = await postgres.server();
  const source = await server.createDatabase();
  const sql = (text: string): Promise<unknown> => server.sql(source, text);
  const { username } = new URL(source);
  await sql(`ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO ${username}`);
  return {
    sql,
    open: (choose) => openSnapshot({ source, tables: [] }, choose, drivers, ""),
    grantOnly: (table, columns) =>
      sql(`REVOKE SELECT ON ${table} FROM ${username}; GRANT SELECT (${columns.join()}) ON ${table} TO ${username}`),
  };
});

snapshotContract("CSV", { hasKeys: false, hasIds: false }, async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, "deeds.csv"), `book,page,owner,price\n1,1,Núñez ✓,5\n1,2,"a'b""c",5\n2,1,,7\n`);
  writeFileSync(join(folder, "notes.csv"), "line\na\na\n");
  return { open: (choose) => openSnapshot({ source: `csv:${folder}`, tables: [] }, choose, drivers, folder) };
});

test("a workbook lists its sheets, and a single CSV file its one table", async (t) => {
  const file = join(temporaryFolder(t), "taxes.csv");
  writeFileSync(file, "account\n1\n");
  const workbook = join(import.meta.dirname, "../../../../packages/intake/samples/owners.xlsx");
  for (const [source, names] of Object.entries({ [`xlsx:${workbook}`]: "About,Owners", [`csv:${file}`]: "taxes" })) {
    const { tables } = await openSnapshot({ source, tables: [] }, (all) => all, drivers, "");
    assert.equal(tables.map(({ name, fault }) => fault ?? name).join(), names);
  }
});

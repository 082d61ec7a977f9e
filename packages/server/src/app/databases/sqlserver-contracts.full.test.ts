/**
 * Runs the store contracts against a real SQL Server, if one is configured: `ATTESTRY_TEST_SQLSERVER=… npm test --
 * packages/server/src/app/databases/sqlserver-contracts.full.test.ts`. All in one file, since its tests share one
 * database and must run one at a time.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openIssuerStore } from "../../../../notary/src/log/issuers/sql-issuer-store.ts";
import { testIssuerStore } from "../../../../notary/test-kit/issuers/issuer-store.contract.ts";
import { testLogStore } from "../../../../notary/test-kit/log/log-store.contract.ts";
import { origin } from "../../../../notary/test-kit/log/sample-log.ts";
import { openIn, openLogAt } from "../../../../notary/test-kit/storage.ts";
import {
  describeForeignCode,
  findForeignCode,
  removeForeignCode,
} from "../../../../platform/src/db/planted-objects.ts";
import { createSharedTables } from "../../../../platform/src/db/shared/shared-tables.ts";
import { openDatabase } from "../../../../platform/src/db/sqlserver/sqlserver-database.ts";
import { openRegisterStore } from "../../../../registers/src/store/register-store.ts";
import { testSharedRegisters } from "../../../../registers/test-kit/notaries.contract.ts";
import { testRegisterStore } from "../../../../registers/test-kit/store.contract.ts";
import { catalogueSchema } from "../../../../vault/src/catalogue/catalogue-schema.ts";
import { openCatalogue } from "../../../../vault/src/catalogue/sql-catalogue.ts";
import { openObjectStore } from "../../../../vault/src/objects/open-object-store.ts";
import { testCatalogue } from "../../../../vault/test-kit/catalogue.contract.ts";
import { testObjectStore } from "../../../../vault/test-kit/object-store.contract.ts";
import { createProxy } from "../../../../vault/test-kit/proxy.ts";
import { testTampering } from "../../../../vault/test-kit/tampering.contract.ts";
import { testNotaries } from "../../../test-kit/notary.contract.ts";
import { sqlServerForTests } from "../../../test-kit/sqlserver/server.ts";

const { skip, port, emptyDatabase, sql } = sqlServerForTests();
const name = "SQL Server";

testLogStore(
  name,
  async () => {
    const url = await emptyDatabase();
    return { open: () => openLogAt(url, { origin }) };
  },
  skip,
);

testIssuerStore(
  name,
  async () => {
    const url = await emptyDatabase();
    return { open: () => openIn(url, openIssuerStore) };
  },
  skip,
);

testRegisterStore(
  name,
  async () => {
    const url = await emptyDatabase();
    return { open: () => openIn(url, openRegisterStore) };
  },
  skip,
);

testObjectStore(
  name,
  async (t) => {
    const url = new URL(await emptyDatabase());
    const open = () => openIn(url.href, openObjectStore);
    if (port === undefined) return { open };
    const proxy = await createProxy(port);
    t.after(() => proxy.close());
    url.port = String(proxy.port);
    return { open, proxy };
  },
  { hasProxy: port !== undefined, skip },
);

testNotaries(name, emptyDatabase, skip);
testSharedRegisters(name, emptyDatabase, skip);

test("SQL Server: triggers and their like are named and removed", { skip: skip ?? false }, async (t) => {
  const url = await emptyDatabase();
  await (await openIn(url, openCatalogue)).close();
  const database = await openDatabase(url);
  t.after(() => database.close());
  assert.deepEqual(await findForeignCode(database), []);
  await sql(
    "CREATE TRIGGER attestry.[ke]]ep] ON attestry.vault_label INSTEAD OF DELETE AS RETURN",
    "CREATE VIEW attestry.peek AS SELECT id FROM attestry.vault_object",
    "CREATE SYNONYM attestry.alias FOR attestry.vault_object",
  );
  const found = await findForeignCode(database);
  const named = ['the trigger "ke]ep" on the table vault_label', 'the view "peek"', 'the synonym "alias"'];
  assert.deepEqual(found.map(describeForeignCode), named);
  for (const planted of found) await removeForeignCode(database, planted);
  assert.deepEqual(await findForeignCode(database), []);
});

if (skip !== undefined) test("SQL Server: the catalogue, and the audit over it", { skip }, () => {});
else {
  testCatalogue(name, async () => {
    const url = await emptyDatabase();
    return { isShared: true, open: () => openIn(url, openCatalogue) };
  });

  testTampering(name, async () => {
    const url = await emptyDatabase();
    return {
      openCatalogue: () => openIn(url, openCatalogue),
      openObjects: () => openIn(url, openObjectStore),
      openTables: async () => createSharedTables(await openDatabase(url), catalogueSchema).db,
      dropSegment: (id, index) => sql(`DELETE FROM attestry.segment WHERE id = N'${id}' AND idx = ${index}`),
    };
  });
}

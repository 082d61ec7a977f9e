/**
 * What every driver must do, done against a real server when there is one: `ATTESTRY_TEST_SQLSERVER=… npm test --
 * packages/server/src/app/storage/sqlserver/contracts.full.test.ts`. All in one file, since its tests have one database and take turns.
 */
import { test } from "node:test";
import { testIssuerStore } from "../../../../test-kit/issuers/issuer-store.contract.ts";
import { testLogStore } from "../../../../test-kit/log/log-store.contract.ts";
import { origin } from "../../../../test-kit/log/sample-log.ts";
import { testNotaries } from "../../../../test-kit/notary.contract.ts";
import { testSharedRegisters } from "../../../../test-kit/registers/notaries.contract.ts";
import { testRegisterStore } from "../../../../test-kit/registers/store.contract.ts";
import { opening, sqlServerForTests } from "../../../../test-kit/sqlserver/server.ts";
import { testCatalogue } from "../../../../test-kit/vault/catalogue.contract.ts";
import { createLine } from "../../../../test-kit/vault/line.ts";
import { testObjectStore } from "../../../../test-kit/vault/object-store.contract.ts";
import { testTampering } from "../../../../test-kit/vault/tampering.contract.ts";
import { openDatabase } from "../../../db/sqlserver/database.ts";
import { tablesOf } from "../../../vault/catalogue/sqlserver-catalogue.ts";

const { skip, port, emptyDatabase, sql } = sqlServerForTests();
const name = "SQL Server";

testLogStore(
  name,
  async () => {
    const url = await emptyDatabase();
    return { open: () => opening(url, (storage) => storage.openLog({ origin })) };
  },
  skip,
);

testIssuerStore(
  name,
  async () => {
    const url = await emptyDatabase();
    return { open: () => opening(url, (storage) => storage.openIssuers()) };
  },
  skip,
);

testRegisterStore(
  name,
  async () => {
    const url = await emptyDatabase();
    return { open: () => opening(url, (storage) => storage.openRegisters()) };
  },
  skip,
);

testObjectStore(
  name,
  async (t) => {
    const url = new URL(await emptyDatabase());
    const open = () => opening(url.href, (storage) => storage.openObjects());
    if (port === undefined) return { open };
    const line = await createLine(port);
    t.after(() => line.close());
    url.port = String(line.port);
    return { open, line };
  },
  { hasLine: port !== undefined, skip },
);

testNotaries(name, emptyDatabase, skip);
testSharedRegisters(name, emptyDatabase, skip);

if (skip !== undefined) test("SQL Server: the catalogue, and the audit over it", { skip }, () => {});
else {
  testCatalogue(name, async () => {
    const url = await emptyDatabase();
    return { isShared: true, open: () => opening(url, (storage) => storage.openCatalogue()) };
  });

  testTampering(name, async () => {
    const url = await emptyDatabase();
    return {
      openCatalogue: () => opening(url, (storage) => storage.openCatalogue()),
      openObjects: () => opening(url, (storage) => storage.openObjects()),
      openTables: async () => tablesOf(await openDatabase(url)),
      dropSegment: (id, index) => sql(`DELETE FROM attestry.segment WHERE id = N'${id}' AND idx = ${index}`),
    };
  });
}

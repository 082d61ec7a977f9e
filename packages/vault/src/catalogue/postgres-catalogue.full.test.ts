import { test } from "node:test";
import { postgresForTests } from "../../../../test-kit/postgres/server.ts";
import { openIn } from "../../../../test-kit/storage.ts";
import { testCatalogue } from "../../../../test-kit/vault/catalogue.contract.ts";
import { openCatalogue } from "./sql-catalogue.ts";

const postgres = postgresForTests();

if (postgres.skip !== undefined) test("PostgreSQL: the catalogue", { skip: postgres.skip });
else
  testCatalogue("PostgreSQL", async () => {
    const url = await (await postgres.server()).createDatabase();
    return { isShared: true, open: () => openIn(url, openCatalogue) };
  });

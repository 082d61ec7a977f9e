import { test } from "node:test";
import { postgresForTests } from "../../../test-kit/postgres/server.ts";
import { testCatalogue } from "../../../test-kit/vault/catalogue.contract.ts";
import { openDatabase } from "../../db/postgres/database.ts";
import { openPostgresCatalogue } from "./postgres-catalogue.ts";

const postgres = postgresForTests();

if (postgres.skip !== undefined) test("PostgreSQL: the catalogue", { skip: postgres.skip });
else
  testCatalogue("PostgreSQL", async () => {
    const url = await (await postgres.server()).createDatabase();
    return {
      isShared: true,
      async open() {
        const database = await openDatabase(url);
        try {
          return await openPostgresCatalogue(database);
        } finally {
          await database.close();
        }
      },
    };
  });

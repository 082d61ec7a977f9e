import { test } from "node:test";
import { openIn } from "../../../notary/test-kit/storage.ts";
import { postgresForTests } from "../../../platform/test-kit/postgres/server.ts";
import { testCatalogue } from "../../test-kit/catalogue.contract.ts";
import { openCatalogue } from "./sql-catalogue.ts";

const postgres = postgresForTests();

if (postgres.skip !== undefined) test("PostgreSQL: the catalogue", { skip: postgres.skip });
else
  testCatalogue("PostgreSQL", async () => {
    const url = await (await postgres.server()).createDatabase();
    return { isShared: true, open: () => openIn(url, openCatalogue) };
  });

import { testNotaries } from "../../../test-kit/notary.contract.ts";
import { postgresForTests } from "../../../test-kit/postgres/server.ts";

const postgres = postgresForTests();

testNotaries("PostgreSQL", async () => (await postgres.server()).createDatabase(), postgres.skip);

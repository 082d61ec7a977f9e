import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { testNotaries } from "../../../test-kit/notary.contract.ts";

const postgres = postgresForTests();

testNotaries("PostgreSQL", async () => (await postgres.server()).createDatabase(), postgres.skip);

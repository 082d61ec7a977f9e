// Needs a process of its own: it replaces the clock.
// Three notaries on one database do mixed work while writes fail, notaries crash and an insider edits rows. Nothing that
// was acknowledged may be lost, no answer may be false, and the audit must agree. ATTESTRY_TEST_SEED replays one run.
import { test } from "node:test";
import { runs } from "../../../../core/test-kit/runs.ts";
import { postgresForTests } from "../../../test-kit/postgres/server.ts";
import { simulate } from "../../../test-kit/simulation/simulate.ts";

const postgres = postgresForTests();
const given = process.env["ATTESTRY_TEST_SEED"];
const seeds = given ? given.split(",") : Array.from({ length: runs(1) }, (_, at) => String(at + 1));

for (const seed of seeds)
  test(`three notaries lose nothing and answer truly, with seed ${seed}`, {
    skip: postgres.skip ?? false,
  }, async (t) => {
    const trace: string[] = [];
    try {
      await simulate(t, seed, await (await postgres.server()).createDatabase(), trace);
    } catch (error) {
      console.log(`${trace.join("\n")}\nTo replay this, set ATTESTRY_TEST_SEED=${seed}`);
      throw error;
    }
  });

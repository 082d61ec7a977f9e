// Needs a process of its own: it replaces the clock.
// Two seeded simulations. ATTESTRY_TEST_SEED replays one run, or several with commas between them.
// 1. Three notaries on one database do mixed work while writes fail, notaries crash and an insider edits rows. Nothing
//    that was acknowledged may be lost, no answer may be false, and the audit must agree.
// 2. An agency gives out and withdraws roles, tokens, links and names, and restores old backups. After a withdrawal was
//    acknowledged, no answer on any route may show or do what was withdrawn, and everything else must work.
//    Each kind of credential or secret that is lost is tried on every route once. ATTESTRY_TEST_ALL_ROUTES=1 does so
//    after each withdrawal and on each copy, which takes several times as long.
import { test } from "node:test";
import { runs, skipUnlessRelease } from "../../../../core/test-kit/runs.ts";
import { noScanner } from "../../../../notary/test-kit/scan.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { simulate } from "../../../test-kit/simulation/simulate.ts";
import { simulateWithdrawals } from "../../../test-kit/simulation/withdrawals/simulate-withdrawals.ts";

const postgres = postgresForTests();
const createDatabase = async (): Promise<string> => (await postgres.server()).createDatabase();
const given = process.env["ATTESTRY_TEST_SEED"];
const seeds = given ? given.split(",") : Array.from({ length: runs(1) }, (_, at) => String(at + 1));

/** Prints the steps of a run that fails. */
async function withTrace(seed: string, run: (trace: string[]) => Promise<void>): Promise<void> {
  const trace: string[] = [];
  try {
    await run(trace);
  } catch (error) {
    const lines = trace.map((line, at) => `${at + 1} ${line}`);
    console.log(`${lines.join("\n")}\nTo replay this, set ATTESTRY_TEST_SEED=${seed}`);
    throw error;
  }
}

for (const seed of seeds) {
  test(`three notaries lose nothing and answer truly, with seed ${seed}`, { skip: postgres.skip ?? false }, (t) =>
    withTrace(seed, async (trace) => simulate(t, seed, await createDatabase(), trace)),
  );

  test(`what was withdrawn stays withdrawn on SQLite, with seed ${seed}`, { skip: noScanner }, (t) =>
    withTrace(seed, (trace) => simulateWithdrawals(t, seed, undefined, trace)),
  );

  test(
    `what was withdrawn stays withdrawn on PostgreSQL, with seed ${seed}`,
    { skip: skipUnlessRelease() || (postgres.skip ?? noScanner) },
    (t) => withTrace(seed, (trace) => simulateWithdrawals(t, `${seed} shared`, createDatabase, trace)),
  );
}

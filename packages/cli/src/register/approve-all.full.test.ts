import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { type Json, run, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";

/** The second spouse of M2 was 17. */
const marriagesOn = (day: string): string => `number,first-spouse,second-spouse,second-spouse-born,date-of-marriage
M1,Al Ash,Bo Ash,1941-01-01,${day}
M2,Cy Elm,Di Elm,1948-01-01,${day}
M3,Ed Oak,Flo Oak,1941-01-01,${day}
`;

test("a record whose dates need an answer does not hold up the rest of its set", async (t) => {
  const home = temporaryHome(t);
  const notary = await startNotary(t, home, ["--no-ledger", "--registers", "marriages"]);
  const lineOf = (command: string, words: readonly string[]): string[] => [
    ...["register", command, "marriages", ...words],
    ...["--server", notary.url, "--data", notary.data],
  ];
  const register = (command: string, ...words: string[]) => run(lineOf(command, words), { home });

  for (const name of ["clerk", "officer"])
    await run(["key", "new", "--out", `${name}.pem`, "--no-passphrase"], { home });
  await register("appoint", "clerk=clerk.pem", "officer=officer.pem");
  writeFileSync(join(home, "wrong.csv"), marriagesOn("1965-01-02"));
  writeFileSync(join(home, "right.csv"), marriagesOn("1965-02-01"));
  await register("import", "wrong.csv");
  await register("import", "right.csv", "--correct", "Day and month were swapped.");

  const first = await register("approve", "4", "--yes", "--all", "--key", "officer.pem");
  assert.equal(first.code, 1);
  assert.match(first.stdout, /Application 6 on M3: waiting.*\n.*under 18.*approve marriages 5 --answer TEXT/);

  const { values } = await runJson(lineOf("approve", ["4", "--yes", "--all", "--key", "clerk.pem"]), { home });
  const [{ applications, unsigned }]: Json = values;
  assert.deepEqual(
    [applications.map(({ record, state }: Json) => `${record} ${state}`), unsigned.map(({ code }: Json) => code)],
    [["M1 registered", "M3 registered"], ["POLICY_QUESTION"]],
  );

  const answer = ["--answer", "The parents consented.", "--key", "officer.pem"];
  assert.equal((await register("approve", "5", "--yes", ...answer)).code, 0);
});

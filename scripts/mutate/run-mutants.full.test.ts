import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../packages/files/test-kit/folder.ts";
import { describeMutant, findMutants } from "./mutants.ts";
import { runMutants } from "./run-mutants.ts";

const source = `export function withdraw(amount: number, isFrozen: boolean, log: string[]): void {
  if (amount > 10 || isFrozen) throw new Error("Refused.");
  log.push("withdrawn");
}`;

/** Gives each mutant's status, followed by the case that killed it. */
async function mutate(t: TestContext, cases: readonly string[]): Promise<Record<string, string>> {
  const folder = temporaryFolder(t);
  const file = join(folder, "bank.ts");
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  writeFileSync(file, source);
  const tests = cases.map((body, index) => {
    const imports =
      'import assert from "node:assert"; import { test } from "node:test"; import { withdraw } from "./bank.ts";';
    writeFileSync(join(folder, `${index}.test.ts`), `${imports} test("case ${index}", async () => { ${body} });`);
    return join(folder, `${index}.test.ts`);
  });
  const outcomes: Record<string, string> = {};
  const { PATH, NODE_COMPILE_CACHE } = process.env;
  await runMutants(findMutants(file, source), tests, {
    folder,
    env: { PATH, NODE_COMPILE_CACHE },
    jobs: 2,
    isDryRun: false,
    graceMs: 120_000,
    onOutcome({ mutant, status, test = "" }) {
      outcomes[describeMutant(mutant).replace(/^.*? {2}/, "")] = `${status}${test.replace(/^.*\.ts:/, ":")}`;
    },
  });
  assert.equal(readFileSync(file, "utf8"), source);
  return outcomes;
}

test("a mutant is killed by the test that notices it, also in another process; the others are reported", async (t) => {
  const inChild = `const { spawnSync } = await import("node:child_process");
    const program = 'import("./bank.ts").then(({ withdraw }) => withdraw(11, false, []))';
    const { stderr } = spawnSync(process.execPath, ["-e", program], { cwd: import.meta.dirname, encoding: "utf8" });
    assert.match(stderr, /Error: Refused/);`;
  assert.deepEqual(await mutate(t, ["withdraw(10, false, []);", inChild]), {
    "false for amount > 10": "killed: case 1",
    ">= for > in amount > 10": "killed: case 0",
    "false for isFrozen": "unreached",
    'without log.push("withdrawn");': "survived",
  });
});

test("a test that fails without a mutant stops the run, since it would seem to kill all", async (t) => {
  await assert.rejects(mutate(t, ["withdraw(11, false, []);"]), /0\.test\.ts fails without a mutant/);
});

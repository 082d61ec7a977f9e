import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { pathToFileURL } from "node:url";
import { temporaryFolder } from "../../packages/files/test-kit/folder.ts";
import { type FileResult, type RunFilesOptions, runFiles } from "./run-files.ts";

/** Runs a file for each source, and gives each one's result with its output. */
async function runSources(t: TestContext, sources: string[], options: Partial<RunFilesOptions> = {}) {
  const folder = temporaryFolder(t);
  const paths = sources.map((source, at) => {
    writeFileSync(join(folder, `${at}.mjs`), `import { after, suite, test } from "node:test"; ${source}`);
    return join(folder, `${at}.mjs`);
  });
  const results: (FileResult & { output: string })[] = [];
  const { PATH, NODE_COMPILE_CACHE } = process.env;
  const env = { ATTESTRY_TEST_RUNS: "0.05", PATH, NODE_COMPILE_CACHE };
  await runFiles(paths, { env, onResult: (result, output) => results.push({ ...result, output }), ...options });
  return results;
}

const runs = pathToFileURL(join(import.meta.dirname, "../../packages/core/test-kit/runs.ts"));

/** The source of two cases: the first triggers the fault and would then wait for ever; the second passes. */
const afterFault = (fault: string): string =>
  `test("a", async () => { await 0; setImmediate(() => { ${fault} }); await new Promise(() => {}) }); test("b", () => {})`;

const shortened = `import { runs } from "${runs}"; test("a", () => void runs(1000))`;

/** A file's source, and its counts: passed, failed, skipped, and whether its random tests were shortened. */
const files: Record<string, readonly [string, number, number, number, boolean]> = {
  "a case passes": ['test("a", () => {})', 1, 0, 0, false],
  "a case fails": ['test("a", () => {}); test("b", () => { throw new Error() })', 1, 1, 0, false],
  "a callback of a waiting case throws": [afterFault("throw new Error()"), 1, 1, 0, false],
  "a waiting case leaves a rejection unhandled": [afterFault("Promise.reject(new Error())"), 1, 1, 0, false],
  "a case is skipped": ['test("a", (t) => t.skip("why"))', 0, 0, 1, false],
  "a suite is skipped": ['suite("a", { skip: "why" }, () => test("b", () => {}))', 0, 0, 1, false],
  "the file cannot be loaded": ["throw new Error()", 0, 1, 0, false],
  "the process ends without a report": ['test("a", () => process.reallyExit(0))', 0, 1, 0, false],
  "the file throws after its first case": ['test("a", () => {}); throw new Error()', 0, 1, 0, false],
  "the file has no case": ["", 0, 1, 0, false],
  "the file's last hook throws": ['test("a", () => {}); after(() => { throw new Error() })', 1, 1, 0, false],
  "an error comes after the last case": [
    'test("a", () => void setTimeout(() => { throw new Error() }, 20))',
    1,
    1,
    0,
    false,
  ],
  "random tests are shortened": [shortened, 1, 0, 0, true],
  "they are shortened in the next file too": [shortened, 1, 0, 0, true],
};

test("the runner counts each file correctly, also after another file in the same process", async (t) => {
  const results = await runSources(
    t,
    Object.values(files).flatMap(([source]) => ['test("a", () => {})', source]),
  );
  for (const [at, [name, [, ...expected]]] of Object.entries(files).entries()) {
    const counts = results
      .slice(2 * at, 2 * at + 2)
      .map((one) => [one.passed, one.failed, one.skipped, one.isShortened]);
    assert.deepEqual(counts, [[1, 0, 0, false], expected], name);
  }
  assert.ok(results.some(({ processorSeconds }) => processorSeconds > 0));
});

test("a case that is left to the tier for releases is told from other skipped cases", async (t) => {
  const cases = 'test("a", { skip: skipUnlessRelease() }); test("b", { skip: "why" })';
  const [result] = await runSources(t, [`import { skipUnlessRelease } from "${runs}"; ${cases}`]);
  assert.deepEqual([result?.skipped, result?.leftToRelease], [2, 1]);
});

test("files share a process, until one of them changes the process's state", async (t) => {
  const printing = (change: string) => `test("a", () => { console.log("process", process.pid); ${change} })`;
  const results = await runSources(t, ["", 'process.env.A = "1"', "globalThis.fetch = () => {}", ""].map(printing));
  const processes = results.map(({ output }) => /process (\d+)/.exec(output)?.[1]);
  assert.deepEqual(
    processes.map((one) => processes.indexOf(one)),
    [0, 0, 2, 3],
  );
  assert.deepEqual(
    results.map(({ failed }) => failed),
    [0, 0, 0, 0],
  );
});

test("a file that never ends is stopped, and fails", async (t) => {
  const [result] = await runSources(t, ["setInterval(() => {}, 1000)"], { timeoutMs: 100 });
  assert.equal(result?.failed, 1);
  assert.match(result.output, /did not end/);
});

test("a file that hangs after a failed case is stopped, and shows the cause", async (t) => {
  const source = 'test("a", () => { setInterval(() => {}, 1000); throw new Error("the cause") })';
  const [result] = await runSources(t, [source], { silenceAfterFailureMs: 1000 });
  assert.equal(result?.failed, 1);
  assert.match(result.output, /Error: the cause.*hung after a failed case/s);
});

import assert from "node:assert/strict";
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { runFile } from "./run-file.ts";

const runs = pathToFileURL(join(import.meta.dirname, "../../packages/core/test-kit/runs.ts"));

/** The source of two cases: the first triggers the fault and would then wait for ever; the second passes. */
const afterFault = (fault: string): string =>
  `test("a", async () => { await 0; setImmediate(() => { ${fault} }); await new Promise(() => {}) }); test("b", () => {})`;

/** A file's source, and its counts: passed, failed, skipped, and whether it ran in less than full depth. */
const files: Record<string, readonly [string, number, number, number, boolean]> = {
  "a case passes": ['test("a", () => {})', 1, 0, 0, false],
  "a case fails": ['test("a", () => {}); test("b", () => { throw new Error() })', 1, 1, 0, false],
  "a callback of a waiting case throws": [afterFault("throw new Error()"), 1, 1, 0, false],
  "a waiting case leaves a rejection unhandled": [afterFault("Promise.reject(new Error())"), 1, 1, 0, false],
  "a case is skipped": ['test("a", (t) => t.skip("why"))', 0, 0, 1, false],
  "a suite is skipped": ['suite("a", { skip: "why" }, () => test("b", () => {}))', 0, 0, 1, false],
  "the file cannot be loaded": ["throw new Error()", 0, 1, 0, false],
  "the process ends without a report": ['test("a", () => process.reallyExit(0))', 0, 1, 0, false],
  "random tests are shortened": [`import { runs } from "${runs}"; test("a", () => void runs(1000))`, 1, 0, 0, true],
};

for (const [name, [source, ...expected]] of Object.entries(files)) {
  test(`the runner counts correctly when ${name}`, async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), "attestry-runner-"));
    const file = join(folder.path, "sample.mjs");
    writeFileSync(file, `import { suite, test } from "node:test"; ${source}`);
    const { result } = await runFile(file, { env: { ATTESTRY_TEST_RUNS: "0.05", PATH: process.env["PATH"] } });
    assert.deepEqual([result.passed, result.failed, result.skipped, result.isShortened], expected);
    assert.ok(result.processorSeconds > 0);
  });
}

test("a file that never ends is stopped, and fails", async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "attestry-runner-"));
  const file = join(folder.path, "endless.mjs");
  writeFileSync(file, "setInterval(() => {}, 1000)");
  const { result, output } = await runFile(file, { env: { PATH: process.env["PATH"] }, timeout: 100 });
  assert.equal(result.failed, 1);
  assert.match(output, /did not end/);
});

test("a file that hangs after a failed case is stopped, and shows the cause", async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "attestry-runner-"));
  const file = join(folder.path, "open.mjs");
  const body = 'setInterval(() => {}, 1000); throw new Error("the cause")';
  writeFileSync(file, `import { test } from "node:test"; test("a", () => { ${body} })`);
  const { result, output } = await runFile(file, { env: { PATH: process.env["PATH"] }, silenceAfterFailure: 1000 });
  assert.equal(result.failed, 1);
  assert.match(output, /Error: the cause.*hung after a failed case/s);
});

/** Folders that are more than their files: BagIt bags, and cases with a manifest. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, globSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { runJson, startSuite } from "../../test-kit/program.ts";

const { home, notaryArgs } = await startSuite(["--no-ledger"]);
const at = (name: string): string => join(home, name);
const attestry = (...args: string[]) => runJson([...args, ...notaryArgs], { home });

function write(...names: string[]): void {
  for (const name of names) {
    mkdirSync(dirname(at(name)), { recursive: true });
    writeFileSync(at(name), `the content of ${name}`);
  }
}

/** The exit code, and each verdict other than `verified`. */
async function faults(...args: string[]): Promise<unknown[]> {
  const { code, values } = await attestry("verify", ...args);
  return [code, ...values.flatMap(({ file, verdict }) => (verdict === "verified" ? [] : `${file} ${verdict}`))];
}

const bagit = join(import.meta.dirname, "../../../../.nodes/bagit/bin/bagit.py");
const runBagit = (...args: string[]): unknown => execFileSync(bagit, args, { cwd: home, stdio: "pipe" });

test("a bag stays valid for bagit-python, also with proofs and another bag in its payload", {
  skip: !existsSync(bagit) && "needs bagit-python: .ci/tools programs",
}, async () => {
  write("loc/early.txt", "loc/Peña/late.txt", "loc/inner/a.txt");
  await attestry("notarize", "loc/early.txt");
  runBagit("loc/inner");
  runBagit("loc");
  for (const args of [["loc/data/inner"], ["loc"], ["loc/data/early.txt", "--force"]]) {
    assert.equal((await attestry("notarize", ...args)).code, 0);
    runBagit("--validate", "loc");
  }
  runBagit("--validate", "loc/data/inner");
  assert.deepEqual(await faults("loc"), [0]);
});

test("a bag's proofs are outside its payload, and the commands find them there", async () => {
  write("bag/bagit.txt", "bag/data/a.txt", "bag/data/b/c.txt", "bag/data/d.txt");
  await attestry("notarize", "bag");
  assert.deepEqual(
    globSync("**/*.proof", { cwd: at("bag") }).sort(),
    ["bagit.txt", "data/a.txt", "data/b/c.txt", "data/d.txt"].map((name) => `attestry-proofs/${name}.proof`),
  );
  const { values } = await attestry("verify", "bag/data/a.txt");
  assert.deepEqual([values[0].verdict, values[0].proof], ["verified", "bag/attestry-proofs/data/a.txt.proof"]);
  await attestry("revoke", "bag/data/a.txt", "--reason", "issued in error");
  rmSync(at("bag/data/b"), { recursive: true });
  writeFileSync(at("bag/data/d.txt"), "changed");
  for (const folder of ["bag", "bag/data"])
    assert.deepEqual(await faults(folder), [
      1,
      "bag/data/a.txt revoked",
      "bag/data/d.txt altered",
      "bag/data/b/c.txt not_found",
    ]);
});

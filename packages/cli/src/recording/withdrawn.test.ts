import assert from "node:assert/strict";
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { run, runJson, startSuite } from "../../test-kit/program.ts";

const { home, notaryArgs } = await startSuite(["--no-ledger"]);
const attestry = (...args: string[]) => run([...args, ...notaryArgs], { home });
const record = (file: string) => attestry("record", file, "--name", "unit-12", "--out", "proofs");

test("recording a revoked file does not put it back in force, and does not hold up the next recording", async () => {
  for (const name of ["permit.txt", "next.txt"]) writeFileSync(join(home, name), name);
  await attestry("notarize", "permit.txt");
  await attestry("revoke", "permit.txt", "--reason", "fraud");

  const refused = await record("permit.txt");
  assert.match(refused.stdout, /✗ .*permit\.txt: This content was revoked by entry \d+ \(fraud\).*--revive/);
  assert.equal(refused.code, 1);
  assert.ok(existsSync(join(home, "proofs/permit.txt.proof")), "the signed segments are kept");

  writeFileSync(join(home, "copy.txt"), "permit.txt");
  assert.equal((await runJson(["verify", "copy.txt", ...notaryArgs], { home })).values[0].verdict, "revoked");
  assert.notEqual((await attestry("verify", "permit.txt", "--proof", "proofs/permit.txt.proof")).code, 0);

  assert.equal((await record("next.txt")).code, 0);
  assert.equal((await record("permit.txt")).code, 1, "a second attempt does not pass for success");

  assert.match(refused.stdout, /delete \S+permit\.txt\.proof, run attestry notarize \S+permit\.txt --revive/);
  rmSync(join(home, "proofs/permit.txt.proof"));
  await attestry("notarize", "permit.txt", "--revive");
  await record("permit.txt");
  assert.equal((await attestry("verify", "permit.txt", "--proof", "proofs/permit.txt.proof")).code, 0);
});

// A judge and a clerk make and undo slips on the command line.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";

test("an order is not closed early, is made permanent, loses a mistaken service, and is reinstated", async (t) => {
  const [home, office] = [temporaryHome(t), temporaryHome(t)];
  const { url, data } = await startNotary(t, office, ["--no-ledger"]);
  const admin = ["--server", url, "--data", data];
  for (const name of ["clerk", "judge"]) await run(["key", "new", "--out", `${name}.pem`, "--no-passphrase"], { home });
  await run(["register", "appoint", "court-orders", "clerk=clerk.pem", "judge=judge.pem", ...admin], { home });
  async function apply(who: string, step: string, ...options: string[]) {
    writeFileSync(join(home, `${step}.txt`), step);
    const words = [
      "register",
      "apply",
      "court-orders",
      "PO-1",
      step,
      "--yes",
      "--instrument",
      `${step}.txt`,
      ...options,
    ];
    const { code, stdout, stderr } = await run([...words, "--key", `${who}.pem`, "--server", url], { home });
    return { code, text: stdout + stderr };
  }
  async function take(who: string, step: string, ...options: string[]): Promise<void> {
    const { code, text } = await apply(who, step, ...options);
    assert.equal(code, 0, text);
  }
  const verify = async () => (await run(["verify", "enter.txt", ...admin], { home })).stdout.replace(/\s+/g, " ");

  await take(
    "judge",
    "enter",
    "--set",
    "court=Kent",
    "case-number=1",
    "petitioner=Ann",
    "judge=Ruiz",
    "entered-on=2020-01-02",
    "last-day=2990-01-01",
  );
  const early = await apply("clerk", "expire");
  assert.notEqual(early.code, 0);
  assert.match(early.text, /last day has not passed/);
  assert.match((await apply("judge", "extend", "--set", "last-day=2989-01-01")).text, /would shorten/);
  await take("judge", "extend", "--set", "last-day=");
  await take("clerk", "serve", "--set", "served-on=2020-01-06");
  assert.match(await verify(), /has no last day.*served on 2020-01-06, but no service of its last change/);
  await take("judge", "set-aside", "--set", "effect=Void from the start");
  assert.match(await verify(), /vacated/i);
  assert.match((await apply("judge", "reinstate")).text, /sets effect: —/);
  assert.match(await verify(), /in force.*reinstated it on/);
  assert.match((await apply("judge", "vary", "--set", "last-day=2020-01-20")).text, /PO-1 is now expired/);
});

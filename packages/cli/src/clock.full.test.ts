import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { pathToFileURL } from "node:url";
import {
  firstLine,
  type Json,
  type RunningNotary,
  run,
  runJson,
  start,
  startNotary,
  temporaryHome,
} from "../test-kit/program.ts";

/** The environment that sets a command's clock an hour ahead, either from its start or later. */
const ahead = {
  NODE_OPTIONS: `--import=${pathToFileURL(join(import.meta.dirname, "../test-kit/clock.ts")).href}`,
  CLOCK_AHEAD: "3600",
};

async function notarize(home: string, { url, data }: Pick<RunningNotary, "url" | "data">, name: string) {
  writeFileSync(join(home, name), name);
  return run(["notarize", name, "--server", url, "--data", data], { home });
}

/** How many seconds the newest checkpoint's time lies in the future. */
async function checkpointAhead(url: string): Promise<number> {
  const { checkpointTime } = (await (await fetch(`${url}/v1/status`)).json()) as Json;
  return (Date.parse(checkpointTime) - Date.now()) / 1000;
}

describe("a clock that is ahead", () => {
  test("after a jump while the notary runs, nothing is signed until the clock is right again", async (t) => {
    const home = temporaryHome(t);
    const notary = await startNotary(t, home, ["--no-ledger"], { ...ahead, CLOCK_LEAPS: "1" });
    assert.equal((await notarize(home, notary, "a.txt")).code, 0);
    notary.process.kill("SIGUSR2");
    assert.equal((await notarize(home, notary, "b.txt")).code, 3);
    const readiness = await fetch(`${notary.url}/readyz`);
    assert.equal(((await readiness.json()) as Json).code, "FATAL_CLOCK");
    notary.process.kill("SIGUSR2");
    assert.equal((await notarize(home, notary, "b.txt")).code, 0);
    assert.ok((await checkpointAhead(notary.url)) <= 1);
  });

  test("is detected by a witness before a new log has its first checkpoint", async (t) => {
    const home = temporaryHome(t);
    const elsewhere = await startNotary(t, home, ["--no-ledger"]);
    const keys = elsewhere.verifierKeys.flatMap((vkey) => ["--log", vkey]);
    const witness = start(["witness", "--data", "w", "--port", "0", "--json", ...keys], { home });
    t.after(() => void witness.kill("SIGKILL"));
    const { url, verifierKeys } = JSON.parse(await firstLine(witness));
    const up = ["up", "--data", "new", "--port", "0", "--no-ledger", "--witness", `${verifierKeys[0]}=${url}`];
    const { code, values } = await runJson(up, { home, env: ahead });
    assert.deepEqual([code, values[0].error.code], [3, "FATAL_CLOCK"]);
    assert.match(values[0].error.message, /^The clock is 3\d\d\d seconds ahead of that of the witness at 127/);
  });

  test("and has dated a checkpoint: once corrected, a start needs --clock-is-right; the audit passes", async (t) => {
    const home = temporaryHome(t);
    const wrong = await startNotary(t, home, ["--no-ledger"], ahead); // a new log, with no other clock to compare with
    assert.equal((await notarize(home, wrong, "a.txt")).code, 0);
    assert.equal((await notarize(home, wrong, "quoting.txt")).code, 0); // quotes a wrongly dated checkpoint
    assert.ok((await checkpointAhead(wrong.url)) > 3000);
    await wrong.stop();
    const up = ["up", "--data", wrong.data, "--port", "0", "--no-ledger"];
    const locked = await runJson(up, { home });
    assert.deepEqual([locked.code, locked.values[0].error.code], [3, "FATAL_CLOCK"]);
    assert.match(locked.values[0].error.message, /start the notary once with --clock-is-right/);

    const corrected = await startNotary(t, home, ["--no-ledger", "--clock-is-right"]);
    assert.equal((await notarize(home, corrected, "b.txt")).code, 0);
    assert.ok((await checkpointAhead(corrected.url)) <= 1);
    const notaryArgs = ["--server", corrected.url, "--data", corrected.data];
    const refreshed = await run(["proof", "refresh", "a.txt", "quoting.txt", "--no-status", ...notaryArgs], { home });
    assert.equal(refreshed.code, 0, refreshed.stderr);
    const verified = await run(["verify", "a.txt", "quoting.txt", "b.txt", ...notaryArgs], { home });
    assert.equal(verified.code, 0, verified.stdout);
    const found = await runJson(["find", "--subject", "clock", "--server", corrected.url], { home });
    assert.match(found.stdout, /"index":2\b/, "the act is in the log");
    // Search up to a time that is later than the wrong clock's, which is an hour ahead.
    const to = new Date(Date.now() + 2 * 3_600_000).toISOString();
    const all = await runJson(["find", "--to", to, "--server", corrected.url], { home });
    assert.match(all.stdout, /"index":3\b/);
    await corrected.stop();
    const again = await startNotary(t, home, ["--no-ledger"]);
    const { values } = await runJson(["audit", "--data", again.data], { home });
    assert.deepEqual([values[0].ok, values[0].treeSize, values[0].findings], [true, 4, []]);
    await again.stop();

    if (process.platform !== "linux")
      return t.diagnostic("what a machine remembers of its last start is read on Linux");
    const leapt = await runJson(up, { home, env: ahead });
    assert.deepEqual([leapt.code, leapt.values[0].error.code], [3, "FATAL_CLOCK"]);
    assert.match(leapt.values[0].error.message, /jumped 3\d\d\d seconds ahead/);
  });
});

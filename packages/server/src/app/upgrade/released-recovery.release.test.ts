// Recoveries of offices that version 0.4.0 finished or began, and what released verifiers say of the extracts that follow.
import assert from "node:assert/strict";
import { execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import { createRegisterClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { safeReleases } from "../../../../cli/test-kit/released-verifier.ts";
import { findSamples } from "../../../../core/test-kit/samples.ts";
import { noPdfText, textOf } from "../../../../registers/test-kit/counter.ts";
import { dayMs, inherit, setRecoveryScene } from "../../../test-kit/access/recovery.ts";
import { findingsOf } from "../../../test-kit/backup.ts";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";

const releases = findSamples("released");
const skip = releases.skip || noPdfText;
const publicUrl = "http://localhost:1";

/** Returns the path of the release's command. */
function install(t: TestContext, archive: string): string {
  const home = temporaryFolder(t);
  execFileSync("tar", ["xzf", archive, "-C", home]);
  return join(home, "package/dist/start.js");
}

/** Undefined if the release refuses the data folder. */
async function startInThePast(t: TestContext, command: string, data: string, daysAgo: number) {
  const clock = join(temporaryFolder(t), "clock.cjs");
  writeFileSync(clock, `const { now } = Date; Date.now = () => now() - ${daysAgo * dayMs};`);
  const options = [
    "--data",
    data,
    "--port",
    "0",
    "--public-url",
    publicUrl,
    "--no-ledger",
    "--clock-is-right",
    "--json",
  ];
  const child = spawn(process.execPath, [command, "up", ...options], {
    env: { HOME: data, NODE_OPTIONS: `--require ${clock}` },
    stdio: ["ignore", "pipe", "ignore"],
  });
  const exited = once(child, "exit");
  t.after(() => child.kill("SIGKILL"));
  for await (const line of createInterface(child.stdout)) {
    const { url } = JSON.parse(line) as { url?: string };
    if (url === undefined) break;
    const contact = { url, token: readFileSync(join(data, "admin.token"), "utf8").trim() };
    return { contact, staff: createStaffClient(contact), stop: () => child.kill("SIGINT") && exited };
  }
  return undefined;
}

test("what 0.4.0 finished keeps its verdict, and what it began is announced", { skip }, async (t) => {
  const command = install(t, releases.path("61325afa/attestry-0.4.0.tgz"));
  const [begun, finished, downgraded] = [temporaryFolder(t), temporaryFolder(t), temporaryFolder(t)];
  const first = (await startInThePast(t, command, begun, 40)) ?? assert.fail();
  const { changes, successors } = await (await setRecoveryScene(first.contact, first.staff)).resetBoth();
  await first.stop();

  cpSync(begun, finished, { recursive: true });
  const second = (await startInThePast(t, command, finished, 32)) ?? assert.fail();
  assert.equal((await second.staff.recover("land", changes)).proposal, undefined);
  await second.stop();
  const upgraded = await startTestServer(t, { data: finished, publicUrl, clock: () => Date.now() });
  await createStaffClient({ url: upgraded.url, token: upgraded.token }).invite("Newcomer", []);
  await upgraded.close();
  assert.deepEqual(await findingsOf({ data: finished }), []);

  const clock = { daysAgo: 31 };
  const options = { data: begun, publicUrl, clock: () => Date.now() - clock.daysAgo * dayMs };
  const announcing = await startTestServer(t, options);
  const { token } = announcing;
  await assert.rejects(
    createStaffClient({ url: announcing.url, token }).recover("land", changes),
    /announced in public/,
  );
  await announcing.close();

  cpSync(begun, downgraded, { recursive: true });
  const third = await startInThePast(t, command, downgraded, 30);
  if (third === undefined) t.diagnostic("Version 0.4.0 refuses today's data, so it cannot finish a recovery there.");
  else {
    await third.staff.recover("land", changes);
    await third.stop();
    assert.match((await findingsOf({ data: downgraded })).join(), /changed against themselves/);
  }

  clock.daysAgo = 0;
  const { url } = await startTestServer(t, options);
  await createStaffClient({ url, token }).recover("land", changes);
  await inherit({ url, token }, successors);
  const registers = createRegisterClient({ url, token });
  const [moved, untouched] = [await registers.extract("land", "T-1"), await registers.extract("land", "T-2")];
  assert.match(textOf(moved.pdf), /Officers replaced without approval/i);
  assert.doesNotMatch(textOf(untouched.pdf), /replaced/i);
  const home = temporaryFolder(t);
  writeFileSync(join(home, "title.pdf"), moved.pdf);
  for (const archive of safeReleases.list()) {
    const verifier = install(t, archive);
    const args = [verifier, "verify", "title.pdf", "--server", url, "--data", temporaryFolder(t), "--json"];
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: home, env: { HOME: home } });
    assert.equal(JSON.parse(stdout).verdict, "verified", archive);
  }
});

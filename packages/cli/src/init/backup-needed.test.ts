import assert from "node:assert/strict";
import { appendFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { type Json, run, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";

test("a server that was set up fails its checks once it has records and no backup, unless it declines one", async (t) => {
  const home = temporaryHome(t);
  const init = ["init", "--data", "notary", "--registers", "land", "--backup-to", "none", "--no-passphrase", "--yes"];
  const { code, stdout } = await run(init, { home });
  assert.equal(code, 0);
  assert.match(stdout, /backups +none: set backupTo in the settings, and remove "backupEvery: off"/);
  const settingsPath = join(home, "notary", "settings.yaml");
  const declining = readFileSync(settingsPath, "utf8");
  assert.match(declining, /^backupEvery: off$/m);
  const silent = declining.replace(/^backupEvery: off$/m, "");
  writeFileSync(settingsPath, silent);

  const { url, data } = await startNotary(t, home, ["--no-ledger"]);
  const server = ["--server", url, "--data", data];
  const access = createAccessClient({ url, token: readFileSync(join(data, "admin.token"), "utf8").trim() });
  const resultOf = (items: readonly Json[]) => items.find(({ check }) => check === "backup").result;
  const readResult = async () => resultOf((await access.checklist()).items);
  assert.equal(await readResult(), "warn", "it has no records yet");

  writeFileSync(join(home, "deed.txt"), "a deed");
  assert.equal((await run(["notarize", "deed.txt", ...server], { home })).code, 0);
  const doctor = await runJson(["doctor", ...server], { home });
  assert.deepEqual([doctor.code, resultOf(doctor.values[0].checks), await readResult()], [1, "fail", "fail"]);
  assert.equal((await run(["status", "--check", ...server], { home })).code, 1);

  writeFileSync(settingsPath, declining);
  assert.equal(await readResult(), "warn");
  appendFileSync(settingsPath, "backupTo: ../backup\n");
  assert.equal(await readResult(), "fail", "a location takes back the refusal");
  rmSync(settingsPath);
  assert.equal(await readResult(), "warn", "a trial has no settings file");

  writeFileSync(settingsPath, silent);
  assert.equal((await run(["backup", "--data", data, "--to", "backup"], { home })).code, 0);
  assert.equal((await run(["doctor", ...server], { home })).code, 0);
});

const resultsByOptions: readonly (readonly [options: readonly string[], result: string])[] = [
  [["--backup-every", "off"], "warn"],
  [["--backup-to", "backup", "--backup-every", "off"], "fail"],
  [["--backup-to", "backup"], "warn"], // its first snapshot is pending
];

for (const [options, result] of resultsByOptions)
  test(`with records and no snapshot, ${options.join(" ")} gives: ${result}`, async (t) => {
    const home = temporaryHome(t);
    const { url, data } = await startNotary(t, home, ["--no-ledger", ...options]);
    if (!options.includes("--backup-to")) writeFileSync(join(data, "settings.yaml"), "port: 8080\n");
    writeFileSync(join(home, "deed.txt"), "a deed");
    assert.equal((await run(["notarize", "deed.txt", "--server", url, "--data", data], { home })).code, 0);

    const { values } = await runJson(["doctor", "--server", url, "--data", data], { home });
    assert.equal(values[0].checks.find(({ check }: Json) => check === "backup").result, result);
  });

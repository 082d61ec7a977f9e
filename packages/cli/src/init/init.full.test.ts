import assert from "node:assert/strict";
import { existsSync, globSync, readFileSync, rmSync, statSync, watch, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { run, runJson, start, startNotary, temporaryHome } from "../../test-kit/program.ts";

const init = ["init", "--data", "notary", "--yes", "--name", "Kent County", "--no-ledger"];

function secretsIn(home: string): Record<string, string> {
  const paths = globSync(["notary/keys/*.pem", "notary/settings.yaml", "notary.passphrase"], { cwd: home });
  return Object.fromEntries(paths.map((path) => [path, readFileSync(join(home, path), "utf8")]));
}

test("init is killed and run again, overwrites nothing, and its sheet restores the notary", async (t) => {
  const home = temporaryHome(t);
  const killed = start(init, { home });
  const watcher = watch(home, { recursive: true }, () => {
    if (existsSync(join(home, "notary/keys/log-es256.pem"))) killed.kill("SIGKILL");
  });
  assert.equal(await new Promise((resolve) => killed.once("exit", (_, signal) => resolve(signal))), "SIGKILL");
  watcher.close();
  const before = secretsIn(home);
  assert.match((await run([...init, "--name", "Other"], { home })).stderr, /another value.*settings\.yaml, line \d+/);

  const { code, stdout, stderr } = await run(init, { home });
  assert.equal(code, 0, stderr);
  assert.partialDeepStrictEqual(secretsIn(home), before);
  assert.match(stdout, /RECOVERY SHEET.*own disk.*1\. .*attestry service install.*http:\/\/localhost:8080\/\S+#\S+/s);
  assert.equal(statSync(join(home, "notary.passphrase")).mode & 0o077, 0);
  const whole = secretsIn(home);
  assert.match((await run(init, { home })).stderr, /set up already/);
  assert.deepEqual(secretsIn(home), whole);

  assert.equal((await run(["backup", "--data", "notary"], { home })).code, 0);
  assert.equal((await runJson(["restore", "--trial", "--data", "notary"], { home })).values[0].ok, true);
  for (const lost of ["notary", "notary.passphrase"]) rmSync(join(home, lost), { recursive: true });
  writeFileSync(join(home, "typed"), `${/^ +passphrase +(\S+)$/m.exec(stdout)?.[1]}\r\n`);
  const restored = await run(
    ["restore", "--from", "notary-backups", "--data", "notary", "--passphrase-file", "typed"],
    { home },
  );
  assert.equal(restored.code, 0, restored.stdout + restored.stderr);
  assert.ok(stdout.includes((await startNotary(t, home)).origin));
});

test("init gives a running notary of an earlier set-up its settings, and keeps its keys and registers", async (t) => {
  const home = temporaryHome(t);
  await startNotary(t, home, ["--no-ledger"]);
  const keys = secretsIn(home);
  const { code, stdout, stderr } = await run(init, { home });
  assert.deepEqual([code, stdout.includes("attestry staff invite")], [0, true], stderr);
  const { "notary/settings.yaml": settings = "", ...others } = secretsIn(home);
  assert.deepEqual(others, keys);
  assert.doesNotMatch(settings, /^(registers|origin|passphraseFile):/m);
});

import assert from "node:assert/strict";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { poll } from "@attestry/core/internal/every";
import { startVaultServer } from "../../server/test-kit/http/vault.ts";
import { run, runJson, temporaryHome } from "../test-kit/program.ts";

test("an audit that cannot decrypt the stored files does not pass, and clears no alarm", async (t) => {
  const home = temporaryHome(t);
  const passphrase = "correct horse battery staple";
  writeFileSync(join(home, "passphrase"), passphrase, { mode: 0o600 });
  const { data, store, close } = await startVaultServer(t, { passphrase, registers: [] });
  const audit = ["audit", "--data", data];
  assert.equal((await run(audit, { home })).code, 0, "nothing is encrypted yet");

  const { id } = await store(new Uint8Array(1000));
  await close();
  const path = join(data, "objects", id.slice(0, 2), id);
  writeFileSync(path, readFileSync(path).fill(0, 500, 508));
  assert.equal((await run([...audit, "--passphrase-file", "passphrase"], { home })).code, 1);

  const text = await run(audit, { home });
  assert.equal(text.code, 3);
  assert.match(text.stdout, /^\? The audit is incomplete.*\n\? .*--passphrase-file FILE/);
  const json = await runJson(audit, { home });
  assert.deepEqual([json.code, json.values[0].ok, json.values[0].gaps.length], [3, false, 1]);
  assert.ok(existsSync(join(data, "audit.failed")));

  // An auditor's copy has the settings, but not the file that they name.
  writeFileSync(join(data, "settings.yaml"), `passphraseFile: ${join(home, "absent")}\n`);
  const copy = await run(audit, { home });
  assert.equal(copy.code, 3, copy.stderr);
  assert.match(copy.stdout, /^\? The audit is incomplete.*\n\? .*--passphrase-file FILE/);
  assert.match(copy.stderr, /absent.*goes on without the passphrase/);
  assert.equal((await run([...audit, "--passphrase-file", "absent"], { home })).code, 2, "a typed name must be right");
});

test("an audit that cannot decrypt the names in registers does not pass, wherever it runs", async (t) => {
  const home = temporaryHome(t);
  const { data, url, token, checks } = await startVaultServer(t);
  writeFileSync(join(home, "titles.csv"), "number,holder,share\n4711,A. Moreau,1\n");
  const imported = await run(["register", "import", "land", "titles.csv", "--server", url, "--data", data], { home });
  assert.equal(imported.code, 0, imported.stderr);
  rmSync(join(data, "keys", "registers.keyring"));

  assert.equal((await run(["audit", "--data", data], { home })).code, 3);

  const access = createAccessClient({ url, token });
  await access.startAudit();
  const { last } = await poll(access.audit, ({ running }) => running === undefined, 50);
  assert.deepEqual([last?.findings, last?.problem?.code], [0, "UNAVAILABLE_AUDIT"]);
  assert.equal((await checks.list()).find(({ check }) => check === "audit")?.result, "fail");
});

import assert from "node:assert/strict";
import { existsSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { startCopy } from "../../../server/test-kit/backup.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { run, runJson, temporaryHome } from "../../test-kit/program.ts";

test("when a notary moves, the keys are transferred separately and only the new folder accepts entries", async (t) => {
  const home = temporaryHome(t);
  const old = await startTestServer(t);
  await old.notary.register([await old.issuer.statement()]);
  writeFileSync(join(home, "pass"), "a long passphrase\r\n");
  const backup = ["backup", "--data", old.data, "--to", "backup", "--keys", "safe", "--scratch", "scratch"];
  const restore = ["restore", "--from", "backup", "--keys", "safe", "--data", "new"];
  const passphrase = ["--passphrase-file", "pass"];
  await run([...backup, ...passphrase], { home });
  assert.match((await run([...restore, ...passphrase, "--prepare"], { home })).stdout, /^Prepared snapshot 1 /);
  await old.close();
  const final = await runJson([...backup, ...passphrase, "--final", "--reread", "--keep", "1"], { home });
  assert.equal(final.values[0].protected, true);
  assert.ok(!existsSync(join(home, "backup", "keys")) && !existsSync(join(old.data, "backup.tmp")));
  for (const path of globSync(`${home}/safe/keys/chunks/*`)) assert.ok(!readFileSync(path).includes("PRIVATE KEY"));

  assert.match((await run(restore, { home })).stderr, /needs its passphrase/);
  assert.match((await run([...restore, ...passphrase, "--list"], { home })).stdout, /^final snapshot 2 .*1 entry.*\n$/);
  assert.equal((await run([...restore, ...passphrase, "--snapshot", "2"], { home })).code, 0);
  const statements = [await old.issuer.statement()];
  await assert.rejects((await startCopy(t, { data: old.data })).notary.register(statements), /was moved/);
  const { notary } = await startCopy(t, { data: join(home, "new") });
  await notary.register(statements);
  assert.deepEqual([notary.verifierKeys, notary.status.head.size], [old.notary.verifierKeys, 2]);

  await run([...backup, ...passphrase], { home }); // as if the old machine's scheduled backup were still enabled
  const stale = await run([...restore.with(-1, "stale"), ...passphrase], { home });
  assert.match(stale.stdout, /registers nothing/);
  await assert.rejects((await startCopy(t, { data: join(home, "stale") })).notary.register(statements), /was moved/);
});

test("a passphrase never adopts the key of an unprotected backup, which anybody can put there", async (t) => {
  const home = temporaryHome(t);
  const { data } = await startTestServer(t);
  writeFileSync(join(home, "pass"), "a long passphrase");
  const backup = ["backup", "--data", data, "--to", "backup"];
  const passphrase = ["--passphrase-file", "pass"];
  assert.match((await run(backup, { home })).stderr, /anyone who can read backup has the server's keys/);
  const files = () => globSync(`${home}/backup/**`).sort();
  const before = files();

  const refused = await run([...backup, ...passphrase], { home });
  assert.notEqual(refused.code, 0);
  assert.match(refused.stderr, /has no passphrase.*new location/s);
  assert.deepEqual(files(), before);

  const restore = (from: string, ...more: string[]) =>
    run(["restore", "--from", from, "--data", `${from}-copy`, ...passphrase, ...more], { home });
  const swapped = await restore("backup");
  assert.deepEqual([swapped.code, swapped.stdout, existsSync(join(home, "backup-copy"))], [2, "", false]);
  assert.match(swapped.stderr, /does not protect the backup.*--allow-unprotected/s);
  assert.equal((await restore("backup", "--allow-unprotected")).code, 0);
  assert.equal((await runJson([...backup.with(-1, "new"), ...passphrase], { home })).values[0].protected, true);
  const restored = await restore("new");
  assert.equal(restored.code, 0);
  assert.match(restored.stdout, /closed until you reopen it.*\nNext, start it: [^\n]+\n$/s);
});

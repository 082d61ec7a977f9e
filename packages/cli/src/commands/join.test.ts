// `attestry join` never opens the database, so these tests need none. serve/alike.release.test.ts joins on PostgreSQL.
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";

test("a join file copies a notary's keys and settings to a new folder", async (t) => {
  const [home, newHome] = [temporaryHome(t), temporaryHome(t)];
  const [file, data] = [join(home, "notary.join"), join(newHome, "notary")];
  const options = { home, env: { ATTESTRY_PASSPHRASE: "the passphrase of the join file" } };
  const first = await startNotary(t, home, ["--no-ledger"]);
  const added = ["token", "add", "clerk", "--role", "reader", "--server", first.url, "--data", first.data];
  assert.equal((await run(added, { home })).code, 0);
  await first.stop();
  writeFileSync(join(first.data, "agency.json"), JSON.stringify({ name: "Lake County" }));
  writeFileSync(join(first.data, "settings.yaml"), "endPendingApplications: true\n");
  const write = () => run(["join", "--export", file, "--data", first.data], options);

  await t.test("a notary without a shared database writes no join file", async () => {
    assert.match((await write()).stderr, /Move it to a database first/);
    assert.ok(!existsSync(file));
  });

  // Without these files, the folder is that of a notary on a shared database.
  const stored = readdirSync(first.data).filter((name) => /\.db(-wal|-shm)?$/.test(name));
  mkdirSync(join(home, "database"));
  for (const name of stored) renameSync(join(first.data, name), join(home, "database", name));
  assert.equal((await write()).code, 0);

  await t.test("a wrong passphrase or file leaves no folder", async () => {
    const mistyped = await run(["join", file, "--data", data], { home, env: { ATTESTRY_PASSPHRASE: "another" } });
    assert.match(mistyped.stderr, /has another passphrase/);
    const other = await run(["join", join(first.data, "agency.json"), "--data", data], options);
    assert.match(other.stderr, /is not a join file/);
    assert.match((await run(["join", "mistyped.join", "--data", data], options)).stderr, /no such file/);
    assert.ok(!existsSync(data));
  });

  await t.test("a notary that joins as it starts has the settings at that start", async () => {
    const { stderr } = await run(
      ["up", "--join", file, "--data", join(newHome, "third"), "--database", "none"],
      options,
    );
    assert.match(stderr, /third.settings\.yaml, line 1: "endPendingApplications" would apply to every start/);
  });

  await t.test("the new folder runs the same log, and cannot join twice", async (t) => {
    assert.equal((await run(["join", file, "--data", data], options)).code, 0);
    assert.equal(statSync(join(data, "keys/log-es256.pem")).mode & 0o077, 0);
    assert.match(readFileSync(join(data, "agency.json"), "utf8"), /Lake County/);
    assert.match((await run(["join", file, "--data", data], options)).stderr, /already has server keys/);
    const alone = await run(["up", "--data", data, "--port", "0", "--no-ledger"], { home });
    assert.match(alone.stderr, /there is no log in .* name that with --database/);
    assert.ok(!existsSync(join(data, "log.db")));
    for (const name of stored) renameSync(join(home, "database", name), join(data, name));
    const second = await startNotary(t, newHome, ["--no-ledger"]);
    assert.deepEqual(second.verifierKeys, first.verifierKeys);
  });
});

// What a guard reports if nobody has set a rule, and what it reports if it has none.
import assert from "node:assert/strict";
import { test } from "node:test";
import { run, startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { guardOf, sqliteIn } from "../../test-kit/commands/guard.ts";
import { guardFolderOf, openGuardState } from "../scanner/state/guard-state.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const { sql, deeds } = sqliteIn(home, notary.data);
const attestry = (...args: string[]) => run([...args, ...notaryArgs], { home });

const createTable = (name: string): string =>
  `CREATE TABLE ${name} (id INTEGER PRIMARY KEY, ${name}_note); INSERT INTO ${name} (id) VALUES (1), (2), (3);`;

/** Runs the command that `guard list` prints. @returns that command */
async function replaceSettings(name: string, edit = (command: string) => command): Promise<string> {
  const { stdout } = await attestry("guard", "list");
  const command = (new RegExp(`attestry (guard add ${name} .*)`).exec(stdout)?.[1] ?? "").replaceAll(/["']/g, "");
  const { code, stderr } = await attestry(...edit(command).split(" "));
  assert.equal(code, 0, stderr);
  return command;
}

test("a deleted deed raises an alarm, and a new owner is never reported as only 'no alarm'", async () => {
  await guardOf("plain", home, notaryArgs).begin(...deeds("plain", 3));

  sql("plain.db", "DELETE FROM deeds WHERE id = 1; UPDATE deeds SET owner = 'a thief' WHERE id = 2");
  const both = await attestry("guard", "scan", "plain");
  assert.equal(both.code, 1);
  assert.match(
    both.stdout,
    /1 alarm, and 1 change that no rule covers\.\n! deeds \(owner\): .*\n✗ deeds 1 removed: rows may not be removed/,
  );

  sql("plain.db", "UPDATE deeds SET owner = 'a thief' WHERE id = 3");
  assert.match((await attestry("guard", "scan", "plain")).stdout, /no alarm, but 1 change that no rule covers/);
  assert.match(
    (await attestry("guard", "status", "plain")).stdout,
    /! table "deeds", 1 row \("owner"\): no rule covers/,
  );
});

test("a table that comes later gets the default rules, keeps them beside a proposal, and can be dropped", async () => {
  const guard = guardOf("later", home, notaryArgs);
  await guard.begin(...deeds("later", 3).slice(0, 2), "--all", "--allow", "deeds:delete");
  sql("later.db", createTable("liens") + createTable("wills"));
  await guard.scan();
  sql("later.db", "ALTER TABLE liens ADD fee");
  await guard.scan();
  sql("later.db", "UPDATE liens SET fee = 5");
  await guard.scan();
  assert.equal((await guard.call("suggest", "--accept", "liens:fixed:liens_note")).code, 0);

  sql("later.db", ["deeds", "liens", "wills"].map((table) => `DELETE FROM ${table} WHERE id = 1;`).join(""));
  assert.deepEqual((await guard.scan()).said, ["no-delete liens 1 removed", "no-delete wills 1 removed"]);

  sql("later.db", "DROP TABLE wills");
  for (const _ of [1, 2]) assert.deepEqual((await guard.scan()).said, ["table-missing wills removed"]);
  assert.match(await replaceSettings("later"), /--all --allow deeds:delete --rule liens:fixed:liens_note$/);
  assert.deepEqual((await guard.scan()).said, ["settings-changed"]);
});

test("a guard that was stored without rules keeps none, and is not green until it gets some", async () => {
  const guard = guardOf("bare", home, notaryArgs);
  await guard.call("add", ...deeds("bare", 3).slice(0, 2), "--all");
  const state = openGuardState(guardFolderOf(notary.data, "bare"));
  state.write("settings", { ...state.settings(), tables: [{ name: "deeds", rules: [] }], defaultRules: undefined });
  state.close();
  sql("bare.db", createTable("liens"));
  await guard.scan();

  sql("bare.db", "DELETE FROM deeds WHERE id = 1; DELETE FROM liens WHERE id = 1");
  const scan = await attestry("guard", "scan", "bare");
  assert.equal(scan.code, 3);
  assert.match(scan.stdout, /2 removed; NO RULE.*The guard has no rule/s);
  const status = await guard.call("status");
  assert.deepEqual([status.code, status.value.problems], [1, ["no-rules"]]);
  const check = await attestry("status", "--check");
  assert.match(check.stdout, /The guard bare has reported no rule/);
  assert.equal(check.code, 1);

  const command = await replaceSettings("bare", (text) => text.replaceAll(/ --allow \S+/g, ""));
  assert.match(command, /--all --allow deeds:delete --allow liens:delete$/);
  sql("bare.db", "DELETE FROM liens WHERE id = 2");
  assert.deepEqual((await guard.scan()).said, ["no-delete liens 2 removed", "settings-changed"]);
  assert.deepEqual((await guard.call("status")).value.problems, []);
});

test("a guard that declines its only rule says so at once", async () => {
  const { stdout } = await attestry("guard", "add", "declined", ...deeds("declined", 1), "--allow", "*:delete");
  assert.match(stdout, /! The guard has no rule/);
  assert.equal((await attestry("guard", "scan", "declined")).code, 3);
});

test("for a table without a key, both the command and the alarm say how to allow updates", async () => {
  sql("keyless.db", "CREATE TABLE counters (name, n); INSERT INTO counters VALUES ('a', 1), ('b', 1)");
  const add = ["guard", "add", "keyless", "--source", "sqlite:keyless.db", "--all"];
  const added = await attestry(...add);
  assert.match(added.stdout, /! every update raises an alarm.*--row-key counters:COLUMN or --allow counters:delete/);
  const guard = guardOf("keyless", home, notaryArgs);
  await guard.scan();

  sql("keyless.db", "UPDATE counters SET n = 2 WHERE name = 'a'");
  const scan = await attestry("guard", "scan", "keyless");
  assert.match(scan.stdout, /an update looks like a removal.*--row-key TABLE:COLUMN or --allow TABLE:delete/);

  const keyed = await attestry(...add, "--replace", "--row-key", "counters:name");
  assert.doesNotMatch(keyed.stdout, /every update/);
  await guard.scan();
  sql("keyless.db", "UPDATE counters SET n = 3 WHERE name = 'a'; DELETE FROM counters WHERE name = 'b'");
  assert.deepEqual((await guard.scan()).said, ["no-delete counters b removed"]);
});

test("a scan in a binary column may arrive late, but may not be replaced; a token may change", async () => {
  const pdf = "unhex('25504446' || hex(randomblob(100)))";
  sql(
    "blobs.db",
    `CREATE TABLE deeds (id INTEGER PRIMARY KEY, scan BLOB, token BLOB);
     INSERT INTO deeds VALUES (1, ${pdf}, randomblob(16)), (2, ${pdf}, randomblob(16)), (3, NULL, NULL), (4, x'', NULL)`,
  );
  const guard = guardOf("blobs", home, notaryArgs);
  await guard.begin("--source", "sqlite:blobs.db", "--all");

  sql(
    "blobs.db",
    `UPDATE deeds SET token = iif(id = 1, NULL, randomblob(16)); UPDATE deeds SET scan = ${pdf} WHERE id > 2`,
  );
  assert.deepEqual((await guard.scan()).said, []);

  sql("blobs.db", `UPDATE deeds SET scan = CASE id WHEN 1 THEN ${pdf} WHEN 2 THEN NULL ELSE x'00' END`);
  assert.deepEqual(
    (await guard.scan()).said,
    [1, 2, 3, 4].map((id) => `fixed deeds ${id} scan`),
  );

  await replaceSettings("blobs", (command) => `${command} --allow deeds:replace-files`);
  sql("blobs.db", `UPDATE deeds SET scan = ${pdf}`);
  assert.deepEqual((await guard.scan()).said, ["settings-changed"]);
  assert.match(await replaceSettings("blobs"), /--allow deeds:replace-files/);
});

import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { type Json, run, startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { guardOf, sqliteIn, withoutDefaultRules } from "../../test-kit/commands/guard.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const { sql, deeds } = sqliteIn(home, notary.data);

test("rules and columns to ignore are proposed from ordinary work, and their acceptance is logged", async () => {
  const guard = guardOf("county", home, notaryArgs);
  const proposed = async (): Promise<string[]> =>
    (await guard.call("suggest")).value.proposals.map(({ name }: Json) => name);
  await guard.begin(...deeds("county", 30).slice(0, 2), "--all");
  await guard.fails(2, /changes between scans/, "suggest");
  sql("county.db", "ALTER TABLE deeds ADD updated_at; CREATE TABLE cases (id INTEGER PRIMARY KEY, filed, fee)");
  sql("county.db", "INSERT INTO cases SELECT id, 'monday', 5 FROM deeds");
  await guard.scan();
  // One batch is no reason to ignore the fee.
  sql("county.db", "UPDATE deeds SET updated_at = 1; INSERT INTO deeds (id) VALUES (31); UPDATE cases SET fee = 6");
  await guard.scan();
  assert.deepEqual(await proposed(), ["deeds.updated_at", "deeds:append-only", "cases:fixed:filed"]);
  const { stdout } = await run(["guard", "suggest", "county", ...notaryArgs], { home });
  assert.match(stdout, /ignore deeds.updated_at\n.*30 rows.*\n.*stop noticing any change of updated_at in deeds/);
  assert.match(stdout, /^! The guard has seen too little: less than 7 days/);
  await guard.fails(2, /cases.fee is not proposed/, "suggest", "--accept", "rules", "--accept", "cases.fee");
  await guard.fails(2, /Also accept deeds.updated_at/, "suggest", "--accept", "deeds:append-only");

  assert.match(stdout, /cases:fixed:filed\n.*\n.*This rule alone allows removing a row/);
  const accepted = await run(["guard", "suggest", "county", "--accept", "all", "--by", "Ruth Chen", ...notaryArgs], {
    home,
  });
  assert.equal(accepted.code, 0);
  assert.match(accepted.stdout, /Scanning now.*only record your acceptance, so the exit code is 0/s);
  const { stdout: status } = await run(["guard", "status", ...notaryArgs], { home });
  assert.match(status, /table "deeds" \("updated_at"\): Ruth Chen: .*no longer guarded/);
  assert.match(status, /table "cases" \("filed"\): fixed, accepted by Ruth Chen: /);
  assert.deepEqual(await proposed(), []);
  const { stdout: listed } = await run(["guard", "list", ...notaryArgs], { home });
  assert.match(listed, /--rule "?deeds:append-only"? --rule "?cases:fixed:filed"? --ignore "?deeds.updated_at/);
  sql("county.db", "UPDATE deeds SET updated_at = 2; UPDATE deeds SET owner = 'a thief' WHERE id = 4");
  sql("county.db", "UPDATE cases SET filed = 'sunday' WHERE id = 2");
  assert.deepEqual((await guard.scan()).said, ["append-only deeds 4 owner", "fixed cases 2 filed"]);
});

test("a guard that declined the defaults is offered a rule against deletion and its files, and its own rule means what it did", async () => {
  const guard = guardOf("older", home, notaryArgs);
  const attestry = (...args: string[]) => run([...args, ...notaryArgs], { home });
  const source = deeds("older", 5);
  mkdirSync(join(home, "scans"));
  for (const id of [1, 2]) writeFileSync(join(home, "scans", `${id}.PDF`), `deed ${id}`);
  sql("older.db", "ALTER TABLE deeds ADD doc; UPDATE deeds SET doc = id || '.PDF' WHERE id < 3");
  await guard.fails(2, /needs --file deeds:COLUMN=FOLDER/, "add", ...source, "--rule", "deeds:fixed-files");
  await guard.begin(...source, "--rule", "deeds:fixed:owner", ...withoutDefaultRules);
  sql("older.db", "DELETE FROM deeds WHERE id = 5");
  assert.deepEqual((await guard.scan()).said, []);
  sql("older.db", "UPDATE deeds SET status = 'returned'");
  await guard.scan();

  // With a wrong folder, the offer is repeated.
  for (const folder of ["notary", "scans"]) {
    const { stdout } = await attestry("guard", "suggest", "older");
    assert.match(stdout, /! deeds lost 1 row, so no rule against deletion is proposed/);
    const command = /attestry (guard add .*)/.exec(stdout)?.[1] ?? "";
    assert.equal((await attestry(...command.replaceAll(/["']/g, "").replace("FOLDER", folder).split(" "))).code, 0);
    await guard.scan();
  }
  assert.doesNotMatch((await attestry("guard", "suggest", "older")).stdout, /FOLDER/);

  const names = ["--accept", "deeds:no-delete", "--accept", "deeds:fixed-files"];
  assert.equal((await guard.call("suggest", "--from", "3", ...names)).code, 0);
  writeFileSync(join(home, "scans", "1.PDF"), "forged");
  sql("older.db", "DELETE FROM deeds WHERE id = 2; UPDATE deeds SET owner = 'a thief' WHERE id = 3");
  assert.deepEqual((await guard.scan()).said, [
    "fixed deeds 1 doc (content)",
    "fixed deeds 3 owner",
    "no-delete deeds 2 removed",
  ]);
});

test("with all proposals accepted, a file may arrive one scan after its row", async () => {
  const guard = guardOf("late", home, notaryArgs);
  const source = deeds("late", 2);
  mkdirSync(join(home, "late-scans"));
  for (const id of [1, 2]) writeFileSync(join(home, "late-scans", `${id}.tif`), `deed ${id}`);
  sql("late.db", "ALTER TABLE deeds ADD doc; UPDATE deeds SET doc = id || '.tif'");
  await guard.begin(...source, "--file", "deeds:doc=late-scans");
  sql("late.db", "UPDATE deeds SET status = 'returned'");
  await guard.scan();
  assert.equal((await guard.call("suggest", "--accept", "all")).code, 0);

  sql("late.db", "INSERT INTO deeds (id, doc) VALUES (3, '3.tif')");
  await guard.scan();
  writeFileSync(join(home, "late-scans", "3.tif"), "deed 3");
  writeFileSync(join(home, "late-scans", "1.tif"), "forged");
  assert.deepEqual((await guard.scan()).said, ["fixed deeds 1 doc (content)"]);
});

test("the command that guard list prints still works after the column of fixed-files is dropped", async () => {
  const guard = guardOf("dropped", home, notaryArgs);
  const source = deeds("dropped", 2);
  sql("dropped.db", "ALTER TABLE deeds ADD doc");
  await guard.begin(...source, "--file", "deeds:doc=.", "--rule", "deeds:fixed-files");
  sql("dropped.db", "ALTER TABLE deeds DROP doc");
  await guard.scan();

  const { stdout } = await run(["guard", "list", ...notaryArgs], { home });
  const command = /attestry (guard add dropped .*)/.exec(stdout)?.[1] ?? "";
  const { code, stderr } = await run([...command.replaceAll(/["']/g, "").split(" "), ...notaryArgs], { home });
  assert.equal(code, 0, stderr);
});

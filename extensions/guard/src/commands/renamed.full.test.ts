/** A table keeps its rows through renamings and changes of settings, and answers to its old name and its new one. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { run, startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { postgresForTests } from "../../../../packages/platform/test-kit/postgres/server.ts";
import { guardOf, sqliteIn } from "../../test-kit/commands/guard.ts";
import { agenciesOn } from "../../test-kit/commands/guard-postgres.ts";

const postgres = postgresForTests(["fsync=off"]);
const needs = { skip: postgres.skip ?? false };
const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const agency = agenciesOn(postgres, home, notaryArgs);
const printed = async (...args: string[]): Promise<string> =>
  (await run(["guard", ...args, ...notaryArgs], { home })).stdout;

test("--replace hides no forged row of a renamed table, column or schema", needs, async (t) => {
  const { guard, source, sql } = await agency(
    t,
    "mini",
    `CREATE SCHEMA s; GRANT USAGE ON SCHEMA s TO PUBLIC; CREATE TABLE s.a (id int PRIMARY KEY, v int, done bool);
     INSERT INTO s.a SELECT i, i, i = 4 FROM generate_series(1, 9) i; GRANT SELECT ON s.a TO PUBLIC`,
  );
  const ignore = ["--ignore", "*.*_at"];
  async function replace(...options: string[]): Promise<string[]> {
    const { code, value } = await guard.call("add", "--replace", ...source, ...ignore, ...options);
    assert.equal(code, 0, JSON.stringify(value));
    return (await guard.scan()).said.filter((one: string) => one !== "settings-changed");
  }
  await guard.begin(...source, ...ignore, "--all", "--rule", "s.a:append-only", "--rule", "s.a:closed:done=true");
  await sql("ALTER TABLE s.a RENAME TO b");
  await guard.scan();
  await sql("UPDATE s.b SET v = 99 WHERE id = 1; DELETE FROM s.b WHERE id = 2");
  assert.deepEqual(await replace("--all", "--rule", "s.b:append-only", "--rule", "s.a:closed:done=true"), [
    "append-only s.b 1 v",
    "append-only s.b 2 removed",
  ]);
  // No scan lies between these renamings and the new settings, and the column's new name matches the old pattern.
  await sql(
    `ALTER SCHEMA s RENAME TO t; ALTER TABLE t.b RENAME v TO v_at; ALTER TABLE t.b RENAME done TO over;
     UPDATE t.b SET v_at = 99 WHERE id = 3; UPDATE t.b SET over = false WHERE id = 4`,
  );
  assert.deepEqual(await replace("--table", "t.b", "--rule", "t.b:fixed:v", "--rule", "t.b:closed:over=true"), [
    "closed t.b 4 over",
    "column-renamed t.b v_at,over",
    "fixed t.b 3 v_at",
    "table-renamed t.b",
  ]);
  assert.match(await printed("list"), /--table "?t.b"? --rule "?t.b:fixed:v_at"? --rule \S*t.b:closed:over=true/);
  assert.match(await printed("status"), /table "t.b", 1 row \("v_at"\)/);
  for (const name of ["s.a", "t.b"]) assert.equal((await guard.call("prove", name, "6", "--out", "row.json")).code, 0);
  await sql("UPDATE t.b SET v_at = 99 WHERE id = 5");
  assert.deepEqual(await replace("--table", "s.a", "--rule", "s.a:fixed:v"), ["fixed t.b 5 v_at"]);
  // Another table takes the first name.
  await sql("CREATE SCHEMA s; GRANT USAGE ON SCHEMA s TO mini; CREATE TABLE s.a (id int); GRANT SELECT ON s.a TO mini");
  await sql("UPDATE t.b SET v_at = 99 WHERE id = 6; INSERT INTO s.a VALUES (1)");
  assert.deepEqual(await replace("--all", "--rule", "t.b:fixed:v_at", "--rule", "s.a:append-only"), [
    "fixed t.b 6 v_at",
  ]);
  await sql("DELETE FROM s.a");
  assert.match((await guard.scan()).said.join(), /^append-only s.a \S+ removed$/);
});

test("so it is without identities; list prints what --replace takes, and --replace names what it drops", async () => {
  const { sql, deeds } = sqliteIn(home, notary.data);
  const guard = guardOf("lite", home, notaryArgs);
  const source = deeds("lite", 9).slice(0, 2);
  await guard.begin(...source, "--all", "--rule", "deeds:fixed:price", "--rule", "deeds:fixed:owner");
  sql("lite.db", "ALTER TABLE deeds RENAME TO titles; UPDATE titles SET price = 0 WHERE id = 1");
  const options = ["--replace", ...source, "--all", "--rule", "titles:fixed:price", "--ignore", "titles.status"];
  const added = await printed("add", "lite", ...options);
  assert.match(added, /! No longer applies: --rule \S*titles:fixed:owner/);
  assert.match(added, /! No longer guarded: titles.status/);
  assert.deepEqual((await guard.scan()).said, ["fixed titles 1 price", "settings-changed", "table-renamed titles"]);
  const listed = /^ +attestry guard add lite (.*)$/m.exec(await printed("list"))?.[1] ?? "";
  const again = await printed("add", "lite", ...listed.split(" ").map((word) => word.replace(/["']/g, "")));
  assert.doesNotMatch(again, /No longer/);
  assert.match(again, /^titles: 3 columns/);
});

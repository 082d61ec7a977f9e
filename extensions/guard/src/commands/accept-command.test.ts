import assert from "node:assert/strict";
import { test } from "node:test";
import { run, startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { guardOf, sqliteIn } from "../../test-kit/commands/guard.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const { sql } = sqliteIn(home, notary.data);

test("rows that were not checked raise an alarm, and cannot be proved, until a person accepts them", async () => {
  const guard = guardOf("county", home, notaryArgs);
  const printed = async (command: string, ...args: string[]): Promise<string> =>
    (await run(["guard", command, "county", ...args, ...notaryArgs], { home })).stdout;
  sql(
    "county.db",
    "CREATE TABLE deeds (id INTEGER PRIMARY KEY, book TEXT); INSERT INTO deeds VALUES (1, '007'), (2, '8')",
  );
  await guard.begin("--source", "sqlite:county.db", "--all", "--rule", "deeds:append-only");
  sql(
    "county.db",
    `CREATE TABLE new (id INTEGER PRIMARY KEY, book INTEGER); INSERT INTO new SELECT * FROM deeds;
     DROP TABLE deeds; ALTER TABLE new RENAME TO deeds`,
  );
  assert.match(
    await printed("scan"),
    /0 changed, 0 removed, 1 not checked.*\n\? deeds 1 .*not checked.*guard accept county/s,
  );
  assert.deepEqual((await guard.scan()).said, ["not-accepted deeds"]);
  assert.match(
    await printed("accept"),
    /^deeds: 1 row not checked.*guard changes county --from 2 --to 2.*--through 2/s,
  );
  await guard.fails(2, /Scan 2 listed more rows/, "accept", "--all", "--through", "1");
  await guard.fails(2, /Scan 2 could not check this row's book/, "prove", "deeds", "1", "--out", "row.json");
  assert.equal((await guard.call("prove", "deeds", "1", "--columns", "id", "--out", "row.json")).code, 0);
  await guard.fails(2, /No row of liens waits/, "accept", "--table", "liens");

  const { code, value } = await guard.call("accept", "--table", "deeds", "--by", "Ruth Chen");
  assert.deepEqual([code, value.alarmCount], [0, 1]);
  assert.match(await printed("status"), /table "deeds", 1 row: Ruth Chen: a person accepted rows/);
  assert.deepEqual((await guard.scan()).said, []);
  assert.equal((await guard.call("prove", "deeds", "1", "--out", "row.json")).code, 0);
});

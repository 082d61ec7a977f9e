import assert from "node:assert/strict";
import { test } from "node:test";
import { startNotary } from "../../../../packages/cli/test-kit/program.ts";
import { temporaryFolder } from "../../../../packages/files/test-kit/folder.ts";
import { unpackReleased } from "../../../../packages/files/test-kit/released.ts";
import { guardOf, sqliteIn } from "../../test-kit/commands/guard.ts";

test("a guard of 0.2.0 goes on without a new beginning, and proves what it saw then", async (t) => {
  const home = temporaryFolder(t);
  unpackReleased(3, home);
  const { url, data } = await startNotary(t, home);
  const guard = guardOf("county", home, ["--server", url, "--data", data]);
  const { sql, verdictOf, readRow } = sqliteIn(home, data);
  sql(
    "county.db",
    `CREATE TABLE deeds (id integer PRIMARY KEY, holder text, price text);
     WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 200)
     INSERT INTO deeds SELECT i, iif(i = 7, 'thief', 'owner ' || i), 'price ' || i FROM n;
     CREATE VIEW shown AS SELECT * FROM deeds`,
  );
  // The source's address was made relative after the guard's scan, so its settings differ.
  const { scan, said, notices } = await guard.scan();
  assert.deepEqual(
    [scan, said, notices],
    [2, ["append-only deeds 7 holder", "column-renamed deeds holder", "settings-changed"], []],
  );
  await guard.call("prove", "deeds", "8", "--scan", "1", "--out", "row.json");
  const { verdict, row } = await verdictOf(readRow());
  assert.deepEqual([verdict, row.values.owner], ["verified", "owner 8"]);
  assert.deepEqual((await guard.scan()).said, []);
});

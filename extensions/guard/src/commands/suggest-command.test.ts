import assert from "node:assert/strict";
import { test } from "node:test";
import { type Json, run, startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { guardOf, sqliteIn } from "../../test-kit/commands/guard.ts";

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

  assert.match(stdout, /cases:fixed:filed\n.*\n.*A removed row would only be listed/);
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

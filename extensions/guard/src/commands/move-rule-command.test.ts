import assert from "node:assert/strict";
import { test } from "node:test";
import { run, startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { guardOf, sqliteIn } from "../../test-kit/commands/guard.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const { sql, deeds } = sqliteIn(home, notary.data);

test("a rule whose column was replaced is an alarm at every scan, until it is moved or removed", async () => {
  const guard = guardOf("county", home, notaryArgs);
  const rules = ["fixed:owner", "fixed:price", "closed:status=closed"].flatMap((rule) => ["--rule", `deeds:${rule}`]);
  await guard.begin(...deeds("county", 20), ...rules);
  sql(
    "county.db",
    `ALTER TABLE deeds ADD first; ALTER TABLE deeds ADD last; ALTER TABLE deeds ADD cents; ALTER TABLE deeds ADD state;
     UPDATE deeds SET first = 'a' || id, last = 'b' || id, cents = id * 100, state = iif(status = 'closed', 3, 1);
     ALTER TABLE deeds DROP owner; ALTER TABLE deeds DROP price; ALTER TABLE deeds DROP status`,
  );
  await guard.scan();
  await guard.call("accept", "--all");
  const { code, stdout } = await run(["guard", "scan", "county", ...notaryArgs], { home });
  assert.equal(code, 1);
  assert.match(stdout, /✗ deeds \(owner, price, status\): a rule covers nothing/);
  assert.match(stdout, /attestry guard move-rule county deeds price --to NEW_COLUMN \(or --remove\)/);

  await guard.fails(2, /has no guarded column dollars/, "move-rule", "deeds", "price", "--to", "dollars");
  await guard.fails(2, /No rule of deeds names the column id/, "move-rule", "deeds", "id", "--remove");
  await guard.fails(2, /either --to or --remove/, "move-rule", "deeds", "price");
  await guard.call("move-rule", "deeds", "owner", "--to", "first", "--to", "last");
  await guard.call("move-rule", "deeds", "status", "--to", "state=3");
  assert.deepEqual((await guard.scan()).said, ["rule-idle deeds removed"]);
  assert.equal((await guard.call("move-rule", "deeds", "price", "--remove")).code, 0);
  sql("county.db", "UPDATE deeds SET last = 'x' WHERE id = 1; UPDATE deeds SET cents = 1 WHERE id IN (2, 7)");
  assert.deepEqual((await guard.scan()).said, ["closed deeds 7 cents", "fixed deeds 1 last"]);
});

// Tests everyday migrations that replace a ruled column, on a real PostgreSQL whose stream the guard follows.
import assert from "node:assert/strict";
import { test } from "node:test";
import { runJson, startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { postgresForTests } from "../../../../packages/platform/test-kit/postgres/server.ts";
import { agenciesOn } from "../../test-kit/commands/guard-postgres.ts";

const postgres = postgresForTests(["wal_level=logical", "wal_writer_delay=10ms", "autovacuum=off"]);
const { home, notaryArgs } = await startSuite(["--no-ledger"]);
const agency = agenciesOn(postgres, home, notaryArgs);

const deeds = `CREATE TABLE deeds (id int PRIMARY KEY, owner text, price numeric(12, 2));
  INSERT INTO deeds SELECT i, 'Owner ' || i, i * 1000 + 0.5 FROM generate_series(1, 30) i`;

const migrations = {
  cents: { column: "price", values: { price_cents: "price * 100" } },
  split: {
    column: "owner",
    values: { first_name: "split_part(owner, ' ', 1)", last_name: "split_part(owner, ' ', 2)" },
  },
  reference: { column: "owner", values: { owner_id: "id + 500" } },
};

for (const [name, { column, values }] of Object.entries(migrations))
  test(`after the migration "${name}" each scan is an alarm, and the moved rule names a forgery`, {
    skip: postgres.skip ?? false,
  }, async (t) => {
    const { guard, source, sql } = await agency(t, name, deeds, "CREATE PUBLICATION guard FOR TABLE deeds");
    await guard.begin(...source, "--table", "deeds", "--rule", `deeds:fixed:${column}`, "--stream", "guard");
    for (const [target, value] of Object.entries(values))
      await sql(`ALTER TABLE deeds ADD ${target} text; UPDATE deeds SET ${target} = ${value}`);
    await sql(`ALTER TABLE deeds DROP ${column}`);
    await guard.scan();
    await guard.call("accept", "--all");
    await runJson(["guard", "acknowledge", name, "--all", "--reason", "migration", ...notaryArgs], { home });
    assert.deepEqual((await guard.scan()).said, ["rule-idle deeds removed"]);
    assert.match(JSON.stringify((await guard.call("status")).value), /rule-idle/);
    const targets = Object.keys(values);
    const moved = await guard.call("move-rule", "deeds", column, ...targets.flatMap((target) => ["--to", target]));
    assert.equal(moved.code, 0, JSON.stringify(moved.value));
    await sql(`UPDATE deeds SET ${targets.at(-1)} = '1' WHERE id = 11`);
    assert.deepEqual((await guard.scan()).said, [`fixed deeds 11 ${targets.at(-1)}`]);
  });

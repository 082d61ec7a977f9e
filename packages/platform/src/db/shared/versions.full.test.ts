/** When a migration may run beside other notaries, and how a running notary notices one. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import { runEvery } from "@attestry/core/internal/every";
import { postgresForTests } from "../../../test-kit/postgres/server.ts";
import { version } from "../../system/version.ts";
import { openDatabase } from "../postgres/postgres-database.ts";
import type { DatabaseSchema, Migration } from "../sql/schema-types.ts";
import type { DatabaseOptions } from "./shared-database.ts";
import { prepareTables } from "./shared-tables.ts";
import { createVersionWatch } from "./version-watch.ts";

const postgres = postgresForTests();
const skip = postgres.skip ?? false;
const silenceLimitMs = 2000;

const first: Migration = {
  up: ({ createTable }) => createTable("peer", { columns: { name: "name", content: "long" }, key: ["name"] }),
};
const older: DatabaseSchema = {
  name: "sample",
  title: "A sample",
  tables: { peer: { allowedChanges: [] } },
  migrations: [first],
};
const withMigration = (schema: DatabaseSchema, up: Migration["up"] = async () => {}): DatabaseSchema => ({
  ...schema,
  migrations: [first, { up }],
});

async function open(t: TestContext, url: string, options: DatabaseOptions = {}) {
  const database = await openDatabase(url, options);
  t.after(() => database.close());
  return database;
}

const cases = [
  { notary: "of 0.4.0 that runs", beat: {}, isBeating: true, isRefused: true },
  { notary: "of an earlier release that runs", beat: { version: "0.4.9" }, isBeating: true, isRefused: true },
  {
    notary: "with an older schema that runs",
    beat: { version, schemas: { sample: 1 } },
    isBeating: true,
    isRefused: true,
  },
  { notary: "of this version that runs", beat: { version, schemas: { sample: 2 } }, isBeating: true, isRefused: false },
  { notary: "of this version that starts", beat: { version, schemas: {} }, isBeating: true, isRefused: false },
  { notary: "of 0.4.0 that is stopping", beat: { hasLeft: true }, isBeating: true, isRefused: false },
  { notary: "of 0.4.0 that has just died", beat: {}, isBeating: false, isRefused: false },
];

for (const { notary, beat, isBeating, isRefused } of cases)
  test(`a migration ${isRefused ? "refuses" : "runs"} beside a notary ${notary}`, { skip }, async (t) => {
    const database = await open(t, await (await postgres.server()).createDatabase(), { silenceLimitMs });
    await prepareTables(database, older);
    const writeBeat = (): Promise<unknown> =>
      database.query("INSERT INTO peer VALUES ('a', $1) ON CONFLICT (name) DO UPDATE SET content = $1", [
        JSON.stringify({ name: "host-1 (a)", time: Date.now(), ...beat }),
      ]);
    await writeBeat();
    const heartbeat = isBeating ? runEvery("beating", 50, writeBeat) : undefined;
    const migrating = prepareTables(database, withMigration(older)).finally(() => heartbeat?.stop());
    if (isRefused) await assert.rejects(migrating, { code: "CONFLICT_LOCKED", message: /host-1 \(a\), version 0\./ });
    else await migrating;
    assert.deepEqual(await database.query("SELECT version FROM part"), [[isRefused ? 1 : 2]]);
  });

const withOwnTable: DatabaseSchema = {
  ...older,
  versionTable: "own_version",
  tables: { ...older.tables, own_version: { allowedChanges: [] } },
  migrations: [{ up: ({ createTable }) => createTable("own_version", { columns: { version: "integer" } }) }],
};

for (const schema of [older, withOwnTable])
  test(`a notary that wakes during a migration sends nothing after its commit, with the version in ${schema.versionTable ?? "part"}`, {
    skip,
  }, async (t) => {
    const url = await (await postgres.server()).createDatabase();
    const versionWatch = createVersionWatch();
    const notary = await open(t, url, { versionWatch });
    await prepareTables(notary, schema);
    async function wakeNotary(): Promise<void> {
      await pause(1100); // its last look at the versions has expired
      assert.deepEqual(await notary.query("SELECT 1"), [[1]]);
    }
    await prepareTables(await open(t, url), withMigration(schema, wakeNotary));
    await assert.rejects(notary.query("SELECT 1"), { code: "FATAL_VERSION", message: /has version 2.* knows 1/ });
    assert.equal(versionWatch.outdated.aborted, true);
  });

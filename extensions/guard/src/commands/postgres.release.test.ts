/** A guard on a real PostgreSQL, with only the privileges that it needs. */
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { vouch } from "../../../../packages/cli/src/library/index.ts";
import { type Json, launch, runJson, startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { postgresForTests } from "../../../../packages/platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../packages/platform/test-kit/postgres/until.ts";
import { describeAlarm } from "../../test-kit/commands/guard.ts";
import { agenciesOn, connect } from "../../test-kit/commands/guard-postgres.ts";

const postgres = postgresForTests(["wal_level=logical", "wal_writer_delay=10ms", "autovacuum=off"]);
const needs = { skip: postgres.skip ?? false };
const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);

const agency = agenciesOn(postgres, home, notaryArgs);

const deeds = `CREATE TABLE deeds (id int PRIMARY KEY, owner text, price int, signed timestamptz, scan text);
  INSERT INTO deeds SELECT i, 'owner ' || i, i, '2020-01-01Z', NULL FROM generate_series(1, 300) i`;

test("a setup that would harm the database is refused with advice, and nothing is created there", needs, async (t) => {
  const { guard, source, sql } = await agency(t, "harm", deeds, "CREATE TABLE notes (line text)");
  const add = [...source, "--table", "deeds", "--stream", "guard"];
  await guard.fails(2, /notes has no primary key/, "add", ...source, "--table", "notes");
  await guard.fails(2, /makes its updates fail/, "add", ...add, "--table", "notes", "--row-key", "notes:line");
  await guard.fails(2, /CREATE PUBLICATION "guard" FOR TABLE "public"."deeds"/, "add", ...add);
  await sql("CREATE PUBLICATION guard FOR ALL TABLES");
  await guard.fails(2, /FOR ALL TABLES makes updates fail/, "add", ...add);
  await sql("DROP PUBLICATION guard; CREATE PUBLICATION guard FOR TABLE deeds WITH (publish = 'insert')");
  await guard.fails(2, /leaves out/, "add", ...add);
  await sql("ALTER ROLE harm NOREPLICATION");
  await guard.fails(2, /PostgreSQL says: .* to use replication slots\. .*GRANT rds_replication/, "add", ...add);
  await sql("ALTER SYSTEM RESET max_slot_wal_keep_size", "SELECT pg_reload_conf()");
  await waitUntil(async () => (await sql("SHOW max_slot_wal_keep_size")) === "-1");
  await guard.fails(2, /could fill the server's disk/, "add", ...add);
  writeFileSync(join(home, "wrong"), "s3cret");
  await guard.fails(2, /^(?!.*s3cret)PostgreSQL refuses the login/, "add", ...add, "--password-file", "wrong");
  assert.equal(await sql("SELECT count(*) FROM pg_replication_slots"), "0");
});

test(
  "scans need only SELECT, block no writer, and handle changed settings, row security and a lost connection",
  needs,
  async (t) => {
    const odd = `"a ""b""; drop.c"`;
    const { guard, source, sql } = await agency(
      t,
      "plain",
      deeds,
      `CREATE TABLE ${odd} ("x y" text, "k""" date, f float8, b bytea, i interval, m money, PRIMARY KEY ("k""", "x y"));
     INSERT INTO ${odd} VALUES ('é,', '2020-02-01', 0.1 + 0.2::float8, '\\x00ff', '1 day 2 hours', 5)`,
    );
    await sql("ALTER ROLE plain NOREPLICATION");
    const add = [...source, "--table", "deeds", "--table", 'a "b"; drop.c', "--rule", "deeds:append-only"];
    await guard.begin(...add);
    const settings = [
      "TimeZone = 'Asia/Tokyo'",
      "DateStyle = German",
      "IntervalStyle = iso_8601",
      "bytea_output = escape",
    ];
    await sql(
      [...settings, "extra_float_digits = -5", "client_encoding = LATIN1"]
        .map((one) => `ALTER ROLE plain SET ${one}`)
        .join(";"),
    );
    assert.equal((await guard.scan()).changed, 0);
    await guard.call("prove", 'a "b"; drop.c', '["2020-02-01","é,"]', "--columns", "f,b", "--out", "odd.json");
    const [{ verdict, row }] = (await runJson(["verify", "odd.json", "--offline", "--data", notary.data], { home }))
      .values;
    assert.deepEqual(
      [verdict, row.values],
      ["verified", { "x y": "é,", 'k"': "2020-02-01", f: "0.30000000000000004", b: "\\x00ff" }],
    );

    await sql("ALTER TABLE deeds ALTER price TYPE numeric(9, 2)");
    assert.deepEqual((await guard.scan()).said, ["column-retyped deeds price"]);
    await sql("ALTER TABLE deeds ENABLE ROW LEVEL SECURITY");
    const hidden = await guard.scan();
    assert.deepEqual(hidden.said, ["table-unreadable deeds"]);
    assert.match(hidden.alarms[0].message, /has row security.*BYPASSRLS/);
    await sql("ALTER TABLE deeds DISABLE ROW LEVEL SECURITY");

    // At one row a second these scans would take five minutes, so each is under way until it is ended.
    await guard.call("add", ...add, "--replace", "--rate", "1");
    const reader = "FROM pg_stat_activity WHERE usename = 'plain' AND query LIKE 'FETCH%'";
    for (const [interruption, message] of [
      ["ALTER TABLE deeds ALTER owner SET DEFAULT ''", /the scan gave way/],
      [
        `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'plain'`,
        /connection to PostgreSQL failed or was lost/,
      ],
    ] as const) {
      const failing = guard.fails(3, message, "scan");
      await waitUntil(async () => (await sql(`SELECT count(*) ${reader}`)) === "1");
      await sql("SET lock_timeout = '5s'; UPDATE deeds SET owner = 'thief' WHERE id = 1", interruption);
      await failing;
      await waitUntil(async () => (await sql("SELECT count(*) FROM pg_stat_activity WHERE usename = 'plain'")) === "0");
    }
    await guard.call("add", ...add, "--replace");
    assert.deepEqual((await guard.scan()).said, ["append-only deeds 1 owner"]);
  },
);

test("a row change is reported however it is made; what the stream cannot see is a gap", needs, async (t) => {
  const server = await postgres.server();
  const large = "(SELECT string_agg(md5(i::text), '') FROM generate_series(1, 500) i)";
  const { guard, source, sql, url } = await agency(t, "ways", deeds, `UPDATE deeds SET scan = ${large} WHERE id = 9`);
  await sql("CREATE PUBLICATION guard FOR TABLE deeds");
  await guard.begin(...source, "--table", "deeds", "--stream", "guard", "--rule", "deeds:append-only", "--keep");
  const set = (id: number, owner: string): string => `UPDATE deeds SET owner = '${owner}' WHERE id = ${id}`;
  const [out, back] = ["ALTER PUBLICATION guard DROP TABLE deeds", "ALTER PUBLICATION guard ADD TABLE deeds"];
  const slot = "FROM pg_replication_slots WHERE database = current_database()";
  const named = (id: number): string => `append-only deeds ${id} owner`;
  const bound = (size: string): string[] => [
    `ALTER SYSTEM SET max_slot_wal_keep_size = '${size}'`,
    "SELECT pg_reload_conf()",
  ];
  const fill = ["SELECT pg_current_xact_id()", "SELECT pg_switch_wal()", "CHECKPOINT"];
  const ways: [string[], string[]][] = [
    [[`SET session_replication_role = replica; ${set(1, "thief")}`], [named(1)]],
    [
      [set(2, "thief"), set(2, "owner 2")],
      [named(2), named(2)],
    ],
    [[`SET synchronous_commit = off; ${set(2, "thief")}; ${set(2, "owner 2")}`], [named(2), named(2)]],
    [[`BEGIN; ${set(2, "nobody")}; ROLLBACK`, set(2, "owner 2"), "VACUUM FULL deeds"], []],
    [
      [set(9, "the large value is not sent"), "UPDATE deeds SET id = 909 WHERE id = 9"],
      [named(9), "append-only deeds 9 removed"],
    ],
    [
      [out, set(3, "thief"), back],
      ["append-only+unstreamed deeds 3 owner", "gap-publication"],
    ],
    [[out, set(4, "thief"), set(4, "owner 4"), back], ["gap-publication"]],
    [
      [
        "ALTER PUBLICATION guard SET (publish = 'insert')",
        set(4, "thief"),
        set(4, "owner 4"),
        "ALTER PUBLICATION guard SET (publish = 'insert, update, delete, truncate')",
      ],
      ["gap-publication"],
    ],
    [
      ["DROP PUBLICATION guard", set(4, "thief"), "CREATE PUBLICATION guard FOR TABLE deeds"],
      [named(4), "gap-publication"],
    ],
    [
      ["ALTER TABLE deeds ALTER price TYPE int USING CASE id WHEN 5 THEN 0 ELSE price END"],
      ["append-only+unstreamed deeds 5 price", "gap-table deeds"],
    ],
    [
      ["ALTER TABLE deeds ALTER price TYPE int8 USING CASE id WHEN 6 THEN 0 ELSE price END"],
      ["append-only+unstreamed deeds 6 price", "column-retyped deeds price", "gap-table deeds"],
    ],
    [
      [
        "ALTER TABLE deeds ADD twice int8 GENERATED ALWAYS AS (2 * price) STORED, ADD note text DEFAULT 'new'",
        set(7, "thief"),
      ],
      [named(7)],
    ],
    [
      ["UPDATE deeds SET price = 1 WHERE id = 7", "INSERT INTO deeds (id, price) VALUES (301, 1)"],
      ["append-only deeds 7 price"],
    ],
    [
      [set(8, "thief"), `SELECT pg_replication_slot_advance(slot_name, pg_current_wal_flush_lsn()) ${slot}`],
      [named(8), "gap-slot-moved"],
    ],
    [
      [`SELECT pg_drop_replication_slot(slot_name) ${slot}`, set(10, "thief")],
      [named(10), "gap-slot-lost"],
    ],
    [
      [set(13, "thief"), ...bound("1MB"), ...fill, ...fill, ...fill, ...bound("1GB")],
      [named(13), "gap-slot-lost"],
    ],
  ];
  for (const [statements, said] of ways) {
    await sql(...statements);
    assert.deepEqual((await guard.scan()).said, said, statements.join("; "));
  }
  await guard.call("prove", "deeds", "909", "--scan", "6", "--out", "large.json");
  assert.equal(JSON.parse(readFileSync(join(home, "large.json"), "utf8")).values.scan.length, 16_000);

  // A transaction that is open during a scan is reported by the next scan, even if later transactions commit first.
  const open = await connect(url);
  await open.query(`BEGIN; ${set(11, "thief")}`);
  await sql(set(12, "thief"));
  assert.deepEqual((await guard.scan()).said, [named(12)]);
  await open.query("COMMIT");
  await open.end();
  assert.deepEqual((await guard.scan()).said, [named(11)]);

  await sql("CHECKPOINT");
  const path = String(await sql("SELECT current_setting('data_directory') || '/' || pg_relation_filepath('deeds')"));
  await server.whileStopped(() => {
    writeFileSync(path, readFileSync(path, "latin1").replaceAll("owner 123", "THIEF 123"), "latin1");
  });
  assert.deepEqual((await guard.scan()).said, ["append-only+unstreamed deeds 123 owner"]);

  await sql("TRUNCATE deeds");
  const { removed, rows, alarms } = await guard.scan();
  assert.deepEqual(
    [removed, rows, new Set(alarms.map(({ reasons }: Json) => reasons.join()))],
    [301, 0, new Set(["append-only"])],
  );
  await guard.call("release");
  assert.equal(await sql(`SELECT count(*) ${slot}`), "0");
});

test("between scans the service reports writes that the application did not vouch for", needs, async (t) => {
  const { guard, source, sql, url } = await agency(t, "vouching", deeds, "CREATE PUBLICATION guard FOR TABLE deeds");
  const { token } = await guard.begin(...source, "--table", "deeds", "--stream", "guard", "--vouch");
  const service = launch(["guard", "run", "vouching", "--port", "0", "--poll", "1", "--json", ...notaryArgs], { home });
  let printed = "";
  service.process.stdout?.on("data", (piece) => {
    printed += piece;
  });
  const results = (): Json[] =>
    printed
      .split("\n")
      .slice(0, -1)
      .map((line) => JSON.parse(line));
  const application = await connect(url);
  t.after(() => application.end());
  try {
    await waitUntil(() => results().length >= 2 || printed.includes('"error"')); // the service has printed its address and its first scan
    for (const statement of [
      "UPDATE deeds SET owner = 'buyer', signed = now() WHERE id = 1",
      "UPDATE deeds SET owner = 'heir', price = NULL WHERE id = 1",
      "INSERT INTO deeds VALUES (301, 'new', 5, now())",
    ]) {
      await application.query("BEGIN");
      const [values] = (await application.query(`${statement} RETURNING *`)).rows;
      await vouch([{ table: "deeds", key: values.id, values }], { guard: results()[0].url, token });
      await application.query("COMMIT");
    }
    await sql("SET session_replication_role = replica; UPDATE deeds SET owner = 'buyer' WHERE id = 1");
    await waitUntil(() => results().some(({ alarms, error }) => error ?? alarms?.length));
    const between = results().slice(2);
    assert.deepEqual(between.flatMap(({ alarms }) => alarms).map(describeAlarm), ["unvouched deeds 1 owner"]);
    assert.deepEqual([between.flatMap(({ changes }) => changes).length, between.at(-1).kind], [4, "stream"]);
  } finally {
    service.process.kill("SIGINT");
    await service.ended;
  }
  assert.deepEqual((await guard.scan()).changes, []);
});

test(
  "under pgbench there is no false alarm, and a guard that is killed at any moment loses no change",
  needs,
  async (t) => {
    const server = await postgres.server();
    const { guard, source, sql, url } = await agency(t, "busy");
    const pgbench = join(server.binaries, "pgbench");
    await promisify(execFile)(pgbench, ["--initialize", "--init-steps=dtGp", url]);
    await sql(
      `DELETE FROM pgbench_accounts WHERE aid > 2000; ALTER TABLE pgbench_history ADD id serial PRIMARY KEY;
     GRANT SELECT ON ALL TABLES IN SCHEMA public TO busy;
     CREATE PUBLICATION guard FOR TABLE pgbench_accounts, pgbench_tellers, pgbench_branches, pgbench_history`,
    );
    const tables = ["accounts", "tellers", "branches", "history"].flatMap((name) => ["--table", `pgbench_${name}`]);
    const rules = ["--rule", "pgbench_history:append-only", "--rule", "pgbench_accounts:fixed:bid"];
    await guard.begin(...source, ...tables, ...rules, "--stream", "guard");

    const load = spawn(pgbench, ["--no-vacuum", "--client=3", "--rate=40", "--time=600", url], { stdio: "ignore" });
    const loaded = once(load, "exit");
    t.after(() => void load.kill("SIGKILL"));
    const sessions = "FROM pg_stat_activity WHERE usename = 'busy'";
    const isAt = (query: string) => async (): Promise<boolean> =>
      (await sql(`SELECT count(*) ${sessions} AND query ~ '${query}'`)) !== "0";
    const entries = async (): Promise<number> =>
      ((await (await fetch(`${notary.url}/v1/status`)).json()) as Json).treeSize;
    const expected: string[] = [];
    // The guard is killed while it reads tables, while it compares, once its state is durable, once the log has the
    // scan, and at an arbitrary moment.
    const moments: (string | number)[] = ["^FETCH", "^COMMIT", "slot_advance", "registered", 500];
    for (const [round, moment] of moments.entries()) {
      await sql(
        `UPDATE pgbench_accounts SET bid = 2 WHERE aid = ${round + 1}`,
        `UPDATE pgbench_accounts SET bid = 1 WHERE aid = ${round + 1}`,
      );
      expected.push(`fixed pgbench_accounts ${round + 1} bid`, `fixed pgbench_accounts ${round + 1} bid`);
      const before = await entries();
      const args = ["guard", "run", "busy", "--every", "1", "--poll", "1", "--json", ...notaryArgs];
      const service = launch(args, { home, ownProcess: true });
      t.after(() => void service.process.kill("SIGKILL"));
      // Polling can miss a short query, so the wait also ends once the log has grown by a few entries.
      const isReached =
        moment === "registered"
          ? async () => (await entries()) > before
          : isAt(typeof moment === "string" ? moment : "");
      await waitUntil(
        async () => service.process.exitCode !== null || (await isReached()) || (await entries()) > before + 3,
      );
      if (typeof moment === "number") await new Promise((resolve) => setTimeout(resolve, Math.random() * 2 * moment));
      service.process.kill("SIGKILL");
      const { code, stdout } = await service.ended;
      assert.ok(code === null && !stdout.includes('"error"'), stdout.slice(-1000));
      await waitUntil(async () => (await sql(`SELECT count(*) ${sessions}`)) === "0");
    }
    await guard.scan(); // this scan is certain to be compared with the stream while pgbench writes
    assert.equal(load.exitCode, null);
    load.kill("SIGKILL");
    await loaded;
    await waitUntil(
      async () => (await sql("SELECT count(*) FROM pg_stat_activity WHERE application_name = 'pgbench'")) === "0",
    );
    await guard.scan();

    const changes = (await guard.call("changes", "--from", "1")).values;
    assert.deepEqual(changes.filter(({ reasons }) => reasons.length > 0).map(describeAlarm), expected);
    const seen = (table: string, column: string): number =>
      changes.filter((change) => change.table === `pgbench_${table}` && change.columns.includes(column)).length;
    const made = async (where: string): Promise<number> =>
      Number(await sql(`SELECT count(*) FROM pgbench_history WHERE ${where}`));
    assert.ok(seen("history", "id") > 0);
    assert.deepEqual(
      [seen("history", "id"), seen("branches", "bbalance"), seen("tellers", "tbalance"), seen("accounts", "abalance")],
      [
        await made("true"),
        await made("delta <> 0"),
        await made("delta <> 0"),
        await made("delta <> 0 AND aid <= 2000"),
      ],
    );
  },
);

test("the stream reports deleted rows and other images under the proposed rules", needs, async (t) => {
  const { guard, source, sql } = await agency(t, "deleted", deeds, "CREATE PUBLICATION guard FOR TABLE deeds");
  mkdirSync(join(home, "images"));
  for (const id of [1, 2, 3]) writeFileSync(join(home, "images", `${id}.tif`), `deed ${id}`);
  await guard.begin(...source, "--all", "--stream", "guard", "--file", "deeds:scan=images");
  await sql("UPDATE deeds SET scan = '1.tif' WHERE id = 1");
  await guard.scan();
  assert.equal((await guard.call("suggest", "--accept", "all")).code, 0);

  await sql("UPDATE deeds SET scan = '2.tif' WHERE id = 2");
  assert.deepEqual((await guard.scan()).said, []);

  // Each is undone before the scan.
  await sql("UPDATE deeds SET scan = '3.tif' WHERE id = 1", "UPDATE deeds SET scan = '1.tif' WHERE id = 1");
  await sql("DELETE FROM deeds WHERE id = 9", "INSERT INTO deeds VALUES (9, 'owner 9', 9, '2020-01-01Z', NULL)");
  writeFileSync(join(home, "images", "2.tif"), "forged");
  assert.deepEqual((await guard.scan()).said, [
    "fixed deeds 1 scan",
    "fixed deeds 2 scan (content)",
    "no-delete deeds 9 removed",
  ]);
  await guard.call("release");
});

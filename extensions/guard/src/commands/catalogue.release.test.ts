/** What a database's administrator can do besides writing rows, on a real PostgreSQL. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { type Json, startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { postgresForTests, type RunningPostgres } from "../../../../packages/platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../packages/platform/test-kit/postgres/until.ts";
import { withoutDefaultRules } from "../../test-kit/commands/guard.ts";
import { type Agency, agenciesOn, connect } from "../../test-kit/commands/guard-postgres.ts";

const postgres = postgresForTests(["wal_level=logical", "wal_writer_delay=10ms", "autovacuum=off", "fsync=off"]);
const needs = { skip: postgres.skip ?? false };
const { home, notaryArgs } = await startSuite(["--no-ledger"]);
const agency = agenciesOn(postgres, home, notaryArgs);

const deeds = `CREATE TABLE deeds (id int PRIMARY KEY, owner text, price int, signed timestamp);
  INSERT INTO deeds SELECT i, 'owner ' || i, i, '2020-01-01' FROM generate_series(1, 20) i`;
const shown = (): Json => JSON.parse(readFileSync(join(home, "row.json"), "utf8")).values;

type Case = readonly [statements: string | readonly string[], alarms: readonly string[], notices?: readonly string[]];

async function check({ guard, sql }: Agency, cases: readonly Case[]): Promise<void> {
  for (const [statements, alarms, notices] of cases) {
    await sql(...[statements].flat());
    const result = await guard.scan();
    assert.deepEqual(result.said, alarms, String(statements));
    const noticed = result.notices
      .filter(({ reason }: Json) => reason !== "uncovered")
      .map(({ reason, detail, columns }: Json) => `${reason} ${detail ?? columns}`.trim());
    if (notices !== undefined) assert.deepEqual(noticed.sort(), notices, String(statements));
  }
}

test("a change of definition is one finding, and hides no changed row", needs, async (t) => {
  const made = await agency(t, "defined", deeds, "CREATE SCHEMA land; ALTER TABLE deeds SET SCHEMA land");
  const { guard, source, sql } = made;
  await sql(
    `SET search_path = land; CREATE VIEW shown AS SELECT * FROM deeds WHERE price > 0; CREATE TABLE kinds (code text);
     CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
     CREATE TRIGGER noted BEFORE UPDATE ON deeds FOR EACH ROW EXECUTE FUNCTION note(); INSERT INTO kinds VALUES ('a')`,
    "GRANT USAGE ON SCHEMA land TO defined; GRANT SELECT ON land.deeds, land.kinds TO defined; ALTER ROLE defined BYPASSRLS",
  );
  const tables = ["--table", "deeds", "--table", "kinds", "--row-key", "kinds:code"];
  await guard.begin(
    ...source,
    ...tables,
    ...withoutDefaultRules,
    "--rule",
    "deeds:fixed:price",
    "--rule",
    "deeds:fixed:signed",
  );
  const alter = "ALTER TABLE land.deeds";
  const forge = (id: number, column = "amount"): string => `UPDATE land.deeds SET ${column} = 0 WHERE id = ${id}`;
  const fixed = (id: number): string => `fixed deeds ${id} amount`;
  await check(made, [
    [
      ["CREATE TABLE deeds AS TABLE land.deeds", forge(1, "price")],
      ["fixed deeds 1 price", "table-shadowed deeds"],
    ],
    [[`${alter} RENAME price TO amount`, forge(2)], ["column-renamed deeds amount", fixed(2)], []],
    [
      "CREATE OR REPLACE VIEW land.shown AS SELECT id, owner, amount AS price, signed FROM land.deeds",
      ["definition-changed"],
    ],
    [
      ["DROP VIEW land.shown", `${alter} ALTER amount TYPE numeric(9, 2)`, forge(3)],
      ["column-retyped deeds amount", "definition-removed", fixed(3)],
    ],
    [
      `SET TimeZone = 'America/Chicago'; ${alter} ALTER signed TYPE timestamptz; UPDATE land.deeds SET signed = now() WHERE id = 4`,
      [
        "column-retyped deeds signed",
        "fixed deeds 4 signed",
        ...Array.from({ length: 20 }, (_, index) => `not-checked deeds ${index + 1} signed`)
          .toSpliced(3, 1)
          .sort(),
      ],
    ],
  ]);
  assert.equal((await guard.call("accept", "--all")).code, 0);
  await check(made, [
    [
      [`${alter} ALTER id TYPE numeric(6, 1)`, forge(5)],
      ["column-retyped deeds id", fixed(5)],
    ],
    [
      [
        `${alter} ADD copy numeric(9, 2); UPDATE land.deeds SET copy = amount; ${alter} DROP amount; ${alter} RENAME copy TO amount`,
        forge(6),
      ],
      ["column-replaced deeds amount", "fixed deeds 6.0 amount"],
    ],
    [
      [`${alter} DROP CONSTRAINT deeds_pkey, ADD PRIMARY KEY (owner)`, forge(7)],
      ["fixed deeds 7.0 amount", "key-replaced deeds owner"],
    ],
    [`CREATE POLICY hide ON land.deeds USING (id <> 8)`, ["definition-added deeds"]],
    [`${alter} ENABLE ROW LEVEL SECURITY`, ["definition-added deeds"]],
    ["ALTER POLICY hide ON land.deeds USING (id <> 9)", ["definition-changed deeds"]],
    [`${alter} DISABLE TRIGGER noted`, ["definition-changed deeds"]],
    [
      "CREATE OR REPLACE FUNCTION land.note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN OLD; END'",
      ["definition-changed"],
    ],
    [[`${alter} ALTER amount SET DEFAULT 1`, "VACUUM FULL land.deeds"], [], ["definition-changed column amount"]],
    ["ALTER ROLE defined SET search_path = public", ["definition-added"]],
    [
      ["INSERT INTO land.kinds VALUES ('a'), (NULL)", forge(8)],
      ["fixed deeds owner 8 amount", "key-repeated kinds a added", "key-repeated kinds null added"],
    ],
    [
      ["DELETE FROM land.kinds; REVOKE SELECT ON land.kinds FROM defined", forge(9)],
      ["fixed deeds owner 9 amount", "table-unreadable kinds"],
    ],
    [
      ["DROP TABLE land.kinds", forge(10), `${alter} RENAME TO titles`],
      ["fixed titles owner 10 amount", "table-missing kinds", "table-renamed titles"],
    ],
    [
      [
        "CREATE TABLE land.deeds (LIKE land.titles INCLUDING ALL); INSERT INTO land.deeds TABLE land.titles",
        forge(11),
        "GRANT SELECT ON land.deeds TO defined",
      ],
      [
        ...Array(3).fill("definition-removed deeds"),
        "fixed deeds owner 11 amount",
        "table-missing kinds",
        "table-replaced deeds",
      ],
    ],
  ]);
  await guard.call("prove", "deeds", "12", "--scan", "1", "--columns", "price", "--out", "row.json");
  assert.deepEqual(shown(), { id: "12", price: "12" }, "an earlier scan is proved after a new name, type and key");
});

test("a key is the same if PostgreSQL says so, also beside a removed key of another type", needs, async (t) => {
  const made = await agency(
    t,
    "spelled",
    "CREATE TABLE lots (id text PRIMARY KEY, price int); INSERT INTO lots VALUES ('x', 1), ('42', 2), ('7', 3)",
    "CREATE FOREIGN DATA WRAPPER none; CREATE SERVER far FOREIGN DATA WRAPPER none",
    "CREATE FOREIGN TABLE taxes (id int) SERVER far",
  );
  const { links } = await made.guard.begin(
    ...made.source,
    "--all",
    ...withoutDefaultRules,
    "--rule",
    "lots:fixed:price",
  );
  assert.deepEqual(links, ["public.taxes"]);
  await check(made, [
    ["DELETE FROM lots WHERE id = 'x'", []],
    ["ALTER TABLE lots ALTER id TYPE numeric USING id::numeric", ["column-retyped lots id"]],
    ["UPDATE lots SET id = 42.0, price = 0 WHERE id = 42; INSERT INTO lots VALUES (-7, 0)", ["fixed lots 42.0 added"]],
    ["UPDATE lots SET id = 42.00, price = 5 WHERE id = 42", ["fixed lots 42.00 added"]],
  ]);
});

test(
  "a rule's value means what it means in SQL; large objects and columns are guarded as far as the login may",
  needs,
  async (t) => {
    const made = await agency(
      t,
      "meaning",
      `CREATE TABLE cases (id int PRIMARY KEY, done bool, status char(10), fee numeric, note text, image oid, secret text);
     INSERT INTO cases SELECT i, i = 1, CASE i WHEN 2 THEN 'closed' END, CASE i WHEN 3 THEN 0.00 END, '',
       lo_from_bytea((100000 + i)::oid, 'image') FROM generate_series(1, 5) i`,
    );
    const { guard, source, sql } = made;
    await sql(
      `REVOKE SELECT ON cases FROM meaning; GRANT SELECT (id, done, status, fee, note, image) ON cases TO meaning;
     GRANT SELECT ON LARGE OBJECT 100001, 100002, 100003, 100004 TO meaning; CREATE TABLE private (id int)`,
    );
    const rules = ["closed:done=true", "closed:status=closed", "closed:fee=0", "fixed:image"];
    const add = [...source, "--all", ...withoutDefaultRules, ...rules.flatMap((rule) => ["--rule", `cases:${rule}`])];
    await guard.fails(
      2,
      /done=perhaps cannot be applied.*boolean/,
      "add",
      ...add,
      "--rule",
      "cases:closed:done=perhaps",
    );
    const [cases, unread] = (await guard.begin(...add)).tables;
    assert.deepEqual([cases.withheld, cases.rules.map(({ rows }: Json) => rows)], [["secret"], [1, 1, 1, 5]]);
    assert.match(unread.fault, /private cannot be guarded. The login may not read it/);
    await guard.call("prove", "cases", "4", "--columns", "image (content)", "--out", "row.json");
    assert.equal(shown()["image (content)"], hash("sha256", "image"));
    await check(made, [
      [
        "UPDATE cases SET note = 'edited'",
        ["closed cases 1 note", "closed cases 2 note", "closed cases 3 note"],
        ["column-withheld secret", "content-unreadable image (content)", "table-unreadable"],
      ],
      [
        "SELECT lo_put(100004, 0, 'forged'); GRANT SELECT ON LARGE OBJECT 100005 TO meaning",
        ["fixed cases 4 image (content)"],
      ],
      [
        "REVOKE SELECT ON LARGE OBJECT 100005 FROM meaning; SELECT lo_put(100005, 0, 'forged')",
        ["content-unreadable cases image (content)"],
      ],
      ["GRANT SELECT ON LARGE OBJECT 100005 TO meaning", ["fixed cases 5 image (content)"]],
      [
        "REVOKE SELECT (note) ON cases FROM meaning; CREATE TABLE later (id int)",
        ["column-withheld cases note", "rule-idle cases removed", "table-unreadable later"],
      ],
    ]);
  },
);

test("the stream accepts nothing that a scan would not, and what it cannot have seen is a gap", needs, async (t) => {
  const made = await agency(
    t,
    "gaps",
    deeds,
    `ALTER TABLE deeds ADD area int DEFAULT 1, ADD tax int GENERATED ALWAYS AS (2 * area) STORED;
     CREATE TABLE notes (line text); CREATE TABLE fees (id int, year int, paid int, PRIMARY KEY (id, year)) PARTITION BY LIST (year);
     CREATE TABLE fees_1 PARTITION OF fees FOR VALUES IN (1); CREATE TABLE fees_2 PARTITION OF fees FOR VALUES IN (2);
     INSERT INTO fees SELECT i, 1 + i % 2, 0 FROM generate_series(1, 20) i; ALTER TABLE deeds ADD late int DEFAULT 1;
     CREATE PUBLICATION guard FOR TABLE deeds, fees, notes WITH (publish_via_partition_root)`,
  );
  const { guard, source, sql, url } = made;
  const add = [...source, "--all", "--stream", "guard", "--rule", "deeds:fixed:price", "--rule", "deeds:fixed:tax"];
  await guard.fails(2, /makes its updates fail.*DROP TABLE "public"."notes"/, "add", ...add);
  await sql("ALTER PUBLICATION guard DROP TABLE notes");

  const elsewhere = await connect(url.replace(/\w+$/, "postgres"));
  await elsewhere.query("BEGIN; SELECT pg_current_xact_id()");
  await guard.begin(...add, ...withoutDefaultRules);
  await elsewhere.end();
  const renamed = (set: string): string =>
    `ALTER TABLE deeds RENAME price TO p; UPDATE deeds SET ${set}; ALTER TABLE deeds RENAME p TO price`;
  const using = (price: number): string =>
    `ALTER TABLE deeds ALTER price TYPE int USING CASE id WHEN 3 THEN ${price} ELSE price END`;
  const paid = (sum: number): string => `UPDATE fees SET paid = ${sum} WHERE id = 2`;
  const standing = ["table-unfollowed"];
  await check(made, [
    [[], ["gap-slot-waiting"]],
    [
      [
        "VACUUM FULL deeds, fees",
        "CREATE TABLE fees_3 PARTITION OF fees FOR VALUES IN (3)",
        "INSERT INTO fees VALUES (1, 3, 0)",
      ],
      [],
      ["partition-added public.fees_3", ...standing],
    ],
    [renamed("p = 0, owner = 'typo' WHERE id = 1"), ["fixed deeds 1 price", "gap-table deeds"]],
    [[renamed("p = 0 WHERE id = 2"), renamed("p = 2 WHERE id = 2")], ["gap-table deeds"]],
    [[using(0), using(3)], ["gap-table deeds"]],
    [
      "CREATE FUNCTION shows(int) RETURNS bool AS 'SELECT true' LANGUAGE sql; CREATE POLICY few ON deeds USING (shows(id))",
      ["definition-added deeds"],
    ],
    [["ENABLE", "DISABLE"].map((how) => `ALTER TABLE deeds ${how} ROW LEVEL SECURITY`), ["gap-table deeds"]],
    [
      ["false", "true"].map(
        (all) => `CREATE OR REPLACE FUNCTION shows(int) RETURNS bool AS 'SELECT ${all}' LANGUAGE sql`,
      ),
      ["gap-table deeds"],
    ],
    ["UPDATE deeds SET area = 5 WHERE id = 4", ["fixed deeds 4 tax"]],
    [["ALTER TABLE fees_1 SET UNLOGGED", paid(9), paid(0), "ALTER TABLE fees_1 SET LOGGED"], ["gap-partition fees"]],
    [
      [
        "TRUNCATE fees_2; CREATE TABLE fees_4 (LIKE fees); INSERT INTO fees_4 VALUES (1, 4, 0), (2, 4, 0)",
        "ALTER TABLE fees ATTACH PARTITION fees_4 FOR VALUES IN (4)",
      ],
      ["gap-partition fees", "gap-partition fees"],
      standing,
    ],
  ]);
  const locker = await connect(url);
  await locker.query("BEGIN; UPDATE fees SET paid = 1 WHERE id = 4; LOCK fees");
  await check(made, [["UPDATE deeds SET price = 0 WHERE id = 5", ["fixed deeds 5 price", "table-unreadable fees"]]]);
  await locker.query("COMMIT");
  await locker.end();
  const { said, changed } = await guard.scan();
  assert.deepEqual([said, changed], [["gap-table fees"], 1]);
  await guard.call("release");
});

test(
  "text that is not UTF-8 is guarded exactly, and a standby that has fallen behind is an alarm",
  needs,
  async (t) => {
    const server = (await postgres.server()) as RunningPostgres;
    const { guard, source, sql } = await agency(t, "bytes");
    await sql("CREATE DATABASE raw ENCODING SQL_ASCII TEMPLATE template0");
    const raw = (text: string): Promise<unknown> => server.sql("postgres://x/raw", text);
    const owner = (hex: string): string =>
      `UPDATE deeds SET owner = convert_from('\\x${hex}', 'SQL_ASCII') WHERE id = 1`;
    await raw(`${deeds}; ${owner("4df1")}; GRANT SELECT ON deeds TO bytes; CREATE PUBLICATION guard FOR TABLE deeds`);
    const add = (port: number): string[] => [
      ...source.with(1, `postgres://bytes@127.0.0.1:${port}/raw`),
      ...["--table", "deeds", "--rule", "deeds:append-only"],
    ];
    await guard.begin(...add(server.port), "--stream", "guard");
    await raw(owner("4df2"));
    assert.deepEqual((await guard.scan()).said, ["append-only deeds 1 owner"]);

    const standby = await server.addStandby();
    t.after(standby.stop);
    await guard.call("add", ...add(standby.port), "--replace");
    const ask = async (text: string): Promise<unknown> => (await standby.sql("postgres://x/raw", text))[0]?.[0];
    const reasons = async (): Promise<string[]> =>
      (await guard.call("scan", "--every", "1")).value.alarms.flatMap((alarm: Json) => alarm.reasons);
    await raw("CREATE TABLE marker ()");
    await waitUntil(async () => (await ask("SELECT now() - pg_last_xact_replay_timestamp() > '3s'")) === true);
    assert.deepEqual(await reasons(), ["settings-changed"], "an idle primary is not a stale standby");
    await ask("SELECT pg_wal_replay_pause()");
    await raw(owner("4df3"));
    await waitUntil(async () => (await ask("SELECT pg_last_wal_receive_lsn() > pg_last_wal_replay_lsn()")) === true);
    assert.deepEqual(await reasons(), ["source-stale"]);
  },
);

/**
 * Every pair of types and collations that a real server converts, on a value and on a key, with and without a new name.
 * Alone, a migration accuses no row. Beside it, a forged row is named or listed as not checked.
 *
 * It tries the ordinary widenings and a sample of the other pairs. ATTESTRY_TEST_CONVERSIONS=all tries every pair, and a
 * number there is another sample's seed.
 */

import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { runs, skipUnlessRelease } from "../../../../packages/core/test-kit/runs.ts";
import { temporaryFolder } from "../../../../packages/files/test-kit/folder.ts";
import { postgresForTests } from "../../../../packages/platform/test-kit/postgres/server.ts";
import { connect } from "../../test-kit/commands/guard-postgres.ts";
import {
  mariadbTypes,
  postgresSetup,
  postgresTypes,
  type SampleType,
  type ServerTypes,
  sqliteTypes,
} from "../../test-kit/commands/guard-types.ts";
import { type MysqlForTests, mysqlForTests } from "../../test-kit/commands/sources/mysql-server.ts";
import { createScanState, parseRules, signScanHash } from "../../test-kit/scan-outcome.ts";
import { runStep } from "../scanner/scan/run-step.ts";
import { openSnapshot } from "../scanner/sources/open-snapshot.ts";
import type { SourceTable } from "../scanner/sources/snapshot.ts";
import { type Change, readChanges } from "../scanner/state/change-list.ts";
import type { GuardState } from "../scanner/state/guard-state.ts";
import { readLastScan, type StoredScan } from "../scanner/state/stored-scans.ts";
import { drivers } from "./source-drivers.ts";

const seed = process.env["ATTESTRY_TEST_CONVERSIONS"] ?? "1";
const sampledPairs = runs(30);
const tablesPerDatabase = 400;

interface Database {
  readonly address: { readonly source: string; readonly passwordFile?: string };
  readonly tableOptions: string;
  /** @returns the first value; undefined if the server refuses the statement */
  run(statement: string): Promise<string | undefined>;
  /** The statements that give the column `c` that name and type. */
  migrationOf(trial: Trial): string[];
}

/** `value` forges the column, `key` another column of its row. The others also respell the key, under a `fixed` rule. */
type Forgery = "value" | "key" | "upper" | "space" | "zero";
const respellings: Partial<Record<Forgery, (column: string) => string>> = {
  upper: (column) => `upper(${column})`,
  space: (column) => `concat(${column}, ' ')`,
  zero: (column) => `${column} * 1.0`,
};

interface Trial {
  readonly table: string;
  readonly from: SampleType;
  readonly to: SampleType;
  readonly forgery: Forgery;
  /** The column's name afterwards. */
  readonly column: "c" | "renamed";
  readonly isWidening: boolean;
}

function listTrials({ types, widenings }: ServerTypes): Trial[] {
  const pairs = types.flatMap((from) =>
    types.map((to) => ({ from, to, isWidening: widenings.some(([was, is]) => was === from.type && is === to.type) })),
  );
  assert.equal(pairs.filter(({ isWidening }) => isWidening).length, widenings.length);
  const rankOf = ({ from, to }: (typeof pairs)[number]): string => hash("sha256", `${seed} ${from.type} ${to.type}`);
  const sample = pairs.toSorted((a, b) => (rankOf(a) < rankOf(b) ? -1 : 1)).slice(0, sampledPairs);
  return pairs
    .filter((pair) => seed === "all" || pair.isWidening || pair.from === pair.to || sample.includes(pair))
    .flatMap((pair) => {
      const forgeries: Forgery[] = pair.from === pair.to && seed !== "all" ? [] : ["value", "key"];
      if ([pair.from, pair.to].every(({ type }) => /char|text(?!\[)/i.test(type))) forgeries.push("upper", "space");
      if (pair.to.type === "numeric") forgeries.push("zero");
      return forgeries.flatMap((forgery) =>
        (["c", "renamed"] as const).map((column) => ({ ...pair, forgery, column })),
      );
    })
    .map((trial, index) => ({ ...trial, table: `t${index}` }));
}

const columnsOf = ({ forgery }: Trial, column: string, { type }: SampleType): string =>
  `(n int, ${column} ${type} ${forgery === "value" ? "NULL" : "NOT NULL"}, note varchar(9), PRIMARY KEY (${forgery === "value" ? "n" : column}))`;

/** Returns the trials for which the server refuses none of the statements. */
async function runEach(database: Database, trials: readonly Trial[], statementsOf: (trial: Trial) => string[]) {
  const allowed: Trial[] = [];
  for (const trial of trials) {
    let isAllowed = true;
    for (const statement of statementsOf(trial)) isAllowed &&= (await database.run(statement)) !== undefined;
    if (isAllowed) allowed.push(trial);
  }
  return allowed;
}

function creationOf(database: Database, trial: Trial): string[] {
  const { table, from, to, forgery } = trial;
  const values = from.isText && !to.isText ? to.values : from.values;
  const rows = [...values, ...(forgery === "value" ? ["NULL"] : [])].map((value, n) => `(${n}, ${value}, 'true')`);
  return [
    `CREATE TABLE ${table} ${columnsOf(trial, "c", from)} ${database.tableOptions}`,
    `INSERT INTO ${table} VALUES ${rows}`,
  ];
}

async function scan(
  state: GuardState,
  { address }: Database,
  trials: readonly Trial[],
): Promise<Map<string, Change[]>> {
  const tables = trials.map(({ table, forgery }) => ({
    name: table,
    rules: parseRules(forgery in respellings ? "fixed:note" : "append-only"),
  }));
  state.write("settings", { name: "county", secret: "ab".repeat(32), ...address, tables });
  await runStep({ state, drivers, lastScan: readLastScan(state), signScanHash }, { kind: "scan" });
  const lastScan = readLastScan(state) as StoredScan;
  assert.equal(lastScan.tables.length, trials.length);
  return Map.groupBy(readChanges(state, lastScan), ({ table }) => table);
}

/** For each table, the guard's text of the column in row 0. */
async function readFirstValues(state: GuardState, { address }: Database, trials: readonly Trial[]) {
  const names = new Set(trials.map(({ table }) => table));
  const choose = <T extends { name: string }>(all: readonly T[]): T[] => all.filter(({ name }) => names.has(name));
  const snapshot = await openSnapshot({ ...address, tables: [] }, choose, drivers, state.scratch);
  const values = new Map<string, string | null | undefined>();
  for (const table of snapshot.tables) {
    const rows = (await Array.fromAsync(snapshot.readRows(table, 99))).flat();
    values.set(table.name, rows.find(([n]) => n === "0")?.[1]);
  }
  await snapshot.close();
  return values;
}

const isAccused = ({ reasons }: Change): boolean => reasons.some((reason) => reason !== "not-checked");

/** Runs the trials in one database, and calls `count` with each one's outcomes. */
async function runTrials(
  t: TestContext,
  database: Database,
  trials: readonly Trial[],
  count: (outcome: string, trial: Trial) => void,
): Promise<void> {
  const created = await runEach(database, trials, (trial) => creationOf(database, trial));
  const [honest, forged] = [createScanState(t), createScanState(t)];
  for (const state of [honest, forged]) await scan(state, database, created);
  const oldValues = await readFirstValues(honest, database, created);
  const migrated = await runEach(database, created, database.migrationOf);
  const honestChanges = await scan(honest, database, migrated);
  for (const trial of migrated) {
    const changes = honestChanges.get(trial.table) ?? [];
    if (changes.some(isAccused)) count("WRONG: accused without a forgery", trial);
    else count(changes.length === 0 ? "alone: every row checked" : "alone: some rows not checked", trial);
  }

  const newValues = await readFirstValues(honest, database, migrated);
  const otherKeys = new Set<Trial>();
  for (const trial of migrated) {
    const respelled = respellings[trial.forgery]?.(trial.column);
    const query = `SELECT count(*) FROM ${trial.table} WHERE n = 0 AND ${trial.column} = ${respelled}`;
    if (respelled === undefined) continue;
    // The column's own equality decides: the expression may have another type.
    const copy = `SELECT count(*) FROM (SELECT ${trial.column} FROM ${trial.table} WHERE n = 0 UNION SELECT ${respelled} FROM ${trial.table} WHERE n = 0) both_spellings`;
    if ((await database.run(query)) === "0" && (await database.run(copy)) !== "1") otherKeys.add(trial);
  }
  const tampered = await runEach(database, migrated, ({ table, column, forgery, to }) => {
    const key = forgery in respellings ? `, ${column} = ${respellings[forgery]?.(column)}` : "";
    return [
      `UPDATE ${table} SET ${forgery === "value" ? `${column} = ${to.forged}` : `note = 'forged'${key}`} WHERE n = 0`,
    ];
  });
  const forgedValues = await readFirstValues(honest, database, tampered);
  const forgedChanges = await scan(forged, database, tampered);
  for (const trial of tampered) {
    const { table, forgery } = trial;
    if (forgery === "value" && forgedValues.get(table) === newValues.get(table)) continue;
    const keys = forgery === "value" ? ["0"] : [oldValues, newValues, forgedValues].map((values) => values.get(table));
    const changes = forgedChanges.get(table) ?? [];
    const ofRow = changes.filter(({ key, reasons }) => keys.includes(key) && reasons.length > 0);
    if (changes.some((change) => isAccused(change) && !ofRow.includes(change)))
      count("WRONG: another row accused", trial);
    else if (ofRow.some(isAccused)) count("forgery: named", trial);
    else if (otherKeys.has(trial)) count("respelled: another key to the server", trial);
    else if (ofRow.length === 0) count("WRONG: forgery hidden", trial);
    else
      count(
        trial.isWidening && forgery in respellings === false && trial.column === "c"
          ? "WRONG: not named beside a widening"
          : "forgery: not checked",
        trial,
      );
  }
}

function testConversions(
  name: string,
  skip: string | undefined,
  types: ServerTypes,
  open: (t: TestContext) => Promise<Database>,
) {
  test(`${name}: no conversion accuses a row, or hides a forged one`, { skip: skip ?? false }, async (t) => {
    const outcomes = new Map<string, string[]>();
    function count(outcome: string, { from, to, forgery, column, isWidening }: Trial): void {
      for (const label of isWidening ? [outcome, `${outcome} (widenings)`] : [outcome])
        outcomes.set(label, [...(outcomes.get(label) ?? []), `${from.type} → ${to.type}, ${forgery}, ${column}`]);
    }
    const trials = listTrials(types);
    for (let start = 0; start < trials.length; start += tablesPerDatabase)
      await runTrials(t, await open(t), trials.slice(start, start + tablesPerDatabase), count);
    for (const [outcome, cases] of [...outcomes].sort()) t.diagnostic(`${outcome}: ${cases.length}`);
    assert.deepEqual(
      [...outcomes].filter(([outcome]) => outcome.startsWith("WRONG")),
      [],
    );
    assert.ok((outcomes.get("forgery: named (widenings)")?.length ?? 0) >= 3 * types.widenings.length);
  });
}

const postgres = postgresForTests(["fsync=off", "autovacuum=off"]);
testConversions("PostgreSQL", postgres.skip, postgresTypes, async (t) => {
  const url = new URL(await (await postgres.server()).createDatabase());
  const client = await connect(url.href);
  t.after(() => client.end());
  await client.query(`${postgresSetup}; SET TimeZone = 'America/Chicago'; SET ROLE ${url.username}`);
  const passwordFile = join(temporaryFolder(t), "password");
  writeFileSync(passwordFile, url.password);
  url.password = "";
  return {
    address: { source: url.href, passwordFile },
    tableOptions: "",
    run: (text) =>
      client.query({ text, rowMode: "array" }).then(
        ({ rows }) => String(rows[0]?.[0]),
        (error) => (/^(0A|22|23|42)/.test(error.code) ? undefined : Promise.reject(error)),
      ),
    migrationOf: ({ table, to, column }) => [
      `ALTER TABLE ${table} ALTER c TYPE ${to.type} USING c::${to.type}`,
      ...(column === "c" ? [] : [`ALTER TABLE ${table} RENAME c TO ${column}`]),
    ],
  };
});

let databaseCount = 0;

async function openMysql(t: TestContext, mysql: MysqlForTests): Promise<Database> {
  const server = await mysql.server();
  const [sql, name] = [await server.connect(), `land${++databaseCount}`];
  // A server that is not strict allows the most conversions.
  await sql(`CREATE DATABASE ${name} CHARSET utf8mb4`, `USE ${name}`, "SET sql_mode = '', time_zone = '-06:00'");
  await sql(
    `CREATE USER ${name}@'127.0.0.1' IDENTIFIED BY 'secret'`,
    `GRANT SELECT ON ${name}.* TO ${name}@'127.0.0.1'`,
  );
  const passwordFile = join(temporaryFolder(t), "password");
  writeFileSync(passwordFile, "secret");
  return {
    address: { source: `mysql://${name}@127.0.0.1:${server.port}/${name}`, passwordFile },
    tableOptions: "ENGINE = MyISAM", // its tables are the cheapest to make
    run: (statement) =>
      sql(statement).then(
        (rows) => String(rows[0]?.[0]),
        (error) => (error.sqlState && !error.fatal ? undefined : Promise.reject(error)),
      ),
    migrationOf: ({ table, to, column, forgery }) => [
      `ALTER TABLE ${table} CHANGE c ${column} ${to.type} ${forgery === "value" ? "NULL" : "NOT NULL"}`,
    ],
  };
}

const mysqlServers = { MariaDB: mysqlForTests("MariaDB"), MySQL: mysqlForTests("MySQL") };
testConversions("MariaDB", skipUnlessRelease() || mysqlServers.MariaDB.skip, mariadbTypes, (t) =>
  openMysql(t, mysqlServers.MariaDB),
);

testConversions("SQLite", undefined, sqliteTypes, async (t) => {
  const path = join(temporaryFolder(t), "county.db");
  const db = new DatabaseSync(path);
  t.after(() => db.close());
  db.exec("PRAGMA synchronous = OFF; PRAGMA journal_mode = MEMORY");
  return {
    address: { source: `sqlite:${path}` },
    tableOptions: "",
    run: async (statement) => String(Object.values(db.prepare(statement).get() ?? {})[0]),
    migrationOf: (trial) => [
      `CREATE TEMP TABLE earlier AS SELECT n, +c, note FROM ${trial.table}`,
      `DROP TABLE ${trial.table}`,
      `CREATE TABLE ${trial.table} ${columnsOf(trial, trial.column, trial.to)}`,
      `INSERT INTO ${trial.table} SELECT * FROM earlier`,
      "DROP TABLE earlier",
    ],
  };
});

const spellings = [
  "a",
  "A",
  "á",
  "a ",
  "a  ",
  "a\u00a0",
  "a \u200b",
  "a\0",
  "a\t",
  "ss",
  "ß",
  "s",
  "ae",
  "ä",
  "",
  " ",
  "😀",
  "😁",
];

for (const [name, mysql] of Object.entries(mysqlServers))
  test(`${name}: under every collation, keys are equal when the server says so`, {
    skip: mysql.skip ?? false,
  }, async (t) => {
    const { address, run } = await openMysql(t, mysql);
    const catalogue = "information_schema.collation_character_set_applicability";
    const column = name === "MariaDB" ? "full_collation_name" : "collation_name";
    await run("SET group_concat_max_len = 100000");
    const names = (await run(
      `SELECT group_concat(${column}) FROM ${catalogue} WHERE character_set_name <> 'binary'`,
    )) as string;
    const isUsual = (collation: string): boolean =>
      /^utf8mb4_(general|unicode|bin|0900|uca1400_a)|^latin1_s/.test(collation);
    const collations = names.split(",").filter((collation) => seed === "all" || isUsual(collation));
    const wrong: string[] = [];
    for (const collation of collations) {
      await run("DROP TABLE IF EXISTS pins");
      await run(`CREATE TABLE pins (n int, pin varchar(9) COLLATE ${collation}) ENGINE = MyISAM`);
      await run(
        `INSERT INTO pins VALUES ${spellings.map((text, n) => `(${n}, _utf8mb4 x'${Buffer.from(text).toString("hex")}')`)}`,
      );
      const snapshot = await openSnapshot({ ...address, tables: [] }, (all) => all, drivers, "");
      const labeler = await snapshot.readEquality?.(snapshot.tables[0] as SourceTable, "pin");
      await snapshot.close();
      const labels = (await labeler?.(spellings)) ?? [];
      const ours = labels.flatMap((label, a) =>
        labels.flatMap((other, b) => (a < b && label === other ? `${a}=${b}` : [])),
      );
      const theirs = await run(
        "SELECT coalesce(group_concat(a.n, '=', b.n ORDER BY a.n, b.n), '') FROM pins a JOIN pins b ON a.n < b.n AND strcmp(a.pin, b.pin) = 0",
      );
      if (ours.join() !== theirs) wrong.push(`${collation}: ${ours} instead of ${theirs}`);
    }
    t.diagnostic(`collations: ${collations.length}`);
    assert.deepEqual([collations.length > 3, wrong], [true, []]);
  });

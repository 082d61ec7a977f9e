/** A guard on real servers of MariaDB and MySQL. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { startSuite } from "../../../../packages/cli/test-kit/program.ts";
import { guardOf } from "../../test-kit/commands/guard.ts";
import { mysqlForTests } from "../../test-kit/commands/sources/mysql-server.ts";
import { snapshotContract } from "../../test-kit/snapshot-contract.ts";
import { openSnapshot } from "../scanner/sources/open-snapshot.ts";
import type { Snapshot, SourceTable } from "../scanner/sources/snapshot.ts";
import { drivers } from "./source-drivers.ts";

const { home, notaryArgs } = await startSuite(["--no-ledger"]);
const passwordFile = join(home, "password");
writeFileSync(passwordFile, "pass wörd%");
const request =
  "req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem -subj /CN=db -addext subjectAltName=IP:127.0.0.1";
execFileSync("openssl", request.split(" "), { cwd: home, stdio: "ignore" });

/** A column's type, a value in SQL, and its exact text. */
const values: readonly (readonly [type: string, given: string, text: string])[] = [
  ["bigint unsigned", "18446744073709551615", "18446744073709551615"],
  ["decimal(40,10)", "123456789012345678901234567890.0123456789", "123456789012345678901234567890.0123456789"],
  ["float", "16777216", "16777216"],
  ["double", "0.30000000000000004e0", "0.30000000000000004"],
  ["bit(10)", "b'1000000001'", "513"],
  ["datetime(6)", "'2020-02-01 10:00:00.123456'", "2020-02-01 10:00:00.123456"],
  ["timestamp(3) NULL", "'2020-02-01 10:00:00.5'", "2020-02-01 10:00:00.500"],
  ["varbinary(4)", "x'00ff41'", "\\x00ff41"],
  ["blob", "'text'", "\\x74657874"],
  ["char(5)", "'ab'", "ab"],
  ["text", "'😀 '", "😀 "],
  ["varchar(5) CHARACTER SET latin1", "'Peña'", "Peña"],
  ["varchar(5) CHARACTER SET cp1250", "x'4181'", "\\x4181"],
  ["json", `'{"a": 9007199254740993}'`, '{"a": 9007199254740993}'],
  ["enum('open','closed')", "'closed'", "closed"],
  ["point", "POINT(1, 2)", "\\x000000000101000000000000000000f03f0000000000000040"],
];

for (const kind of ["MariaDB", "MySQL"] as const) {
  const mysql = mysqlForTests(kind, [
    "--character-set-server=utf8mb4",
    `--ssl-cert=${home}/cert.pem`,
    `--ssl-key=${home}/key.pem`,
  ]);
  const needs = { skip: mysql.skip ?? false };
  let count = 0;

  async function createDatabase() {
    const server = await mysql.server();
    const [sql, name] = [await server.connect(), `land${++count}`];
    const login = `${name}@'127.0.0.1'`;
    await sql(
      `CREATE DATABASE ${name}`,
      `USE ${name}`,
      "SET time_zone = '+00:00', sql_mode = '', lock_wait_timeout = 20",
    );
    await sql(`CREATE USER ${login} IDENTIFIED BY 'pass wörd%'`, `GRANT SELECT, SHOW VIEW ON ${name}.* TO ${login}`);
    const source = `${kind.toLowerCase()}://${name}@127.0.0.1:${server.port}/${name}`;
    return {
      sql,
      source,
      login,
      open: (choose: Parameters<typeof openSnapshot>[1] = (all) => all): Promise<Snapshot> =>
        openSnapshot({ source, passwordFile, tables: [] }, choose, drivers, ""),
      grantOnly: (table: string, columns: readonly string[]) =>
        sql(`REVOKE ALL ON ${name}.* FROM ${login}`, `GRANT SELECT (${columns}) ON ${table} TO ${login}`),
    };
  }

  snapshotContract(kind, { skip: mysql.skip, hasKeys: true, hasIds: false }, createDatabase);

  test(`${kind}: no value loses a digit or a byte, whatever the server's defaults are`, needs, async (t) => {
    const { sql, open } = await createDatabase();
    await sql(`CREATE TABLE \`a\`\`ll\` (${values.map(([type], at) => `c${at} ${type}`)})`);
    await sql(`INSERT INTO \`a\`\`ll\` VALUES (${values.map(([, given]) => given)}), (${values.map(() => "NULL")})`);
    await sql("SET GLOBAL time_zone = '+05:00', GLOBAL sql_select_limit = 1");
    await sql("SET GLOBAL sql_mode = 'ANSI,PAD_CHAR_TO_FULL_LENGTH,NO_BACKSLASH_ESCAPES'");
    t.after(() => sql("SET GLOBAL sql_select_limit = DEFAULT, GLOBAL sql_mode = DEFAULT"));
    const snapshot = await open();
    t.after(snapshot.close);
    const [table, texts] = [snapshot.tables[0] as SourceTable, values.map(([, , text]) => text)];
    assert.deepEqual((await Array.fromAsync(snapshot.readRows(table, 9))).flat(), [texts, texts.map(() => null)]);
    for (const [at, text] of texts.entries())
      assert.deepEqual((await snapshot.findRows({ ...table, key: [`c${at}`] }, [text]))[0], texts, text);
    await assert.rejects(snapshot.countMatchingValues(table, "c0", "closed"), { message: /has numbers/ });
    await sql("ALTER TABLE `a``ll` ADD more int"); // it would wait if the snapshot still had its lock
  });

  test(`${kind}: a lost connection, or a replica of unknown age, fails the scan`, needs, async (t) => {
    const { sql, open, login } = await createDatabase();
    await sql("CREATE TABLE deeds (id int)");
    const snapshot = await open();
    t.after(snapshot.close);
    const [[id] = []] = await sql("SELECT id FROM information_schema.processlist WHERE user = DATABASE()");
    await sql(`KILL ${id}`);
    await assert.rejects(snapshot.countRows(snapshot.tables[0] as SourceTable), { code: "UNAVAILABLE_STORAGE" });
    t.after(() => sql("SET GLOBAL read_only = 0", "RESET REPLICA ALL"));
    // The replica is never started.
    const follow = kind === "MySQL" ? "REPLICATION SOURCE TO SOURCE_HOST" : "MASTER TO MASTER_HOST";
    await sql(`CHANGE ${follow} = '127.0.0.1'`, "SET GLOBAL read_only = 1");
    await assert.rejects(open(), { message: /GRANT REPLICATION CLIENT/ });
    await sql(`GRANT ${kind === "MySQL" ? "REPLICATION CLIENT" : "REPLICA MONITOR"} ON *.* TO ${login}`);
    await assert.rejects(open(), { message: /a replica that has stopped/ });
  });

  test(`${kind}: with TLS, the certificate must be trusted and have the server's address`, needs, async () => {
    const { source } = await createDatabase();
    const open = (address: string): Promise<Snapshot> =>
      openSnapshot({ source: address, passwordFile, tables: [] }, (all) => all, drivers, "");
    const trusting = `${source}?sslmode=verify-full&sslrootcert=${home}/cert.pem`;
    await (await open(trusting)).close();
    await assert.rejects(open(`${source}?sslmode=verify-full`), { message: /self-signed/ });
    await assert.rejects(open(trusting.replace("127.0.0.1", "localhost")), { message: /does not match/ });
  });

  test(`${kind}: --all names a forgery beside a changed view, and says what the login lacks`, needs, async () => {
    const { sql, source, grantOnly } = await createDatabase();
    await sql(
      "CREATE TABLE deeds (id int PRIMARY KEY, owner text, is_closed boolean)",
      "INSERT INTO deeds VALUES (1, 'Ada', true), (2, 'Ben', false)",
      "CREATE TABLE notes (line text) ENGINE = MyISAM",
      "INSERT INTO notes VALUES ('a'), ('a')",
      "CREATE VIEW shown AS SELECT * FROM deeds",
    );
    const guard = guardOf(kind.toLowerCase(), home, notaryArgs);
    await guard.fails(2, /refuses the login/, "add", "--source", source, "--all");
    const all = ["--source", source, "--password-file", "password", "--all"];
    await guard.begin(...all, "--rule", "deeds:closed:is_closed=true", "--rule", "notes:append-only");
    await guard.call("prove", "deeds", "1", "--out", "row.json");
    assert.equal(JSON.parse(readFileSync(join(home, "row.json"), "utf8")).values.owner, "Ada");
    await sql("OPTIMIZE TABLE deeds, notes", "CREATE INDEX closed ON deeds (is_closed)");
    assert.deepEqual((await guard.scan()).said, []);
    await sql("UPDATE deeds SET owner = UPPER(owner)", "DELETE FROM notes LIMIT 1");
    await sql("ALTER VIEW shown AS SELECT * FROM deeds WHERE id > 1");
    assert.match(
      (await guard.scan()).said.join("\n"),
      /^append-only notes .*\nclosed deeds 1 owner\ndefinition-changed$/,
    );
    await grantOnly("deeds", ["id", "is_closed"]);
    const { value } = await guardOf(`${kind.toLowerCase()}-less`, home, notaryArgs).call("add", ...all);
    assert.match(JSON.stringify(value), /columns without a grant/);
  });
}

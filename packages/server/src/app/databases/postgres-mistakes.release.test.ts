/** Mistakes in setting up PostgreSQL are corrected, or refused with their cure. */

import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { run, temporaryHome } from "../../../../cli/test-kit/program.ts";
import { openLogInDatabase } from "../../../../notary/src/log/store/open-log-store.ts";
import { origin } from "../../../../notary/test-kit/log/sample-log.ts";
import { openDatabase } from "../../../../platform/src/db/postgres/postgres-database.ts";
import { prepareTables } from "../../../../platform/src/db/shared/shared-tables.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { sharedSchemas } from "../all-schemas.ts";

const postgres = postgresForTests();
const skip = postgres.skip ?? false;

/** A new database with every table and an empty log, and two roles without rights. */
async function setUp(t: TestContext) {
  const [server, home] = [await postgres.server(), temporaryHome(t)];
  const url = await server.createDatabase();
  const database = await openDatabase(url);
  t.after(() => database.close());
  for (const schema of sharedSchemas) await prepareTables(database, schema);
  await (await openLogInDatabase(database, { origin })).close();
  const owner = new URL(url).username;
  const [notary, auditor] = [`${owner}_notary`, `${owner}_audit`];
  for (const role of [notary, auditor])
    await server.sql(url, `CREATE ROLE ${role} LOGIN PASSWORD '${server.password}'`);
  const sql = (text: string): Promise<unknown[][]> => server.sql(url, text);
  const rights = (): Promise<unknown[][]> =>
    sql(`SELECT name, grantee, privilege_type, is_grantable FROM (
      SELECT relname, relacl FROM pg_class WHERE relnamespace = 'attestry'::regnamespace
      UNION ALL SELECT attname, attacl FROM pg_attribute
      UNION ALL SELECT nspname, nspacl FROM pg_namespace) AS objects (name, acl), aclexplode(acl) ORDER BY 1, 2, 3, 4`);
  /** Runs a command, which must end with this exit code, and gives all that it printed. */
  async function attestry(code: number, args: readonly string[], address = url): Promise<string> {
    const ran = await run(args, { home, env: { ATTESTRY_DATABASE: address } });
    assert.equal(ran.code, code, ran.stdout + ran.stderr);
    return ran.stdout + ran.stderr;
  }
  return { url, home, notary, auditor, sql, rights, attestry, grant: ["grant", "--to", notary, "--auditor", auditor] };
}

test("a grant takes away what is too much, and says so", { skip }, async (t) => {
  const { notary, auditor, sql, rights, attestry, grant } = await setUp(t);
  assert.doesNotMatch(await attestry(0, grant), /Took|no longer/);
  const proper = await rights();

  const swapped = await attestry(0, ["grant", "--to", auditor, "--auditor", notary]);
  assert.match(swapped, new RegExp(`Took from ${notary}: DELETE on \\d+ tables; INSERT on \\d+ tables; UPDATE on`));
  assert.match(swapped, new RegExp(`A server that runs as ${notary} can no longer register`));
  await attestry(0, grant);
  assert.deepEqual(await rights(), proper);

  await sql(`GRANT UPDATE (entry), TRUNCATE ON attestry.entry TO ${notary}; GRANT CREATE ON SCHEMA attestry TO ${notary};
    GRANT SELECT ON attestry.head TO ${auditor} WITH GRANT OPTION`);
  const widened = await rights();
  const script = await attestry(0, [...grant, "--dry-run"]);
  assert.deepEqual(await rights(), widened);
  assert.match(script, new RegExp(`^-- Takes from ${notary}: .*TRUNCATE on attestry.entry`, "m"));
  await sql(script);
  assert.deepEqual(await rights(), proper);

  await sql(`GRANT DELETE ON attestry.head TO ${notary}`);
  const { revoked } = JSON.parse(await attestry(0, [...grant, "--json"]));
  assert.deepEqual(revoked, [{ role: notary, right: "DELETE", table: "head" }]);
});

test("a role that would keep too much is refused with the cure, and nothing changes", { skip }, async (t) => {
  const { url, notary, auditor, sql, rights, attestry, grant } = await setUp(t);
  const { pathname, username } = new URL(url);
  await sql(`GRANT ${notary} TO ${auditor}`);
  assert.match(await attestry(2, [...grant, "--dry-run"]), /would still have a notary's rights/);
  await sql(`REVOKE ${notary} FROM ${auditor}`);
  await attestry(0, grant);
  await sql(`CREATE ROLE staff NOINHERIT; CREATE ROLE writers ROLE staff; CREATE ROLE chief SUPERUSER; CREATE ROLE lender;
    GRANT USAGE ON SCHEMA attestry TO lender; GRANT INSERT ON attestry.head TO writers, lender WITH GRANT OPTION`);
  const passOn = (from: string, to: string) => `SET ROLE ${from}; GRANT INSERT ON attestry.head TO ${to}`;
  const cases: readonly (readonly [mistake: string, said: string, hint: string])[] = [
    [
      `GRANT ${notary} TO ${auditor}`,
      `INSERT on \\d+ tables.* member of "${notary}"`,
      `REVOKE ${notary} FROM ${auditor}`,
    ],
    [`GRANT staff TO ${auditor}`, 'INSERT on attestry.head.* member of "staff"', `REVOKE staff FROM ${auditor}`],
    [
      `GRANT pg_write_all_data TO ${auditor}`,
      'member of "pg_write_all_data"',
      `REVOKE pg_write_all_data FROM ${auditor}`,
    ],
    [`GRANT chief TO ${auditor}`, "can change or delete the log's entries", `REVOKE chief FROM ${auditor}`],
    [`ALTER ROLE ${auditor} CREATEROLE`, "may create roles", `ALTER ROLE ${auditor} NOCREATEROLE`],
    [
      `GRANT pg_write_server_files TO ${notary}`,
      "can change or delete the log's entries",
      `REVOKE pg_write_server_files FROM ${notary}`,
    ],
    [
      `ALTER DATABASE ${pathname.slice(1)} OWNER TO ${auditor}`,
      "can change or delete the log's entries",
      `ALTER DATABASE ${pathname.slice(1)} OWNER TO ${username}`,
    ],
    [
      "GRANT DELETE ON attestry.head TO PUBLIC",
      "DELETE on attestry.head.* PUBLIC",
      "REVOKE ALL ON attestry.head FROM PUBLIC",
    ],
    [passOn("lender", auditor), 'from "lender", with CASCADE', "REVOKE ALL ON attestry.head FROM lender CASCADE"],
    [
      `GRANT INSERT ON attestry.head TO ${auditor} WITH GRANT OPTION; ${passOn(auditor, "lender")}`,
      `from "${auditor}", with CASCADE`,
      `REVOKE ALL ON attestry.head FROM ${auditor} CASCADE`,
    ],
  ];
  for (const [mistake, said, hint] of cases) {
    await sql(`GRANT TRUNCATE ON attestry.head TO ${notary}; ${mistake}`);
    const before = await rights();
    assert.match(await attestry(2, grant), new RegExp(said));
    assert.deepEqual(await rights(), before, mistake);
    await sql(hint);
  }
  await attestry(0, grant);
});

test("a grant takes the database from a folder's settings, and asks for the owner's login", { skip }, async (t) => {
  const { url, home, notary, attestry, grant } = await setUp(t);
  mkdirSync(join(home, "notary"));
  const configure = (address: string): void =>
    writeFileSync(join(home, "notary/settings.yaml"), `database: ${address}\n`, { mode: 0o600 });
  const inFolder = [...grant, "--data", "notary"];
  configure(url);
  await attestry(0, inFolder, "");
  configure(Object.assign(new URL(url), { username: notary }).href);
  assert.match(await attestry(2, inFolder, ""), /owner's login into ATTESTRY_DATABASE/);
  await attestry(0, inFolder, url);
});

test("an audit of a missing folder is wrong usage, and a missing key is a finding", { skip }, async (t) => {
  const { home, attestry } = await setUp(t);
  writeFileSync(join(home, "file"), "");
  for (const name of ["nowhere", "file"])
    assert.match(await attestry(2, ["audit", "--data", name]), new RegExp(`no folder .*${name}.* --data`));
  mkdirSync(join(home, "keyless"));
  assert.match(await attestry(1, ["audit", "--data", "keyless"]), /log-ed25519\.pem/);
});

test("a role that may not create the tables is told that there are none yet", { skip }, async (t) => {
  const server = await postgres.server();
  const [empty, other] = [await server.createDatabase(), await server.createDatabase()];
  const database = await openDatabase(Object.assign(new URL(empty), { username: new URL(other).username }).href);
  t.after(() => database.close());
  const message = /^The database has no tables yet\. Start a notary once as the database's owner/;
  await assert.rejects(openLogInDatabase(database, { origin }), { code: "USAGE", message });
});

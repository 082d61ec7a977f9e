/** `attestry grant` gives the roles of docs/set-up/storage.md the privileges that are needed, and no more. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { type CommandResult, run, temporaryHome } from "../../../../cli/test-kit/program.ts";
import { createIssuers } from "../../../../notary/src/log/issuers/issuers.ts";
import { openIssuerStore } from "../../../../notary/src/log/issuers/sql-issuer-store.ts";
import { logSchema } from "../../../../notary/src/log/store/log-schema.ts";
import { openLogInDatabase } from "../../../../notary/src/log/store/open-log-store.ts";
import { anchorsSchema } from "../../../../notary/src/notary/anchoring/anchors-schema.ts";
import { peersSchema } from "../../../../notary/src/notary/peers/peers-schema.ts";
import { appendEntries } from "../../../../notary/test-kit/log/log-store.contract.ts";
import { collectAudit, openSequencer, origin, sampleEntries } from "../../../../notary/test-kit/log/sample-log.ts";
import { openTables } from "../../../../platform/src/db/open-tables.ts";
import { openDatabase } from "../../../../platform/src/db/postgres/postgres-database.ts";
import type { Database } from "../../../../platform/src/db/shared/shared-database.ts";
import { prepareTables } from "../../../../platform/src/db/shared/shared-tables.ts";
import { createStorage, type Storage } from "../../../../platform/src/db/storage.ts";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { openRegisterStore } from "../../../../registers/src/store/register-store.ts";
import { replaceKey } from "../../../../registers/src/store/tables/secret-queries.ts";
import { scanEntries } from "../../../../registers/src/store/tables/step-queries.ts";
import { useRegisters } from "../../../../registers/test-kit/store.contract.ts";
import { openCatalogue } from "../../../../vault/src/catalogue/sql-catalogue.ts";
import { newObjectId } from "../../../../vault/src/objects/object-store.ts";
import { openObjectStore } from "../../../../vault/src/objects/open-object-store.ts";
import { addObject } from "../../../../vault/test-kit/catalogue.contract.ts";
import { storeObject } from "../../../../vault/test-kit/segments.ts";
import { createIssuer, refusal } from "../../../test-kit/notary.ts";
import { sharedSchemas } from "../all-schemas.ts";
import { type StorageSubject, storageChecks } from "../checks/storage-checks.ts";
import { openAccessStore } from "../upgrade/legacy-files.ts";

const postgres = postgresForTests();
const skip = postgres.skip ?? false;
const page = readFileSync(join(import.meta.dirname, "../../../../../docs/set-up/storage.md"), "utf8");

const storageOn = (database: Database): Storage => createStorage(dataFolder("no-data-folder"), database);

/** Extracts from the manual the SQL statements that follow the comment with this name. */
function documented(name: string): string {
  const marked = page.match(
    new RegExp(`<!-- ${name}: run by \\S*roles\\.full\\.test\\.ts -->\n *\`\`\`sql\n(.*?)\`\`\``, "s"),
  );
  assert.ok(marked?.[1], `docs/set-up/storage.md has no statements marked "${name}"`);
  return marked[1];
}

const grant = (t: TestContext, url: string, ...args: string[]): Promise<CommandResult> =>
  run(["grant", ...args], { home: temporaryHome(t), env: { ATTESTRY_DATABASE: url } });

async function granted(running: Promise<CommandResult>): Promise<string> {
  const { code, stdout, stderr } = await running;
  assert.equal(code, 0, stderr);
  return stdout;
}

/** A new database, in which its owner has created the tables of these schemas. */
async function databaseWith(schemas: typeof sharedSchemas): Promise<string> {
  const url = await (await postgres.server()).createDatabase();
  const database = await openDatabase(url);
  await Array.fromAsync(schemas, (schema) => prepareTables(database, schema)).finally(database.close);
  return url;
}

/** All that the role was granted in the schema `attestry`, such as "SELECT entry". */
async function rightsOf(url: string, role: string): Promise<string[]> {
  const rows = await (await postgres.server()).sql(
    url,
    `SELECT pg_get_userbyid(grantee), privilege_type || ' ' || name FROM (
      SELECT relname AS name, relacl AS acl FROM pg_class WHERE relnamespace = 'attestry'::regnamespace
      UNION ALL SELECT nspname, nspacl FROM pg_namespace WHERE nspname = 'attestry') AS objects, aclexplode(acl)`,
  );
  return rows.flatMap(([to, right]) => (to === role ? String(right) : [])).sort();
}

test("the granted privileges are sufficient for a notary and an audit, and allow no more", { skip }, async (t) => {
  const server = await postgres.server();
  // A hosted server, such as Amazon RDS, gives its customer no superuser.
  await server.sql(
    "postgres://x/postgres",
    `CREATE ROLE customer LOGIN CREATEROLE CREATEDB PASSWORD '${server.password}'`,
  );
  const administrator = await openDatabase(`postgres://customer:${server.password}@127.0.0.1:${server.port}/postgres`);
  t.after(() => administrator.close());
  for (const statement of documented("roles").trim().split("\n")) {
    await administrator.query(statement.replace("…", server.password));
  }
  const address = (role: string): string => `postgres://${role}:${server.password}@127.0.0.1:${server.port}/attestry`;
  const connect = async (role: string): Promise<Database> => {
    const database = await openDatabase(address(role));
    t.after(() => database.close());
    return database;
  };
  const open = async (database: Database) => {
    const storage = storageOn(database);
    const all = {
      store: await openLogInDatabase(database, { origin }),
      issuers: await openIssuerStore(storage),
      objects: await openObjectStore(storage),
      catalogue: await openCatalogue(storage),
      registers: await openRegisterStore(storage),
      access: await openAccessStore(storage),
      anchors: await openTables(storage, anchorsSchema),
      peers: await openTables(storage, peersSchema),
    };
    for (const one of Object.values(all)) t.after(() => one.close());
    return all;
  };

  const notary = await connect("attestry");
  await assert.rejects(openLogInDatabase(notary, { origin }), refusal("USAGE"), "it makes no tables");
  const owner = await connect("attestry_owner");
  const grantAll = () =>
    granted(grant(t, address("attestry_owner"), "--to", "attestry", "--auditor", "attestry_audit"));
  const needsGrant = { code: "USAGE", message: /attestry grant/ };
  await prepareTables(owner, logSchema);
  await assert.rejects(openLogInDatabase(notary, { origin }), needsGrant, "it was granted nothing yet");
  await grantAll();
  await open(owner);
  await assert.rejects(openRegisterStore(storageOn(notary)), needsGrant, "their tables are newer than the grant");
  await grantAll();

  const { store, issuers, objects, catalogue, registers, access } = await open(notary);
  await access.removeAction(await access.addAction(new Uint8Array(1)));
  const sequencer = await openSequencer(store);
  await sequencer.submit(sampleEntries(300));
  await store.putCosigned(300, new Uint8Array(9));
  await store.putCosigned(300, sequencer.head.note);
  const enrolled = await createIssuers(issuers, () => 1);
  const { id } = await enrolled.addKey(createIssuer().signer.publicKey);
  await enrolled.revoke(id, "left");
  await issuers.putChain(new Uint8Array(32), [new Uint8Array(3)]);
  const object = newObjectId();
  await storeObject(objects, object, [new Uint8Array(5)]);
  await objects.remove(object);
  const stored = await addObject(catalogue);
  await catalogue.addEvent({
    objectId: stored.id,
    sequence: 1,
    event: new Uint8Array(1),
    statement: new Uint8Array(1),
  });
  await catalogue.withdrawEvent(stored.id, 1);
  await catalogue.addLabel(stored.id, "file", new Uint8Array(1));
  await catalogue.removeLabel(stored.id);
  await useRegisters(registers);
  const key = { wrappedKey: new Uint8Array(2), extraSecrets: [] };
  await registers.withWriteLock(
    () => replaceKey(registers, { ...key, reencrypt: (digest, sealed) => ({ digest, sealed, lookUp: undefined }) }),
    async () => {},
  );
  for (const forbidden of [
    "DELETE FROM register_step",
    "UPDATE register_rules SET content = ''",
    "UPDATE entry SET entry = ''",
    "DELETE FROM entry",
    "DELETE FROM head",
    "UPDATE head SET time = 1",
    "DELETE FROM issuer",
    "DELETE FROM anchor",
    "DELETE FROM access_credential",
    "DROP TABLE log",
    "UPDATE part SET version = 9",
    "TRUNCATE seen",
  ]) {
    const error = await notary.query(forbidden).then(
      () => undefined,
      (error) => error.data.sqlState,
    );
    assert.equal(error, "42501", forbidden);
  }

  const reader = await connect("attestry_audit");
  const storage = storageOn(reader);
  const audit = await openLogInDatabase(reader, { readOnly: true });
  const audited = [
    await openObjectStore(storage, { readOnly: true }),
    await openCatalogue(storage, { readOnly: true }),
    await openRegisterStore(storage, { readOnly: true }),
  ] as const;
  for (const one of [audit, ...audited]) t.after(() => one.close());
  assert.deepEqual(await audited[0].check(), []);
  assert.equal((await audited[1].readObject(stored.id))?.id, stored.id);
  assert.equal((await scanEntries(audited[2], -1, 9)).length, 1);
  assert.deepEqual((await collectAudit(audit)).findings, []);
  await assert.rejects(appendEntries(audit, sampleEntries(1, "forbidden")), refusal("UNAVAILABLE_STORAGE"));
});

test("roles of any name get exactly what the schemas declare, from the command or its SQL", { skip }, async (t) => {
  const server = await postgres.server();
  const [notary, auditor] = [`County's "Notary"; --`, "Prüfer $1"];
  await server.sql("postgres://x/postgres", `CREATE ROLE "County's ""Notary""; --"; CREATE ROLE "Prüfer $1"`);
  const tables = sharedSchemas
    .flatMap((schema) => Object.entries(schema.tables))
    .map(([name, { allowedChanges, sharedName = name }]) => ({ name: sharedName, may: allowedChanges }))
    .concat({ name: "part", may: [] });
  const reading = ["USAGE attestry", ...tables.map(({ name }) => `SELECT ${name}`)];
  const writing = tables.flatMap(({ name, may }) => ["INSERT", ...may].map((verb) => `${verb} ${name}`));
  const wanted = [[...reading, ...writing].sort(), reading.toSorted()];
  const rights = async (url: string) => [await rightsOf(url, notary), await rightsOf(url, auditor)];
  const roles = ["--to", notary, "--auditor", auditor];

  const direct = await databaseWith(sharedSchemas);
  for (const time of ["first", "second"]) {
    await granted(grant(t, direct, ...roles));
    assert.deepEqual(await rights(direct), wanted, time);
  }

  const byHand = await databaseWith(sharedSchemas);
  const stranger = Object.assign(new URL(byHand), { username: new URL(direct).username }).href;
  const script = await granted(grant(t, byHand, ...roles, "--dry-run"));
  assert.equal(await granted(grant(t, stranger, ...roles, "--dry-run")), script);
  assert.deepEqual(await rights(byHand), [[], []]);
  await server.sql(byHand, script);
  assert.deepEqual(await rights(byHand), wanted);
});

test("a grant that cannot be completed says why, and gives nothing", { skip }, async (t) => {
  const server = await postgres.server();
  const [empty, url] = [await databaseWith([]), await databaseWith([logSchema])];
  const [other, owner] = [new URL(empty).username, new URL(url).username];
  const refused = async (address: string, args: readonly string[], said: RegExp): Promise<void> => {
    const { code, stderr } = await grant(t, address, "--to", "clerk", ...args);
    assert.equal(code, 2, stderr);
    assert.match(stderr, said);
    assert.deepEqual(await rightsOf(url, "clerk"), []);
  };
  await server.sql(url, `CREATE ROLE clerk; CREATE ROLE deputy NOINHERIT IN ROLE ${owner}`);
  await refused(empty, [], /no tables .* Start a notary once/);
  for (const missing of ["nobody", "public", "Clerk"])
    await refused(url, ["--auditor", missing], new RegExp(`no role "${missing}".* CREATE ROLE "${missing}"`));
  for (const mighty of [owner, "admin", "deputy"])
    await refused(url, ["--auditor", mighty], /can change or delete the log's entries/);
  // With these rights, PostgreSQL would answer each GRANT with a warning only.
  await granted(grant(t, url, "--auditor", other));
  await refused(Object.assign(new URL(url), { username: other }).href, [], /does not own .* --dry-run/);

  // The server fails the last statement.
  await server.sql(
    url,
    `CREATE FUNCTION fail() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN
      IF current_query() LIKE 'GRANT SELECT ON ALL%' THEN RAISE EXCEPTION 'failed'; END IF; END $$;
    CREATE EVENT TRIGGER failing ON ddl_command_end EXECUTE FUNCTION fail()`,
  );
  assert.notEqual((await grant(t, url, "--to", "clerk", "--auditor", other)).code, 0);
  assert.deepEqual(await rightsOf(url, "clerk"), []);
});

test("the doctor names the statements with which the owner adds missing indexes", { skip }, async (t) => {
  const database = await openDatabase(await databaseWith(sharedSchemas));
  t.after(() => database.close());
  const indexes = () => database.query("SELECT indexdef FROM pg_indexes WHERE tablename = 'vault_object' ORDER BY 1");
  const before = await indexes();
  await database.query("DROP INDEX vault_object_by_state, vault_object_by_record_class_state");
  const said = JSON.stringify(await storageChecks["indexes"]?.({ storage: storageOn(database) } as StorageSubject));
  for (const [statement] of said.matchAll(/CREATE INDEX CONCURRENTLY [^;]+/g)) await database.query(statement);
  assert.deepEqual(await indexes(), before);
});

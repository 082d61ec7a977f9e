// Whatever can change or hide a write in a shared database is named by the audit, and removed by the repair.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { checkDatabaseFiles } from "../../../../notary/src/log/audit/check-database-files.ts";
import { createStorage } from "../../../../platform/src/db/storage.ts";
import { createDataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { recordingDatabase } from "../../../../platform/test-kit/sqlserver/recorder.ts";
import { findingsOf, startFullNotary } from "../../../test-kit/backup.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";
import { allSchemas } from "../all-schemas.ts";
import { repair } from "./repair.ts";
import { createRepairEvidence } from "./repair-evidence.ts";
import { dropForeignCode } from "./repair-files.ts";

const postgres = postgresForTests();

/** The statements that plant it, and how the audit names it. */
const plants: readonly (readonly [statements: string, named: string])[] = [
  [
    `CREATE FUNCTION public.keep() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
    CREATE TRIGGER "ke""ep" BEFORE DELETE ON register_secret FOR EACH ROW EXECUTE FUNCTION public.keep()`,
    'the trigger "ke"ep" on the table register_secret',
  ],
  ["CREATE RULE stay AS ON DELETE TO segment DO INSTEAD NOTHING", 'the rule "stay" on the table segment'],
  ["CREATE POLICY hide ON vault_label USING (true)", 'the policy "hide" on the table vault_label'],
  ["ALTER TABLE cosigned ENABLE ROW LEVEL SECURITY", 'the setting "row level security" on the table cosigned'],
  ["ALTER TABLE access_session SET UNLOGGED", 'the setting "unlogged" on the table access_session'],
  ["CREATE TABLE public.child () INHERITS (issuer)", 'the inheriting table "public.child" on the table issuer'],
  [
    "CREATE TABLE public.parent (); ALTER TABLE anchor INHERIT public.parent",
    'the parent table "public.parent" on the table anchor',
  ],
  [
    `CREATE TABLE public.lever (size bigint PRIMARY KEY);
    ALTER TABLE cosigned ADD CONSTRAINT pull FOREIGN KEY (size) REFERENCES public.lever ON DELETE CASCADE`,
    'the foreign key "pull" on the table cosigned',
  ],
  ["CREATE VIEW peek AS SELECT * FROM head", 'the view "peek"'],
  ["CREATE FUNCTION same(bytea, text) RETURNS boolean LANGUAGE sql AS 'SELECT true'", 'the function "same"'],
  ["CREATE OPERATOR === (LEFTARG = bytea, RIGHTARG = text, FUNCTION = same)", 'the operator "==="'],
];

test("triggers, rules, policies and their like are named and removed", { skip: postgres.skip ?? false }, async (t) => {
  const cluster = await postgres.server();
  const database = await cluster.createDatabase();
  const { server } = await startFullNotary(t, { database });
  await server.close();
  const where = { data: server.data, database };
  assert.deepEqual(await findingsOf(where), []);
  const owner = new URL(database).username;
  const plant = (statements: string) => cluster.sql(database, `SET search_path = attestry; ${statements}; SELECT`);
  await plant(
    `GRANT CREATE ON SCHEMA public TO ${owner}; SET ROLE ${owner}; ${plants.map(([text]) => text).join(";")}`,
  );

  const expected = plants.map(([, named]) => named).sort();
  const found = (await findingsOf(where)).map(
    (message) => /^The database has (.*), which the notary/.exec(message)?.[1],
  );
  assert.deepEqual(found.sort(), expected);
  const { ok, mended, evidence } = await repair(where);
  assert.deepEqual([ok, mended.sort()], [true, expected.map((named) => `${named}, which is removed`)]);
  assert.match(readFileSync(evidence ?? "", "utf8"), /BEGIN RETURN NULL; END/);

  await plant("CREATE VIEW foreign_view AS SELECT 1; CREATE FUNCTION theirs() RETURNS int LANGUAGE sql AS 'SELECT 1'");
  // The owner of the schema may remove what others have put there.
  assert.equal((await repair(where)).ok, true);
});

test("a trigger that SQL Server lists is named, kept as evidence and dropped", async (t) => {
  const removal = "DROP TRIGGER attestry.[keep]";
  const trigger = { type: "trigger", name: "keep", table: "register_secret", definition: "AS RETURN", removal };
  const sent = new Map();
  const database = await recordingDatabase("planted", sent, (text) => (text.includes("sys.triggers") ? [trigger] : []));
  t.after(() => database.close());
  const data = temporaryFolder(t);
  const [storage, evidence] = [createStorage(createDataFolder(data), database), createRepairEvidence(data)];
  const named = 'the trigger "keep" on the table register_secret';
  assert.deepEqual(
    (await checkDatabaseFiles(storage, allSchemas)).map(({ message }) => message),
    [`The database has ${named}, which the notary did not create. Run attestry repair.`],
  );
  assert.deepEqual((await dropForeignCode(storage, evidence)).mended, [`${named}, which is removed`]);
  assert.ok(sent.has(removal));
  assert.match(readFileSync(evidence.path ?? "", "utf8"), /AS RETURN/);
});

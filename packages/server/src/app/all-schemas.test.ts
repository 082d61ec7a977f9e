/** The list of tables is complete, and the roles' rights follow from it. */

import assert from "node:assert/strict";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { anchorCollection } from "../../../notary/src/notary/anchoring/anchor-collection.ts";
import { migrate } from "../../../platform/src/db/sql/migrate.ts";
import type { DatabaseSchema } from "../../../platform/src/db/sql/schema-types.ts";
import { createSqliteTables } from "../../../platform/src/db/sqlite/sqlite-tables.ts";
import { vaultCollections } from "../../../vault/src/collections/index.ts";
import { recordGrant } from "../../test-kit/sqlserver/grant-statements.ts";
import { allStatements } from "../../test-kit/sqlserver/statements.ts";
import { allSchemas, sharedSchemas } from "./all-schemas.ts";
import { auditedCollections } from "./audited-collections.ts";

/** The notary's privileges besides SELECT and INSERT, by each table's name in a shared database. */
function rightsIn(some: readonly DatabaseSchema[]): Map<string, readonly string[]> {
  return new Map(
    some.flatMap(({ tables }) =>
      Object.entries(tables).map(([name, one]) => [one.sharedName ?? name, one.allowedChanges]),
    ),
  );
}

const statements = (await allStatements()).map(({ name, text }) => ({ name, text: text.replaceAll('"', "") }));

test("the migrations create the tables that the list declares, and no others", async () => {
  const created = statements.flatMap(({ text }) => /^create table attestry\.(\w+)/i.exec(text)?.[1] ?? []);
  assert.deepEqual(created.sort(), [...rightsIn(sharedSchemas).keys(), "part"].sort());
  for (const schema of allSchemas.filter(({ file }) => file !== undefined)) {
    using database = new DatabaseSync(":memory:");
    const tables = createSqliteTables(database, schema);
    await tables.durably(() => migrate(schema, tables));
    const rows = database
      .prepare("SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*'")
      .all();
    const found = rows.map(({ name }) => String(name));
    const copied = Object.keys(schema.tables).filter(
      (name) => found.includes(name) || !schema.tables[name]?.isNotCopied,
    );
    assert.deepEqual(found.sort(), copied.sort(), schema.name);
  }
});

test("every table is a declared collection, unless its part has an audit and a repair of its own", () => {
  const own = ["log", "objects", "registers"];
  const declared = [...auditedCollections, ...vaultCollections, anchorCollection].map(
    ({ schema, table }) => `${schema.name}.${table}`,
  );
  const tables = allSchemas
    .filter(({ name }) => !own.includes(name))
    .flatMap(({ name, tables, versionTable }) =>
      Object.keys(tables).flatMap((table) => (table === versionTable ? [] : `${name}.${table}`)),
    );
  assert.deepEqual(
    tables.filter((table) => !declared.includes(table)),
    [],
  );
});

test("no statement of a running notary needs a privilege that the list lacks", () => {
  const rights = rightsIn(sharedSchemas);
  const changes = statements
    .filter(({ name }) => !name.includes("migration"))
    .flatMap(({ text }) => [...text.matchAll(/\b(update|delete)(?: top \(@\d\))?(?: from)? attestry\.(\w+)/gi)]);
  assert.ok(changes.length > 50);
  const lacking = changes.filter(([, verb = "", table = ""]) => !rights.get(table)?.includes(verb.toUpperCase()));
  assert.deepEqual(
    lacking.map(([text]) => text),
    [],
  );
});

test("on SQL Server, one transaction grants exactly what the list declares", async () => {
  const rights = rightsIn(sharedSchemas);
  const { sent, script } = await recordGrant([...rights.keys()], { notary: "no]tary", auditor: "audit" });
  const grants = [
    "GRANT SELECT, INSERT ON SCHEMA::attestry TO [no]]tary]",
    "GRANT EXECUTE ON TYPE::attestry.list TO [no]]tary]",
    ...[...rights].flatMap(([table, may]) =>
      may.length === 0 ? [] : `GRANT ${may.join(", ")} ON attestry.${table} TO [no]]tary]`,
    ),
    "GRANT SELECT ON SCHEMA::attestry TO [audit]",
    "GRANT EXECUTE ON TYPE::attestry.list TO [audit]",
    "GRANT VIEW DEFINITION TO [audit]",
  ];
  const transaction = ["BEGIN TRANSACTION", ...grants, "COMMIT TRANSACTION"];
  assert.deepEqual(
    sent.filter((text) => !text.startsWith("SELECT")),
    transaction,
  );
  assert.deepEqual(
    script,
    ["SET XACT_ABORT ON", ...transaction].map((text) => `${text};`),
  );
  assert.doesNotMatch(script.join("\n"), /attestry\.(entry|head) /);
});

test("on SQL Server, a right that is too much is revoked, or refused if it comes from a role", async () => {
  const { sent } = await recordGrant(["entry"], { auditor: "audit" }, [
    ["SELECT", null, "owner", "audit"],
    ["INSERT", null, "owner", "audit"],
    ["DELETE", "peer", "owner", "audit"],
  ]);
  assert.deepEqual(
    sent.filter((text) => text.startsWith("REVOKE")),
    ["REVOKE INSERT ON SCHEMA::attestry FROM [audit]", "REVOKE DELETE ON attestry.[peer] FROM [audit]"],
  );
  const refused = recordGrant(["entry"], { notary: "notary" }, [["DELETE", "entry", "member", "staff"]]);
  await assert.rejects(refused, { code: "USAGE", message: /DELETE on attestry.entry. It is a member of \[staff\]/ });
});

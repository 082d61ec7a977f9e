/** Audits databases apart from their rows: SQLite's pages and tables, and code that the notary did not put there. */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { isAttestryError } from "@attestry/core";
import {
  checkPages,
  type DatabaseSchema,
  describeForeignCode,
  findForeignCode,
  replacesTable,
  type Storage,
  toStorageError,
} from "@attestry/platform/internal/db";
import { createSqliteTables, migrate, readVersion } from "@attestry/platform/internal/sql";
import { openReadOnly } from "@attestry/platform/internal/sqlite";
import type { AuditFinding } from "./finding.ts";

export interface DatabaseFile {
  readonly file: string;
  /** The tables that it must have; for a schema, those that its migrations create up to the file's version. */
  readonly tables: readonly string[] | DatabaseSchema;
  readonly triggers?: KnownTriggers;
}

/** The triggers that each file may have: the SHA-256 of their texts, in hexadecimal. */
export type KnownTriggers = Readonly<Record<string, readonly string[]>>;

/**
 * Checks a shared database, and each SQLite file that exists. A missing file is reported by the part of the audit that needs it.
 * @throws UNAVAILABLE_STORAGE
 */
export async function checkDatabaseFiles(
  { folder: { folder }, isShared, database }: Storage,
  schemas: readonly DatabaseSchema[],
  triggers: KnownTriggers = {},
): Promise<AuditFinding[]> {
  const foreignObjects = database === undefined ? [] : await findForeignCode(database);
  const findings = foreignObjects.map((foreignObject): AuditFinding => {
    const { type, name, table } = foreignObject;
    const hint = replacesTable(foreignObject, schemas)
      ? "Put the table back, or restore a backup."
      : "Run attestry repair.";
    const message = `The database has ${describeForeignCode(foreignObject)}, which the notary did not create. ${hint}`;
    return {
      code: "foreign-code",
      params: { name },
      record: "storage",
      problem: "extra",
      at: { type, name, table },
      message,
    };
  });
  for (const schema of schemas) {
    const file = schema.file?.name;
    if (file === undefined || (isShared && !schema.isLocal) || !existsSync(join(folder, file))) continue;
    findings.push(...(await checkDatabaseFile(folder, { file, tables: schema, triggers })));
  }
  return findings;
}

/** @throws UNAVAILABLE_STORAGE */
export async function checkDatabaseFile(folder: string, databaseFile: DatabaseFile): Promise<AuditFinding[]> {
  try {
    using database = openReadOnly(join(folder, databaseFile.file));
    return await checkDatabase(database, databaseFile);
  } catch (cause) {
    const error = toStorageError(cause, folder);
    if (!isAttestryError(error) || error.code !== "FATAL_CORRUPT") throw error;
    return [fileFinding(databaseFile.file, "unreadable", `is damaged: ${(cause as Error).message}`)];
  }
}

async function checkDatabase(
  database: DatabaseSync,
  { file, tables, triggers }: DatabaseFile,
): Promise<AuditFinding[]> {
  const findings: AuditFinding[] = [];
  const objects = database.prepare("SELECT lower(type) AS type, name, sql FROM sqlite_schema").all();
  const hasOwnCheck = "migrations" in tables ? tables.file?.hasOwnCheck : undefined;
  const requiredTables = "migrations" in tables ? await listExpectedTables(database, tables) : tables;
  const missingTables = requiredTables.filter(
    (table) => !objects.some(({ type, name }) => type === "table" && name === table),
  );
  if (missingTables.length > 0)
    findings.push(fileFinding(file, "missing", `lacks these tables: ${missingTables.join(", ")}`));
  // Triggers are reported, since one could undo a revocation later although every row is correct today.
  for (const { type, name, sql } of objects) {
    if (type !== "view" && type !== "trigger") continue;
    if (triggers?.[file]?.includes(createHash("sha256").update(String(sql)).digest("hex"))) continue;
    const hint = file.includes("/") || file === "witness.db" ? "Restore it from a backup." : "Run attestry repair.";
    const message = `${file} has the ${type} "${name}", which the notary did not create. ${hint}`;
    findings.push({
      code: "foreign-code",
      params: { name: String(name) },
      record: "storage",
      problem: "extra",
      at: { file, type, name: String(name) },
      message,
    });
  }
  if (hasOwnCheck) return findings;
  const [damage] = checkPages(database);
  return damage === undefined
    ? findings
    : [...findings, fileFinding(file, "unreadable", `is damaged: ${damage.split("\n").at(-1)}`)];
}

/**
 * Finds the tables that the file should have, by running the migrations in memory. If the file names no version, or an
 * unknown one, the first version's tables are expected.
 */
async function listExpectedTables(database: DatabaseSync, schema: DatabaseSchema): Promise<string[]> {
  const storedVersion = await readVersion(schema, createSqliteTables(database, schema)).catch(() => 0); // harmless: reported
  using modelDatabase = new DatabaseSync(":memory:");
  const tables = createSqliteTables(modelDatabase, schema);
  await tables.durably(() => migrate(schema, tables, { version: Math.max(storedVersion, 1) }));
  const rows = modelDatabase.prepare("SELECT name FROM sqlite_schema WHERE type = 'table'").all();
  return rows
    .map(({ name }) => String(name))
    .filter((name) => name in schema.tables && !schema.tables[name]?.isOptional);
}

function fileFinding(file: string, problem: AuditFinding["problem"], description: string): AuditFinding {
  return {
    code: "file-damaged",
    params: { file },
    record: "storage",
    problem,
    at: { file },
    message: `${file} ${description}. Restore it from a backup.`,
  };
}

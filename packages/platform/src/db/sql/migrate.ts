/**
 * Runs numbered migrations. Kysely's migrator is not used, because it needs its own tables and write access at every
 * start. Here a notary with a current schema only reads the version, which is stored where earlier releases stored it.
 */
import { AttestryError } from "@attestry/core";
import { sql } from "kysely";
import { versionsTable } from "./create-kysely.ts";
import { createMigrator } from "./migrator.ts";
import type { AnyTables, DatabaseSchema, Sql, Tables } from "./schema-types.ts";

/** The number of the last migration that ran; 0 for none. @throws FATAL_VERSION when a newer program wrote the tables */
export async function readVersion(schema: DatabaseSchema, tables: Sql<AnyTables>): Promise<number> {
  return checkVersion(schema, Number(await readStoredVersion(schema, tables)));
}

/** @throws FATAL_VERSION when this program does not know the version */
export function checkVersion(schema: DatabaseSchema, storedVersion: number): number {
  const latestVersion = schema.migrations.length;
  if (storedVersion >= 0 && storedVersion <= latestVersion) return storedVersion;
  const message = `${schema.title} has schema version ${storedVersion}; this program supports versions up to ${latestVersion}. It was written by a newer Attestry, which you need to use, or is damaged.`;
  throw new AttestryError("FATAL_VERSION", message, { data: { found: storedVersion, known: latestVersion } });
}

/** Whether a program that only reads can use tables of this version as they are. */
export function isReadable({ migrations }: DatabaseSchema, version: number): boolean {
  return migrations.slice(version).every(({ isOptionalForReaders }) => isOptionalForReaders);
}

export interface MigrateOptions {
  /** The last migration to run; default: all. */
  readonly version?: number | undefined;
  /**
   * Runs first in the transaction, and locks other processes out until it ends. SQLite's transactions do that anyway.
   */
  lock?(tx: Sql<AnyTables>): Promise<void>;
}

/** Runs the pending migrations, all or none. Safe to call from several processes at once. @throws as `readVersion` */
export function migrate(
  schema: DatabaseSchema,
  tables: Pick<Tables<AnyTables>, "transaction">,
  { version = schema.migrations.length, lock }: MigrateOptions = {},
): Promise<void> {
  return tables.transaction(async (tx) => {
    await lock?.(tx);
    const storedVersion = await readVersion(schema, tx);
    if (storedVersion >= version) return; // another process migrated first
    const migrator = createMigrator(schema, tx);
    for (const migration of schema.migrations.slice(storedVersion, version)) await migration.up(migrator);
    await writeVersion(schema, tx, storedVersion, version);
  });
}

async function readStoredVersion(schema: DatabaseSchema, tables: Sql<AnyTables>): Promise<unknown> {
  const { db, dialect } = tables;
  const { name, versionTable } = schema;
  if (versionTable === undefined && dialect.name === "sqlite")
    return (await sql<{ user_version: number }>`pragma user_version`.execute(db)).rows[0]?.user_version;
  const table = versionTable ?? versionsTable;
  if (!(await createMigrator(schema, tables).hasTable(table))) return 0;
  const query = db.selectFrom(table).select("version");
  const row = await (versionTable === undefined ? query.where("name", "=", name) : query).executeTakeFirst();
  return row?.version ?? 0;
}

async function writeVersion(
  schema: DatabaseSchema,
  tx: Sql<AnyTables>,
  previousVersion: number,
  version: number,
): Promise<void> {
  const { db, dialect } = tx;
  const { name, versionTable, file } = schema;
  const { run } = createMigrator(schema, tx);
  if (dialect.name === "sqlite" && file?.applicationId) await run(`pragma application_id = ${file.applicationId}`);
  if (versionTable !== undefined) {
    await db.deleteFrom(versionTable).execute();
    await db.insertInto(versionTable).values({ version }).execute();
  } else if (dialect.name === "sqlite") await run(`pragma user_version = ${version}`);
  else if (previousVersion === 0) await db.insertInto(versionsTable).values({ name, version }).execute();
  else await db.updateTable(versionsTable).set({ version }).where("name", "=", name).execute();
}

/** A schema's tables in a shared database, where all are in the SQL schema `attestry`. */
import { AttestryError } from "@attestry/core";
import { sql } from "kysely";
import { createKysely, versionsTable } from "../sql/create-kysely.ts";
import { postgres, sqlServer } from "../sql/dialect.ts";
import { isReadable, migrate, readVersion } from "../sql/migrate.ts";
import { createMigrator } from "../sql/migrator.ts";
import type { AnyTables, DatabaseSchema, OpenTablesOptions, Sql, Tables } from "../sql/schema-types.ts";
import { checkNoOlderNotary } from "./older-notaries.ts";
import { type Database, openWithNewHandle } from "./shared-database.ts";
import { createSharedDriver } from "./shared-driver.ts";
import { migrationLock } from "./version-watch.ts";

/** Maximum attempts for a transaction when the server rolls it back as a deadlock victim. */
const maxAttempts = 5;
/** Milliseconds that a statement of a migration may take. */
const migrationTimeoutMs = 3_600_000;

/** Opens the schema's tables on a separate handle of the shared database. @throws as `prepareTables` */
export function openSharedTables<DB>(
  shared: Database,
  schema: DatabaseSchema<DB>,
  options?: OpenTablesOptions,
): Promise<Tables<DB>> {
  return openWithNewHandle(shared, async (database) => {
    await prepareTables(database, schema, options);
    return createSharedTables(database, schema);
  });
}

/**
 * Creates or migrates the tables. If they are current, it needs only the right to read.
 * @throws NOT_FOUND when `readOnly` and they do not exist; FATAL_VERSION when a newer program wrote them; USAGE when
 *   they need a migration and the user may not run it; CONFLICT_LOCKED when they need one while an older notary
 *   is running; UNAVAILABLE_STORAGE
 */
export async function prepareTables(
  database: Database,
  schema: DatabaseSchema,
  options: OpenTablesOptions = {},
): Promise<void> {
  const { readOnly = false, version = schema.migrations.length } = options;
  const storedVersion = await readVersion(schema, createSharedTables(database, schema)).catch(failToOpen(database));
  if (readOnly && storedVersion === 0)
    throw new AttestryError("NOT_FOUND", `The database has no tables of the part "${schema.name}".`);
  if (readOnly && !isReadable(schema, storedVersion)) throw createNeedsOwnerError(schema, storedVersion);
  if (!readOnly && storedVersion < version) await migrateTables(database, schema, storedVersion, version);
  database.versionWatch?.add(schema);
}

/**
 * Lets a notary refuse before it has written anything, rather than when it comes to the schema that needs a migration.
 * @throws CONFLICT_LOCKED when one does while an older notary is running; as `prepareTables`
 */
export async function checkMayMigrate(database: Database, schemas: readonly DatabaseSchema[]): Promise<void> {
  async function needsMigration(schema: DatabaseSchema): Promise<boolean> {
    const storedVersion = await readVersion(schema, createSharedTables(database, schema));
    return storedVersion > 0 && storedVersion < schema.migrations.length; // a notary may never need some of the schemas
  }
  const needsAny = async (): Promise<boolean> => (await Array.fromAsync(schemas, needsMigration)).includes(true);
  await checkNoOlderNotary(database, schemas, needsAny).catch(failToOpen(database));
}

function failToOpen({ errors }: Database): (error: unknown) => never {
  return (error) => {
    throw errors.translateOpen(error);
  };
}

async function migrateTables(
  database: Database,
  schema: DatabaseSchema,
  storedVersion: number,
  version: number,
): Promise<void> {
  const fail = failToOpen(database);
  await checkNoOlderNotary(database, [schema]).catch(fail);
  await migrate(schema, createSharedTables(database, schema, migrationTimeoutMs), {
    version,
    lock: (tx) => lockForMigration(schema, tx),
  })
    .catch(fail)
    .catch((error: AttestryError) => {
      // If the tables exist, a USAGE error means a missing privilege. Creating them, as for a feature that is new in
      // this version, can also fail for other reasons, so then the server's error code must be 42501 (no privilege).
      const isDenied = storedVersion > 0 || error.data?.["sqlState"] === "42501";
      throw isDenied && error.code === "USAGE" ? createNeedsOwnerError(schema, storedVersion, error) : error;
    });
}

/** Wraps a database handle without checking or migrating its tables. Closing the result closes the handle. */
export function createSharedTables<DB>(database: Database, schema: DatabaseSchema<DB>, timeoutMs?: number): Tables<DB> {
  const dialect = database.kind === "postgres" ? postgres : sqlServer;
  const db = createKysely<DB>(schema, dialect, createSharedDriver(database, schema, timeoutMs));
  const transaction: Tables<DB>["transaction"] = async (change) => {
    for (let retriesLeft = maxAttempts - 1; ; retriesLeft--) {
      try {
        return await db.transaction().execute((trx) => change({ db: trx, dialect }));
      } catch (error) {
        if (retriesLeft === 0 || !database.errors.isDeadlockVictim(error)) throw error;
      }
    }
  };
  return {
    db,
    dialect,
    transaction,
    bulkTransaction: transaction,
    awaitReaders: async () => {},
    durably: (action) => action(), // each write resolves once it is durable
    purge: async () => {}, // docs/reference/deployment.md#databases says how the server handles overwritten data
    check: async () => [],
    close: () => database.close(),
  };
}

/** Waits for another process that migrates, then creates the SQL schema and the table of versions if they are missing. */
async function lockForMigration(schema: DatabaseSchema, tx: Sql<AnyTables>): Promise<void> {
  const migrator = createMigrator(schema, tx);
  if (tx.dialect.name === "postgres") {
    // The limit of silence stays, so that a process that freezes here loses the lock.
    const timeouts = ["statement_timeout", "lock_timeout"];
    await migrator.run(...timeouts.map((name) => `SET LOCAL ${name} = ${migrationTimeoutMs}`));
    await migrator.run(`SELECT pg_advisory_xact_lock(${migrationLock.postgres})`);
    // CREATE SCHEMA IF NOT EXISTS would need the right to create a schema, even if this one exists.
    const { rows } = await sql`SELECT 1 FROM pg_namespace WHERE nspname = 'attestry'`.execute(tx.db);
    if (rows.length === 0) await migrator.run("CREATE SCHEMA attestry");
  } else {
    const { rows } = await sql<{ result: number }>`DECLARE @result int;
      EXEC @result = sp_getapplock @Resource = N'${sql.raw(migrationLock.sqlserver)}', @LockMode = N'Exclusive', @LockOwner = N'Transaction', @LockTimeout = 15000;
      SELECT @result AS result`.execute(tx.db);
    if ((rows[0]?.result ?? -1) < 0)
      throw new AttestryError("UNAVAILABLE_STORAGE", "Another process is changing the database's tables. Try again.");
    // CREATE SCHEMA must be alone in its batch. dbo owns the schema, because somebody who has access through an Entra
    // group has no database user that could own it.
    await migrator.run("IF SCHEMA_ID(N'attestry') IS NULL EXEC (N'CREATE SCHEMA attestry AUTHORIZATION dbo')");
  }
  if (!(await migrator.hasTable(versionsTable)))
    await migrator.createTable(versionsTable, { columns: { name: "id", version: "integer" }, key: ["name"] });
}

function createNeedsOwnerError(
  { name, migrations }: DatabaseSchema,
  storedVersion: number,
  cause?: unknown,
): AttestryError {
  const missingMessage = `The database has no tables yet${name === "log" ? "" : ` for its part "${name}"`}.`;
  const outdatedMessage = `The database's part "${name}" has version ${storedVersion}, and this program needs ${migrations.length}.`;
  const guide =
    storedVersion === 0 ? "docs/set-up/storage.md#postgresql" : "docs/operate/upgrade.md#migrate-a-shared-database";
  const message = `${storedVersion === 0 ? missingMessage : outdatedMessage} Start a notary once as the database's owner, then run attestry grant (${guide}).`;
  return new AttestryError("USAGE", message, { cause, data: { found: storedVersion, known: migrations.length } });
}

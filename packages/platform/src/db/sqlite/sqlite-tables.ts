/** A schema's tables in their SQLite file (`node:sqlite`), opened with durable settings and migrated. */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { AttestryError, isAttestryError } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import { syncFolderSync } from "@attestry/files";
import { createKysely } from "../sql/create-kysely.ts";
import { sqlite } from "../sql/dialect.ts";
import { isReadable, migrate, readVersion } from "../sql/migrate.ts";
import type { AnyTables, DatabaseSchema, OpenTablesOptions, Tables } from "../sql/schema-types.ts";
import { createBulkWriter } from "./bulk-writer.ts";
import { checkPages } from "./check-pages.ts";
import { createFolderInUseError, describeUnusable, toStorageError } from "./folder-lock-and-errors.ts";
import { openReadOnly } from "./read-only.ts";
import { createSqliteDriver } from "./sqlite-driver.ts";
import { createGroupedTransactions, createSingleTransactions } from "./sqlite-transactions.ts";
import type { BulkFile } from "./start-bulk-thread.ts";

const cellCheckPragma = "PRAGMA cell_size_check = ON;";

/** With `synchronous = FULL`, a commit returns only after its fsync. */
const durabilityPragmas = `
  PRAGMA journal_mode = WAL;
  PRAGMA synchronous = FULL;
  PRAGMA fullfsync = ON;
  PRAGMA checkpoint_fullfsync = ON;
  PRAGMA journal_size_limit = 67108864;
`;

/**
 * Opens the file, or creates it. An older file is migrated; with `readOnly`, a temporary copy is migrated instead.
 * @throws NOT_FOUND when `readOnly` and it does not exist; FATAL_CORRUPT, FATAL_VERSION, UNAVAILABLE_STORAGE;
 *   CONFLICT_LOCKED when another process has an exclusive file open
 */
export async function openSqliteTables<DB>(
  path: string,
  schema: DatabaseSchema<DB>,
  { readOnly = false, version = schema.migrations.length }: OpenTablesOptions = {},
): Promise<Tables<DB>> {
  const isNew = !existsSync(path);
  if (readOnly && isNew) throw new AttestryError("NOT_FOUND", `There is no file ${basename(path)}.`);
  let database: DatabaseSync | undefined;
  try {
    database = readOnly ? openReadOnly(path) : new DatabaseSync(path, { timeout: schema.file?.isExclusive ? 0 : 5000 });
    database.exec(cellCheckPragma);
    if (schema.file?.isExclusive) database.exec("PRAGMA locking_mode = EXCLUSIVE");
    checkApplication(database, schema, path);
    const pragmas = cellCheckPragma + durabilityPragmas + (schema.file?.writePragmas ?? "");
    const bulkFile = readOnly || schema.file?.isExclusive ? undefined : { path: resolve(path), pragmas };
    const tables = createSqliteTables<AnyTables>(database, schema, bulkFile);
    const storedVersion = await readVersion(schema, tables);
    if (readOnly && storedVersion === 0)
      throw new AttestryError("FATAL_CORRUPT", `${schema.title} is empty. Restore it from a backup.`);
    if (readOnly && !isReadable(schema, storedVersion)) return await openMigratedCopy(database, schema);
    if (!readOnly) {
      database.exec(pragmas);
      // An exclusive file is locked from its first transaction on.
      if (storedVersion < version || schema.file?.isExclusive)
        await tables.durably(() => migrate(schema, tables, { version }));
      if (isNew) syncFolderSync(dirname(path));
    }
    return tables as unknown as Tables<DB>;
  } catch (error) {
    if (database?.isOpen) database.close();
    throw toOpenError(translateSqliteError(schema, error), schema, path);
  }
}

/**
 * Wraps an open connection without checking or migrating its tables. Closing the result closes the connection.
 * @param bulkFile how to open a second connection; without one, bulk transactions are ordinary ones
 */
export function createSqliteTables<DB>(
  database: DatabaseSync,
  schema: DatabaseSchema<DB>,
  bulkFile?: BulkFile,
): Tables<DB> {
  const translateError = (error: unknown): unknown => translateSqliteError(schema, error);
  const transactions = schema.file?.hasGroupCommit
    ? createGroupedTransactions(database, translateError)
    : createSingleTransactions(database);
  const bulkWriter = bulkFile && createBulkWriter(schema, bulkFile);
  const db = createKysely<DB>(
    schema,
    sqlite,
    createSqliteDriver(database, transactions, translateError, bulkWriter?.waitUntilIdle),
  );
  /** Bulk transactions wait for each other here, so that the connection is free for reading meanwhile. */
  const bulkLock = createLock();
  const fail = (error: unknown): never => {
    throw translateError(error);
  };
  const transaction: Tables<DB>["transaction"] = (change) =>
    db.transaction().execute((trx) => change({ db: trx, dialect: sqlite }));
  /** Runs `action` between transactions. Other statements wait until it has resolved. */
  const runExclusively = <T>(action: (connection: typeof db) => T | Promise<T>): Promise<T> =>
    db.connection().execute(async (connection) => {
      try {
        await bulkWriter?.waitUntilIdle();
        transactions.flush();
        return await action(connection);
      } catch (error) {
        throw translateError(error);
      }
    });
  return {
    db,
    dialect: sqlite,
    transaction,
    bulkTransaction: (change) =>
      bulkLock.run(async () => {
        if (bulkWriter === undefined || !database.isOpen) return transaction(change);
        const { written } = await runExclusively((connection) => bulkWriter.begin(connection, change));
        return written.catch(fail);
      }),
    awaitReaders: async (timeoutMs) => bulkWriter?.awaitReaders(timeoutMs).catch(fail),
    durably: transactions.durably,
    purge: () => runExclusively(() => database.exec("PRAGMA wal_checkpoint(TRUNCATE)")),
    check: () => runExclusively(() => checkPages(database).slice(0, 20)),
    close: () =>
      bulkLock.run(() =>
        runExclusively(async () => {
          await bulkWriter?.close(); // closed first, since the connection that closes last removes the write-ahead file
          if (database.isOpen) database.close();
        }),
      ),
  };
}

/**
 * Migrates a temporary copy, so that readers need to know only the newest schema and the file stays unchanged. Closing
 * the result closes the original too.
 */
async function openMigratedCopy<DB>(original: DatabaseSync, schema: DatabaseSchema<DB>): Promise<Tables<DB>> {
  using cleanup = new DisposableStack();
  const folder = mkdtempSync(join(tmpdir(), "attestry-"));
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  cleanup.defer(remove);
  original.prepare("VACUUM INTO ?").run(join(folder, "copy.db"));
  const copy = cleanup.use(new DatabaseSync(join(folder, "copy.db")));
  copy.exec("PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF");
  const tables = createSqliteTables<AnyTables>(copy, schema);
  await tables.durably(() => migrate(schema, tables));
  copy.exec("PRAGMA query_only = ON");
  if (process.platform !== "win32") remove(); // an open file stays readable, and a killed process leaves nothing behind
  cleanup.use(original);
  const resources = cleanup.move();
  return {
    ...(tables as unknown as Tables<DB>),
    check: createSqliteTables(original, schema).check,
    close: () => tables.close().finally(() => resources.dispose()),
  };
}

function checkApplication(database: DatabaseSync, { file }: DatabaseSchema, path: string): void {
  if (file?.applicationId === undefined || database.prepare("SELECT 1 FROM sqlite_schema").get() === undefined) return;
  if (database.prepare("PRAGMA application_id").get()?.["application_id"] === file.applicationId) return;
  throw new AttestryError("FATAL_CORRUPT", `The file ${basename(path)} is a database of something else.`);
}

// Result codes: https://sqlite.org/rescode.html
const duplicateCodes = new Set([1555, 2067]); // CONSTRAINT_PRIMARYKEY, CONSTRAINT_UNIQUE
const lockedCodes = new Set([5, 6]); // BUSY, LOCKED
const closedCode = 21; // MISUSE

function translateSqliteError({ title, conflictMessage }: DatabaseSchema, cause: unknown): unknown {
  const error = toStorageError(cause);
  if (error === cause || !isAttestryError(error)) return error;
  const { code, data } = error;
  const options = { cause, data };
  if (duplicateCodes.has(Number(data["sqlite"])))
    return new AttestryError("CONFLICT_EXISTS", conflictMessage ?? `${title} already has such a row.`, { cause });
  if (data["sqlite"] === closedCode) return new AttestryError("UNAVAILABLE_STORAGE", `${title} was closed.`, options);
  if (code === "FATAL_INTERNAL") return new AttestryError(code, `${title} failed unexpectedly.`, options);
  if (code === "FATAL_CORRUPT")
    return new AttestryError(code, `${title} is damaged. Restore it from a backup.`, options);
  const message = `${title} cannot be read or written (disk full, or no permission). No partial write occurred.`;
  return new AttestryError(code, message, options);
}

/**
 * Converts an error from opening the file. Only the operator sees errors at start-up, so the message may name the path.
 */
function toOpenError(error: unknown, { file }: DatabaseSchema, path: string): unknown {
  if (!isAttestryError(error) || error.code !== "UNAVAILABLE_STORAGE") return error;
  if (file?.isExclusive && lockedCodes.has(Number(error.data["sqlite"]) & 0xff))
    return createFolderInUseError(dirname(path), error);
  return new AttestryError(error.code, describeUnusable(path), { cause: error.cause });
}

/** Copies a notary's tables row by row, between a shared database and the embedded files. */
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync, type SQLInputValue } from "node:sqlite";
import { AttestryError } from "@attestry/core";
import { anchorsSchema, hasUnsealedAnchors } from "@attestry/notary/internal/anchoring";
import { hasLog } from "@attestry/notary/internal/log-store";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import {
  createStorage,
  type DatabaseSchema,
  openSharedDatabase,
  type PositionalRow,
} from "@attestry/platform/internal/db";
import {
  checkVersion,
  describeOversized,
  findOversized,
  isTooWideError,
  openSqliteTables,
  prepareTables,
  readWidths,
  versionsTable,
} from "@attestry/platform/internal/sql";
import { sharedSchemas } from "../../all-schemas.ts";
import { type CopySession, openCopySession } from "./copy-session.ts";
import { buildInsert, buildPageQuery, maxRowsPerStatement, quoteNames } from "./copy-statements.ts";
import { listTableMappings, sharedFileSchemas, type TableMapping, unknownTableError } from "./table-mappings.ts";

/** Creates the tables, unless the database has a log already. @returns whether it was empty @throws as `openSharedDatabase` */
export async function prepareDatabase(folder: string, url: string): Promise<boolean> {
  await using resources = new AsyncDisposableStack();
  const database = resources.adopt(await openSharedDatabase(url), (resource) => resource.close());
  if (await hasLog(createStorage(dataFolder(folder), database))) return false;
  for (const [, schema] of sharedFileSchemas) await prepareTables(database, schema);
  return true;
}

/**
 * Copies the shared database's tables into new embedded files, each with the schema version that the database has. A
 * file that the folder has already is kept: its notary has not moved it into the database yet.
 * @throws FATAL_VERSION when a table would be left out
 */
export async function exportTables(session: CopySession, folder: string): Promise<void> {
  const tableRows = await session.run({ text: session.dialect.listTablesSql, values: [] });
  const names = tableRows.map(([name]) => String(name));
  const knownNames = sharedSchemas.flatMap(({ tables }) =>
    Object.entries(tables).map(([name, tableOptions]) => tableOptions.sharedName ?? name),
  );
  for (const name of names)
    if (name !== versionsTable && !knownNames.includes(name)) throw unknownTableError("the database", name);
  for (const [file, schema] of sharedFileSchemas) {
    if (existsSync(join(folder, file))) continue;
    const version = await readSchemaVersion(session, schema, names);
    await (await openSqliteTables(join(folder, file), schema, { version })).close();
    using db = new DatabaseSync(join(folder, file));
    db.exec("PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF; BEGIN");
    for (const table of listTableMappings(file, schema, db))
      if (names.includes(table.shared.name)) await exportTable(session, table, db);
    db.exec("COMMIT; PRAGMA journal_mode = WAL");
  }
}

/**
 * The schema's version in the database; undefined if the database lacks the schema.
 * @param tables the names of the database's tables
 * @throws FATAL_VERSION
 */
async function readSchemaVersion(
  session: CopySession,
  schema: DatabaseSchema,
  tables: readonly string[],
): Promise<number | undefined> {
  const { name, versionTable } = schema;
  const fromClause = versionTable === undefined ? `${versionsTable} WHERE name = '${name}'` : versionTable;
  if (!tables.includes(versionTable ?? versionsTable)) return undefined;
  const [row] = await session.run({ text: `SELECT version FROM attestry.${fromClause}`, values: [] });
  return row && checkVersion(schema, Number(row[0]));
}

async function exportTable(
  session: CopySession,
  { embedded, shared, embeddedExpressions }: TableMapping,
  db: DatabaseSync,
): Promise<void> {
  db.exec(`DELETE FROM "${embedded.name}"`);
  const insert = db.prepare(
    `INSERT INTO "${embedded.name}" (${quoteNames(embedded.columns)}) VALUES (${embeddedExpressions})`,
  );
  let page: PositionalRow[] = [];
  do {
    page = await session.run(buildPageQuery(session.dialect, shared, page.at(-1)));
    for (const row of page) insert.run(...(row as SQLInputValue[]));
  } while (page.length === maxRowsPerStatement);
}

/** Moves a folder's embedded files into a prepared database, in one transaction. @throws USAGE if a value is too long for it */
export async function importTables(folder: string, database: string): Promise<void> {
  for (const [file, schema] of sharedFileSchemas) await (await openSqliteTables(join(folder, file), schema)).close();
  await using session = await openCopySession(database);
  await session.beginWriting();
  for (const [file, schema] of listSharedFiles(folder)) {
    using db = new DatabaseSync(join(folder, file), { readOnly: true });
    for (const table of listTableMappings(file, schema, db))
      await importTable(session, table, db).catch(async (error: unknown) => {
        throw isTooWideError(error) ? await explainTooWide(schema, table, db, error) : error;
      });
  }
  await session.commit();
  removeSharedFiles(folder);
}

/** Removes the embedded files whose tables belong in a shared database. */
export function removeSharedFiles(folder: string): void {
  for (const [file] of listSharedFiles(folder))
    for (const suffix of ["", "-wal", "-shm"]) rmSync(join(folder, file + suffix), { force: true });
}

function listSharedFiles(folder: string): typeof sharedFileSchemas {
  return sharedFileSchemas.filter(([, schema]) => schema !== anchorsSchema || !hasUnsealedAnchors(folder));
}

async function importTable(session: CopySession, table: TableMapping, db: DatabaseSync): Promise<void> {
  const { embedded, sharedExpressions, isAutoIncrement } = table;
  const target = { name: table.shared.name, columns: Object.keys(sharedExpressions) };
  const batchSize = isAutoIncrement
    ? 1
    : Math.min(maxRowsPerStatement, Math.floor(session.dialect.maxParameters / target.columns.length));
  const select = db.prepare(
    `SELECT ${Object.values(sharedExpressions)} FROM "${embedded.name}" ORDER BY ${quoteNames(embedded.keyColumns)}`,
  );
  const rows: PositionalRow[] = [];
  const flush = (): Promise<unknown> => session.run(buildInsert(session.dialect, target, rows.splice(0)));
  for (const row of select.iterate()) if (rows.push(Object.values(row)) === batchSize) await flush();
  if (rows.length > 0) await flush();
}

async function explainTooWide(
  schema: DatabaseSchema,
  { embedded, shared }: TableMapping,
  db: DatabaseSync,
  cause: unknown,
): Promise<AttestryError> {
  const widths = await readWidths(schema);
  const rows = db.prepare(`SELECT * FROM "${embedded.name}"`).iterate();
  const oversized = rows.map((row) => findOversized(widths, embedded.name, row)).find(Boolean);
  const problem = oversized ? describeOversized(shared.name, oversized) : `it is in ${shared.name}`;
  const message = `The backup has a value that is too long for this database: ${problem}. Nothing was copied into it. Have its owner widen that column and restore again, or use PostgreSQL or the built-in SQLite.`;
  return new AttestryError("USAGE", message, { cause });
}

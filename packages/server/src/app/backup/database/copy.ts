/** Copies log, issuers, catalogue and registers row by row, between a shared database and the embedded files. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync, type SQLInputValue } from "node:sqlite";
import { AttestryError } from "@attestry/core";
import type { Row } from "../../../db/shared/database.ts";
import { openDatabase } from "../../../db/sqlite/database.ts";
import { dataFolder } from "../../../folder/data-folder.ts";
import { openStorage } from "../../storage/open.ts";
import { openSession, type Session } from "./session.ts";
import { insertRows, mostRows, quoted, selectPage } from "./statements.ts";
import { movedFiles, ownTables, type Table, tablesOf, unknownTable } from "./tables.ts";

/** Creates the tables beside the log, or migrates them to this version. */
async function openTables(folder: string, database?: string): Promise<void> {
  await using opened = new AsyncDisposableStack();
  const storage = opened.adopt(await openStorage(dataFolder(folder), database), (one) => one.close());
  if (storage.isShared && (await storage.hasLog()))
    throw new AttestryError("CONFLICT_EXISTS", "The database has a log already. Restore into an empty one.");
  for (const open of [storage.openIssuers, storage.openRegisters, storage.openCatalogue]) await (await open()).close();
}

/** Creates the tables in an empty database. @throws CONFLICT_EXISTS when it has a log; as `openStorage` */
export function prepareDatabase(folder: string, database: string): Promise<void> {
  return openTables(folder, database);
}

/** Writes what the session reads into new embedded files. @throws FATAL_VERSION when a table would be left out */
export async function exportTables(session: Session, folder: string): Promise<void> {
  openDatabase(folder, { origin: "", readOnly: false }).close();
  await openTables(folder);
  const listed = await session.run({ text: session.dialect.listTables, values: [] });
  const left = new Set(listed.map(([name]) => String(name)));
  for (const file of movedFiles) {
    using db = new DatabaseSync(join(folder, file));
    db.exec("PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF; BEGIN");
    // The copied rows already include what triggers would write.
    const triggers = db.prepare("SELECT name, sql FROM sqlite_schema WHERE type = 'trigger'").all();
    for (const { name } of triggers) db.exec(`DROP TRIGGER ${name}`);
    for (const table of tablesOf(file, db)) if (left.delete(table.shared.name)) await exportTable(session, table, db);
    for (const { sql } of triggers) db.exec(String(sql));
    db.exec("COMMIT; PRAGMA journal_mode = WAL");
  }
  for (const name of left) if (!ownTables.includes(name)) throw unknownTable("the database", name);
}

async function exportTable(session: Session, { embedded, shared, toEmbedded }: Table, db: DatabaseSync): Promise<void> {
  db.exec(`DELETE FROM "${embedded.name}"`);
  const insert = db.prepare(`INSERT INTO "${embedded.name}" (${quoted(embedded.columns)}) VALUES (${toEmbedded})`);
  let page: Row[] = [];
  do {
    page = await session.run(selectPage(session.dialect, shared, page.at(-1)));
    for (const row of page) insert.run(...(row as SQLInputValue[]));
  } while (page.length === mostRows);
}

/** Moves a folder's embedded files into a prepared database, in one transaction. */
export async function importTables(folder: string, database: string): Promise<void> {
  await openTables(folder);
  await using session = await openSession(database);
  await session.beginWriting();
  for (const file of movedFiles) {
    using db = new DatabaseSync(join(folder, file), { readOnly: true });
    for (const table of tablesOf(file, db)) await importTable(session, table, db);
  }
  await session.commit();
  for (const file of movedFiles)
    for (const ending of ["", "-wal", "-shm"]) rmSync(join(folder, file + ending), { force: true });
}

async function importTable(session: Session, table: Table, db: DatabaseSync): Promise<void> {
  const { embedded, toShared, isNumbered } = table;
  const target = { name: table.shared.name, columns: Object.keys(toShared) };
  const most = isNumbered ? 1 : Math.min(mostRows, Math.floor(session.dialect.mostValues / target.columns.length));
  const select = db.prepare(
    `SELECT ${Object.values(toShared)} FROM "${embedded.name}" ORDER BY ${quoted(embedded.key)}`,
  );
  const rows: Row[] = [];
  const send = (): Promise<unknown> => session.run(insertRows(session.dialect, target, rows.splice(0)));
  for (const row of select.iterate()) if (rows.push(Object.values(row)) === most) await send();
  if (rows.length > 0) await send();
}

/** A SQLite file as a source. */
import { randomUUID } from "node:crypto";
import { closeSync, constants, existsSync, openSync, readSync, realpathSync, rmSync, statSync } from "node:fs";
import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import { DatabaseSync, type SQLInputValue } from "node:sqlite";
import { AttestryError, isAttestryError } from "@attestry/core";
import { batchesOf } from "./row-batches.ts";
import {
  type ChooseRelations,
  createFaultyTable,
  createTableFault,
  type Definition,
  quoteName,
  type Relation,
  type Row,
  retryUntilStable,
  type Snapshot,
  type SourceTable,
  textOfBytes,
  unreadableSourceError,
  type ValueCount,
} from "./snapshot.ts";
import { readSqliteEquality } from "./sqlite-equality.ts";

/** @param scratchFolder a private folder for a copy of the file */
export async function openSqlite(
  path: string,
  chooseRelations: ChooseRelations,
  scratchFolder: string,
): Promise<Snapshot> {
  const time = Date.now();
  const copyPath = join(scratchFolder, `${randomUUID()}.db`);
  let db: DatabaseSync | undefined;
  async function close(): Promise<void> {
    if (db?.isOpen) db.close();
    for (const suffix of ["", "-wal", "-shm"]) rmSync(`${copyPath}${suffix}`, { force: true });
  }
  try {
    const database = new DatabaseSync(await prepareReadablePath(path, copyPath), { readOnly: true, timeout: 5000 });
    db = database;
    database.exec("BEGIN");
    return { time, ...readCatalogue(database, chooseRelations), ...createReaders(database), close };
  } catch (error) {
    await close();
    // If a disk is full, it is the guard's own, so this is not reported as a failure of the source.
    throw ["ENOSPC", "EDQUOT"].includes((error as NodeJS.ErrnoException).code ?? "") ? error : translateError(error);
  }
}

function createReaders(
  db: DatabaseSync,
): Pick<Snapshot, "readRows" | "findRows" | "countRows" | "countMatchingValues" | "readEquality"> {
  const isUtf8Database = db.prepare("PRAGMA encoding").get()?.["encoding"] === "UTF-8";
  // SQLite's text may be invalid UTF-8, which the driver reads as U+FFFD. So text beyond ASCII is read as bytes.
  const losslessSql = (name: string): string => `CASE typeof(${name}) WHEN 'blob' THEN '\\x' || lower(hex(${name}))
    WHEN 'text' THEN iif(${isUtf8Database} AND ${name} GLOB '*[^ -~]*', CAST(${name} AS BLOB), ${name}) ELSE ${name} END`;
  function* query(text: string, values: SQLInputValue[] = []): Generator<Row> {
    try {
      const statement = db.prepare(text);
      statement.setReadBigInts(true);
      statement.setReturnArrays(true);
      for (const row of statement.iterate(...values)) yield (row as unknown as unknown[]).map(textOf);
    } catch (error) {
      throw toTableFault(error);
    }
  }
  function select({ name, columns }: SourceTable, where = "", values: SQLInputValue[] = []): Generator<Row> {
    const names = columns.map((column) => losslessSql(quoteName(column.name))).join(", ");
    return query(`SELECT ${names} FROM ${quoteName(name)} ${where}`, values);
  }
  return {
    async *readRows(table, batchSize) {
      yield* batchesOf(select(table), batchSize);
    },
    async findRows(table, key) {
      // SQLite does not convert values for a column without a type, so the key is tried as text, number and bytes.
      const conditions = table.key.map((name) => `${quoteName(name)} IN (?, CAST(? AS NUMERIC), unhex(substr(?, 3)))`);
      const values = key.flatMap((text) => [text, text, text]);
      return [...select(table, `WHERE ${conditions.join(" AND ")}`, values)];
    },
    async countRows({ name }, column) {
      const [row] = query(`SELECT count(${column === undefined ? "*" : quoteName(column)}) FROM ${quoteName(name)}`);
      return Number(row?.[0]);
    },
    async readEquality({ name }, column) {
      try {
        return readSqliteEquality(db, name, column);
      } catch (error) {
        throw toTableFault(error);
      }
    },
    async countMatchingValues({ name: table }, column, value) {
      const name = quoteName(column);
      // In SQLite TRUE and FALSE are 1 and 0, and a column without a type converts no text to a number.
      let number = value;
      if (/^true$/i.test(value)) number = "1";
      else if (/^false$/i.test(value)) number = "0";
      const isNumber = `typeof(${name}) IN ('integer', 'real') AND ${name} = ?`;
      const values = [value, /^-?\d{1,18}$/.test(number) ? BigInt(number) : Number(number.trim() || "NaN")];
      const where = `WHERE ${name} = ? OR ${isNumber} GROUP BY ${name} COLLATE BINARY`;
      const counts = query(`SELECT ${losslessSql(name)}, count(*) FROM ${quoteName(table)} ${where}`, values);
      const matches = [...counts].map(([text, rows]): ValueCount => ({ text: text as string, rowCount: Number(rows) }));
      return matches.length > 0 ? matches : [{ text: number, rowCount: 0 }];
    },
  };
}

function textOf(value: unknown): string | null {
  if (typeof value === "string" || value === null) return value;
  if (!(value instanceof Uint8Array)) return String(value);
  return textOfBytes(Buffer.from(value.buffer, value.byteOffset, value.length));
}

function readCatalogue(db: DatabaseSync, chooseRelations: ChooseRelations): Pick<Snapshot, "tables" | "definitions"> {
  type SchemaRow = { type: string; name: string; tbl_name: string; sql: string };
  const schemaRows = db
    .prepare("SELECT type, name, tbl_name, sql FROM sqlite_schema ORDER BY name")
    .all() as SchemaRow[];
  const relations = schemaRows
    .filter(({ type }) => type === "table" || type === "view")
    .map(({ type, name }): Relation => ({ name, isView: type === "view" || name.startsWith("sqlite_") }));
  const chosenRelations = chooseRelations(relations);
  const triggers = Map.groupBy(
    schemaRows.filter(({ type }) => type === "trigger"),
    ({ tbl_name }) => tbl_name.toLowerCase(),
  );
  const definitionOf = ({ type, name, sql }: SchemaRow): Definition => ({
    kind: type as "view" | "trigger",
    name,
    text: sql,
  });
  const triggersOf = (name: string): Definition[] => (triggers.get(name.toLowerCase()) ?? []).map(definitionOf);
  const selectColumns = db.prepare(
    "SELECT name, type, pk, hidden FROM pragma_table_xinfo(?) WHERE hidden <> 1 ORDER BY cid",
  );
  const tables = chosenRelations.map((relation): SourceTable => {
    try {
      const columnRows = selectColumns.all(relation.name) as {
        name: string;
        type: string;
        pk: number;
        hidden: number;
      }[];
      const key = columnRows.filter(({ pk }) => pk > 0).sort((a, b) => a.pk - b.pk);
      const columns = columnRows.map(({ name, type, hidden }) => ({ name, type, isGenerated: hidden > 1 }));
      return { ...relation, key: key.map(({ name }) => name), columns, definitions: triggersOf(relation.name) };
    } catch (error) {
      return createFaultyTable(relation, toTableFault(error));
    }
  });
  // SQLite does not record what a view reads, so a view counts if its text has the name of a table or view that does.
  const names = new Set(chosenRelations.map(({ name }) => name));
  const views = new Set<SchemaRow>();
  const allViews = schemaRows.filter(({ type }) => type === "view");
  for (const name of names)
    for (const view of allViews)
      if (view.sql.replaceAll('""', '"').toLowerCase().includes(name.toLowerCase())) {
        views.add(view);
        names.add(view.name);
      }
  const unguardedViews = [...views].filter((view) => !chosenRelations.some(({ name }) => name === view.name));
  return {
    tables,
    definitions: [...[...views].map(definitionOf), ...unguardedViews.flatMap(({ name }) => triggersOf(name))],
  };
}

/** An error of a statement (1) or a damaged page (11) concerns one table; any other, the whole file. */
function toTableFault(error: unknown): AttestryError {
  const { errcode = 0, message } = error as Error & { errcode?: number };
  if ([1, 11].includes(errcode & 255)) return createTableFault(`SQLite says: ${message}.`, error);
  throw translateError(error);
}

/** Reads the database header: the first 100 bytes (https://sqlite.org/fileformat2.html §1.3). @throws USAGE_FILE */
function readHeader(path: string): Buffer {
  const header = Buffer.alloc(100);
  try {
    const file = openSync(path, "r");
    try {
      readSync(file, header);
    } finally {
      closeSync(file);
    }
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", `${path} cannot be read (${(cause as NodeJS.ErrnoException).code}).`, {
      cause,
    });
  }
  if (header.toString("latin1", 0, 15) === "SQLite format 3") return header;
  throw new AttestryError("USAGE_FILE", `${path} is not a SQLite database.`);
}

/**
 * Returns the path to read. That is the file itself while its write-ahead log is in use, since a reader then blocks
 * nobody. Otherwise a reader would block every writer, or create a log that the application's user cannot write, so the
 * file is copied without a lock at a moment when no transaction is writing.
 */
async function prepareReadablePath(sourcePath: string, copyPath: string): Promise<string> {
  readHeader(sourcePath);
  const path = realpathSync(sourcePath); // the journal is beside the file, not beside a link to it
  async function read(): Promise<string | undefined> {
    if (readHeader(path)[18] === 2 && existsSync(`${path}-wal`)) return path;
    const before = readIdleFingerprint(path);
    if (before === undefined) return undefined;
    rmSync(copyPath, { force: true }); // an earlier copy has the source's mode, which may be read-only
    await copyFile(path, copyPath, constants.COPYFILE_FICLONE);
    return readIdleFingerprint(path) === before ? copyPath : undefined;
  }
  const hint = "Scan at a quieter time, or let the application use PRAGMA journal_mode = WAL.";
  const reason = `${path} is being written all the time, or a crash left its journal behind. ${hint}`;
  return retryUntilStable(read, (attempts) => attempts < 50, reason);
}

/** A value that changes with every write. Undefined while the journal is in use, as its first byte shows (§3). */
function readIdleFingerprint(path: string): string | undefined {
  const firstByte = Buffer.alloc(1);
  try {
    const journal = openSync(`${path}-journal`, "r");
    readSync(journal, firstByte);
    closeSync(journal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
  }
  if (firstByte[0] !== 0) return undefined;
  const { mtimeNs, size, ino } = statSync(path, { bigint: true });
  return `${mtimeNs} ${size} ${ino} ${readHeader(path).toString("hex")}`;
}

function translateError(error: unknown): AttestryError {
  return isAttestryError(error) ? error : unreadableSourceError(`${(error as Error).message}.`, error);
}

/**
 * The embedded `LogStore` driver: one SQLite file (`node:sqlite`, write-ahead log, synchronous=FULL) in a data folder.
 * A thread writes; reads use a separate connection on the calling thread.
 */

import type { DatabaseSync, SQLInputValue } from "node:sqlite";
import { AttestryError } from "@attestry/core";
import { checkPages, lockFolder, withStorageErrors } from "@attestry/platform/internal/db";
import { findRegression, openHighWaterMark, readHighWaterMark } from "../high-water.ts";
import {
  type ColumnValues,
  headColumns,
  mapOptionalRow,
  type ScannedTable,
  scannedTables,
  toBytes,
  toCosigned,
  toEntries,
  toHead,
  toInteger,
  toScannedRows,
} from "../log-rows.ts";
import {
  type AdmittedEntry,
  type CurrentHead,
  entriesPerRun,
  type LogRows,
  type LogStore,
  type LookUpRange,
} from "../log-store.ts";
import { makeReadOnly, readInSnapshot } from "./connection.ts";
import { openDatabase } from "./open-log-database.ts";
import { createSqliteWriter, type SqliteWriter, writerThreadUrl } from "./sqlite-writer.ts";

export interface SqliteStoreOptions {
  /** The data folder, which must exist. It contains `log.db`, `log.mark` and `lock`. */
  readonly folder: string;
  /** Required to create a log; if given for an existing log, it must match. */
  readonly origin?: string | undefined;
  /** For the audit: takes no lock, writes nothing, and may run beside the notary. */
  readonly readOnly?: boolean | undefined;
  /** The caller holds the folder's lock. */
  readonly isLocked?: boolean;
  /** The writer thread's module; tests may replace it. */
  readonly threadModule?: URL;
}

/**
 * Opens or creates the log of a folder. Reads only what the newest head needs, so the time does not depend on the log's
 * size.
 * @throws CONFLICT_LOCKED when another process has it open; CONFLICT_EXISTS when it has another origin; FATAL_CORRUPT
 *   when it is damaged, or behind its high-water mark; FATAL_VERSION when a newer version wrote it;
 *   UNAVAILABLE_STORAGE; NOT_FOUND
 */
export function openSqliteStore(options: SqliteStoreOptions): LogStore {
  const { folder, origin, readOnly = false, isLocked = false, threadModule = writerThreadUrl } = options;
  const releaseLock = readOnly || isLocked ? () => {} : lockFolder(folder);
  try {
    const db = openDatabase(folder, { origin, readOnly });
    try {
      return withStorageErrors(() => createStore(db, folder, { origin, readOnly, threadModule, releaseLock }), folder);
    } catch (error) {
      db.close();
      throw error;
    }
  } catch (error) {
    releaseLock();
    throw error;
  }
}

interface SqliteStoreDeps {
  readonly origin: string | undefined;
  readonly readOnly: boolean;
  readonly threadModule: URL;
  releaseLock(): void;
}

function createStore(
  db: DatabaseSync,
  folder: string,
  { origin, readOnly, threadModule, releaseLock }: SqliteStoreDeps,
): LogStore {
  const sql = prepareStatements(db);
  const storedOrigin = String(sql.origin.get()?.[0]);
  if (origin !== undefined && origin !== storedOrigin) {
    throw new AttestryError("CONFLICT_EXISTS", `The log in this folder is ${storedOrigin}, not ${origin}.`);
  }
  const highWater = readHighWaterMark(folder);
  const headAtMark = highWater && mapOptionalRow(sql.headOf.get(highWater.size - 1), toHead);
  const regression = findRegression(highWater, toInteger(sql.head.get()?.[0] ?? 0), headAtMark);
  if (regression !== undefined && !readOnly) throw new AttestryError("FATAL_CORRUPT", regression);
  const highWaterWriter = readOnly ? undefined : openHighWaterMark(folder);
  const writer = readOnly ? readOnlyWriter : createSqliteWriter(folder, threadModule);
  if (!readOnly) makeReadOnly(db);
  return {
    origin: storedOrigin,
    readHead: async () => withStorageErrors(() => readHead(sql)),
    append: async (batch) => {
      await writer.append(batch);
      highWaterWriter?.write(batch.head);
    },
    recordDurableHead: (head) => highWaterWriter?.write(head),
    probeWrite: writer.probeWrite,
    findDuplicates: async (statements) =>
      withStorageErrors(() => readInSnapshot(db, () => statements.map((statement) => findDuplicate(sql, statement)))),
    readEntries: async (from, to) => withStorageErrors(() => toEntries(sql.entries.all(from, to), from, to)),
    readTile: async (level, index) =>
      withStorageErrors(() => sql.tile.get(level, index)?.[0] as Uint8Array | undefined),
    lookUp: async (key, range) => withStorageErrors(() => lookUp(sql, key, range)),
    readHeadOf: async (index) =>
      withStorageErrors(() => mapOptionalRow(sql.headOf.get(index), scannedTables.heads.toRow)),
    sizeAt: async (time) => withStorageErrors(() => toInteger(sql.sizeAt.get(time)?.[0] ?? 0)),
    putCosigned: writer.putCosigned,
    readCosigned: async (index) => withStorageErrors(() => mapOptionalRow(sql.cosignedOf.get(index), toCosigned)),
    readLatestCosigned: async () => withStorageErrors(() => mapOptionalRow(sql.latestCosigned.get(), toCosigned)),
    scan: async (table, after, limit) => withStorageErrors(() => scan(sql, table, after, limit)),
    check: async () => withStorageErrors(() => [...(regression === undefined ? [] : [regression]), ...checkPages(db)]),
    close: async () => {
      withStorageErrors(() => db.close());
      await writer.close(); // last, so that the thread checkpoints the write-ahead log
      highWaterWriter?.close();
      releaseLock();
    },
  };
}

const rejectWrite = async (): Promise<never> => {
  throw new AttestryError("UNAVAILABLE_STORAGE", "The log was opened read-only.");
};

/** The writer of a read-only store. */
const readOnlyWriter: SqliteWriter = {
  append: rejectWrite,
  putCosigned: rejectWrite,
  probeWrite: rejectWrite,
  close: async () => {},
};

/** A prepared statement whose rows are arrays of columns. */
interface Query {
  get(...parameters: SQLInputValue[]): ColumnValues | undefined;
  all(...parameters: SQLInputValue[]): ColumnValues[];
}

type PreparedStatements = ReturnType<typeof prepareStatements>;

function prepareStatements(db: DatabaseSync) {
  const prepare = (text: string): Query => {
    const statement = db.prepare(text);
    statement.setReturnArrays(true); // rows are arrays, which the declared types do not reflect
    return statement as unknown as Query;
  };
  const prepareScan = ({ selectSql, keyColumns, startKey }: Omit<ScannedTable<unknown>, "keyOf">): Query =>
    prepare(`${selectSql} WHERE (${keyColumns}) > (${startKey.map(() => "?")}) ORDER BY ${keyColumns} LIMIT ?`);
  const selectHead = `SELECT ${headColumns}`;
  const selectLookUp = "SELECT idx FROM look_up WHERE run = ? AND key = ? AND idx >= ? AND idx < ? ORDER BY idx";
  return {
    origin: prepare("SELECT origin FROM log"),
    head: prepare(`${selectHead}, note FROM head, log ORDER BY size DESC LIMIT 1`),
    headOf: prepare(`${selectHead}, previous_size FROM head WHERE size > ? ORDER BY size LIMIT 1`),
    sizeAt: prepare("SELECT size FROM head WHERE time < ? ORDER BY time DESC, size DESC LIMIT 1"),
    seen: prepare("SELECT idx FROM seen WHERE issued_at = ? AND leaf_hash = ?"),
    entries: prepare("SELECT idx, entry FROM entry WHERE idx >= ? AND idx < ? ORDER BY idx"),
    tile: prepare("SELECT hashes FROM tile WHERE level = ? AND idx = ?"),
    ascending: prepare(`${selectLookUp} LIMIT ?`),
    descending: prepare(`${selectLookUp} DESC LIMIT ?`),
    cosignedOf: prepare("SELECT size, note FROM cosigned WHERE size > ? ORDER BY size LIMIT 1"),
    latestCosigned: prepare("SELECT size, note FROM cosigned ORDER BY size DESC LIMIT 1"),
    scans: new Map(Object.entries(scannedTables).map(([name, table]) => [name, prepareScan(table)])),
  };
}

function readHead(sql: PreparedStatements): CurrentHead | undefined {
  return mapOptionalRow(sql.head.get(), (row) => ({ ...toHead(row), note: toBytes(row[5]) }));
}

function findDuplicate(sql: PreparedStatements, { issuedAt, leafHash }: Pick<AdmittedEntry, "issuedAt" | "leafHash">) {
  return sql.seen.get(issuedAt, leafHash)?.[0] as number | undefined;
}

function scan<T extends keyof LogRows>(sql: PreparedStatements, name: T, after: LogRows[T] | undefined, limit: number) {
  const table = scannedTables[name];
  const key = after === undefined ? table.startKey : table.keyOf(after);
  return toScannedRows(table, after, (sql.scans.get(name) as Query).all(...key, limit));
}

function lookUp(sql: PreparedStatements, key: Uint8Array, { from, to, limit, order }: LookUpRange): number[] {
  const indexes: number[] = [];
  const firstRun = Math.floor(from / entriesPerRun);
  const end = Math.min(to, toInteger(sql.head.get()?.[0] ?? 0)); // no run is beyond the log's end
  const runCount = Math.max(0, Math.ceil(end / entriesPerRun) - firstRun);
  for (let runOffset = 0; runOffset < runCount && indexes.length < limit; runOffset++) {
    const run = firstRun + (order === "ascending" ? runOffset : runCount - 1 - runOffset);
    for (const row of sql[order].all(run, key, from, to, limit - indexes.length)) indexes.push(toInteger(row[0]));
  }
  return indexes;
}

/** Helpers that the log's SQL drivers share: converting columns to values, and scanning each table. */
import { AttestryError } from "@attestry/core";
import type { LogRows, SignedHead } from "./log-store.ts";

/** The columns of a row, in the order of its query. */
export type ColumnValues = readonly unknown[];

/** A value in a primary key. */
export type KeyValue = number | Uint8Array;

/** The columns that `toHead` takes. */
export const headColumns = "size, root_hash, time, note_signature, receipt_signature";

export function toHead([size, rootHash, time, noteSignature, receiptSignature]: ColumnValues): SignedHead {
  return {
    size: toInteger(size),
    rootHash: toBytes(rootHash),
    time: toInteger(time),
    noteSignature: toBytes(noteSignature),
    receiptSignature: toBytes(receiptSignature),
  };
}

export function toCosigned([size, note]: ColumnValues): LogRows["cosigned"] {
  return { size: toInteger(size), note: toBytes(note) };
}

/**
 * Returns -1 for anything but a number. STRICT tables enforce the column types, but a flipped bit in the file can
 * produce anything.
 */
export function toInteger(value: unknown): number {
  return typeof value === "number" ? value : -1;
}

/** Returns an empty array for anything but bytes, which a damaged file can produce. */
export function toBytes(value: unknown): Uint8Array {
  return value instanceof Uint8Array ? value : new Uint8Array();
}

export function mapOptionalRow<T>(row: ColumnValues | undefined, toValue: (row: ColumnValues) => T): T | undefined {
  return row === undefined ? undefined : toValue(row);
}

/** The entries from `from` up to `to`, of rows with index and entry. @throws FATAL_CORRUPT if one is missing */
export function toEntries(rows: readonly ColumnValues[], from: number, to: number): Uint8Array[] {
  return Array.from({ length: to - from }, (_, position) => {
    const [index, entry] = rows[position] ?? [];
    if (index === from + position && entry instanceof Uint8Array) return entry;
    const message = `Entry ${from + position} is missing from the store. Run attestry audit.`;
    throw new AttestryError("FATAL_CORRUPT", message, { data: { index: from + position } });
  });
}

/** How a table is scanned; tables and columns have the same names in every SQL driver. */
export interface ScannedTable<R> {
  readonly selectSql: string;
  /** The columns of the primary key, a row's values in them, and the values before the first row. */
  readonly keyColumns: string;
  keyOf(row: R): readonly KeyValue[];
  readonly startKey: readonly KeyValue[];
  toRow(columns: ColumnValues): R;
}

export const scannedTables: { readonly [T in keyof LogRows]: ScannedTable<LogRows[T]> } = {
  entries: {
    selectSql: "SELECT idx, entry FROM entry",
    keyColumns: "idx",
    keyOf: ({ index }) => [index],
    startKey: [-1],
    toRow: ([index, entry]) => ({ index: toInteger(index), entry: toBytes(entry) }),
  },
  tiles: {
    selectSql: "SELECT level, idx, hashes FROM tile",
    keyColumns: "level, idx",
    keyOf: ({ level, index }) => [level, index],
    startKey: [-1, 0],
    toRow: ([level, index, hashes]) => ({ level: toInteger(level), index: toInteger(index), hashes: toBytes(hashes) }),
  },
  seen: {
    selectSql: "SELECT issued_at, leaf_hash, idx FROM seen",
    keyColumns: "issued_at, leaf_hash",
    keyOf: ({ issuedAt, leafHash }) => [issuedAt, leafHash],
    startKey: [Number.MIN_SAFE_INTEGER, new Uint8Array()],
    toRow: ([issuedAt, leafHash, index]) => ({
      issuedAt: toInteger(issuedAt),
      leafHash: toBytes(leafHash),
      index: toInteger(index),
    }),
  },
  lookUps: {
    selectSql: 'SELECT run, "key", idx FROM look_up', // a keyword of T-SQL
    keyColumns: 'run, "key", idx',
    keyOf: ({ run, key, index }) => [run, key, index],
    startKey: [-1, new Uint8Array(), 0],
    toRow: ([run, key, index]) => ({ run: toInteger(run), key: toBytes(key), index: toInteger(index) }),
  },
  heads: {
    selectSql: `SELECT ${headColumns}, previous_size FROM head`,
    keyColumns: "size",
    keyOf: ({ size }) => [size],
    startKey: [-1],
    toRow: (columns) => ({ ...toHead(columns), previousSize: toInteger(columns[5]) }),
  },
  cosigned: {
    selectSql: "SELECT size, note FROM cosigned",
    keyColumns: "size",
    keyOf: ({ size }) => [size],
    startKey: [-1],
    toRow: toCosigned,
  },
};

/**
 * Converts the result of a scan to rows.
 * @throws FATAL_CORRUPT when they are not in ascending order after the last key: a damaged index may return them in any
 * order, and a scan that goes backwards would never end
 */
export function toScannedRows<R>(
  table: ScannedTable<R>,
  lastRow: R | undefined,
  rawRows: readonly ColumnValues[],
): R[] {
  let previousKey = lastRow === undefined ? table.startKey : table.keyOf(lastRow);
  return rawRows.map((columns) => {
    const row = table.toRow(columns);
    if (compareKeys(table.keyOf(row), previousKey) <= 0)
      throw new AttestryError("FATAL_CORRUPT", "The rows are out of order.");
    previousKey = table.keyOf(row);
    return row;
  });
}

function compareKeys(a: readonly KeyValue[], b: readonly KeyValue[]): number {
  const firstDifference = a.findIndex((value, position) => compareValues(value, b[position]) !== 0);
  return firstDifference === -1 ? 0 : compareValues(a[firstDifference], b[firstDifference]);
}

function compareValues(a: KeyValue | undefined, b: KeyValue | undefined): number {
  return a instanceof Uint8Array && b instanceof Uint8Array ? Buffer.compare(a, b) : Number(a) - Number(b);
}

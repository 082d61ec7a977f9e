/** Hashes the rows of one bucket, which is most of a scan's work. It needs no database, so any thread can do it. */
import { randomFillSync } from "node:crypto";
import { cellsLength, fillCells, type Hash, hasValue, keyText } from "../state/cells.ts";
import { hashRows, hashStoredRows, type StoredHash } from "../state/tree.ts";
import { type Lines, release, sortLines } from "./sorter.ts";

/** Several rows' keys in the map, in order, and their cells, which have the same length for each. */
export interface PackedRows {
  readonly keys: readonly string[];
  readonly cells: Uint8Array<ArrayBuffer>;
}

export interface Bucket {
  /** Each row that the source has: its key in the map, and its values as a JSON array. */
  readonly lines: Lines;
  /** How many columns those rows have, and the indexes of the key's. */
  readonly width: number;
  readonly keyPlaces: readonly number[];
  /** Whether the guard keeps the values. */
  readonly keep: boolean;
  /** The rows of the previous scan. Undefined if the table is new. */
  readonly stored: PackedRows | undefined;
  /** Whether those have the same columns, so that their cells can be compared one by one. */
  readonly isSameLayout: boolean;
}

/** The lists have an element for each of the source's rows, in the order of the keys. */
export type Hashed = NewRows | ComparedRows;

export interface NewRows extends PackedRows {
  /** The keys in readable form. */
  readonly texts: readonly string[];
  readonly kept: readonly (string | null)[];
  readonly hash: Hash | undefined;
}

export interface ComparedRows {
  readonly keys: readonly string[];
  /** A row's values as a JSON array, unless it is unchanged and they are not kept. */
  readonly values: readonly (string | null)[];
  readonly isUnchanged: readonly boolean[];
  readonly storedHash: StoredHash;
}

/** Frees the bucket's buffers. */
export function hashBucket(bucket: Bucket): Hashed {
  const rows = sortLines(bucket.lines);
  release(bucket.lines);
  return bucket.stored === undefined ? hashNew(bucket, rows) : compare(bucket, bucket.stored, rows);
}

function hashNew({ width, keyPlaces, keep }: Bucket, rows: ReturnType<typeof sortLines>): NewRows {
  const packed = {
    keys: rows.map(({ key }) => key),
    cells: randomFillSync(new Uint8Array(rows.length * cellsLength(width))),
  };
  const made = unpack(packed);
  const texts = rows.map(({ text }, at) => {
    const values: string[] = JSON.parse(text);
    fillCells((made[at] as (typeof made)[number]).cells, values);
    return keyText(keyPlaces.map((place) => values[place] as string));
  });
  return { ...packed, texts, kept: rows.map(({ text }) => (keep ? text : null)), hash: hashRows(made) };
}

function compare({ keep, isSameLayout }: Bucket, packed: PackedRows, rows: ReturnType<typeof sortLines>): ComparedRows {
  const stored = unpack(packed);
  const cellsOf = new Map(stored.map(({ key, cells }) => [key, cells]));
  const isUnchanged = rows.map(({ key, text }) => {
    const cells = isSameLayout ? cellsOf.get(key) : undefined;
    return cells !== undefined && (JSON.parse(text) as string[]).every((value, at) => hasValue(cells, at, value));
  });
  const storedHash = hashStoredRows(stored);
  release(packed.cells);
  const values = rows.map(({ text }, at) => (keep || !isUnchanged[at] ? text : null));
  return { keys: rows.map(({ key }) => key), values, isUnchanged, storedHash };
}

/** The rows' cells are views of the packed ones. */
export function unpack({ keys, cells }: PackedRows): { readonly key: string; readonly cells: Buffer }[] {
  const length = cells.length / keys.length;
  return keys.map((key, at) => ({ key, cells: Buffer.from(cells.buffer, at * length, length) }));
}

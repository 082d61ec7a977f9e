/** Hashes the rows of one bucket, which is most of a scan's work. It needs no database, so any thread can do it. */
import { randomFillSync } from "node:crypto";
import { cellsLength, fillCells, type Hash, hasValue, keyText, nameOfRow, numberedKey } from "../state/cells.ts";
import { hashStoredRows, hashSubtrees, leafOf, type StoredHash, type Subtree } from "../state/tree.ts";
import { allocatePacked, type Packed, packer, unpack } from "./packed.ts";
import { type Line, type Lines, release, sortLines } from "./sorter.ts";

export interface Bucket {
  /** Each row that the source has: its key in the map, and its values as a JSON array. */
  readonly lines: Lines;
  /** The number of columns in those rows, and the positions of the key columns. */
  readonly width: number;
  readonly keyPlaces: readonly number[];
  /** Whether equal keys are those of equal rows, which are then numbered. */
  readonly isKeyless: boolean;
  /** Whether the guard keeps the values. */
  readonly keep: boolean;
  /** The rows of the previous scan. Undefined if the table is new. */
  readonly stored: Packed | undefined;
  /** Whether the stored rows have the same columns, so that their cells can be compared one by one. */
  readonly isSameLayout: boolean;
}

/** The lists have an element for each key, in order. */
export type Hashed = NewRows | ComparedRows;

export interface NewRows {
  readonly rows: Packed;
  /** The rows' keys in readable form. */
  readonly texts: readonly string[];
  /** The values as JSON arrays. The list is empty unless the guard keeps them. */
  readonly kept: readonly string[];
  readonly hash: Hash | undefined;
  /** The readable key of each further row that has one of those keys. */
  readonly repeated: readonly string[];
}

export interface ComparedRows {
  readonly keys: readonly string[];
  /** Each row's values as a JSON array; null for an unchanged row, unless the guard keeps the values. */
  readonly values: readonly (string | null)[];
  readonly isUnchanged: readonly boolean[];
  readonly storedHash: StoredHash;
  /** The further rows that have one of those keys. If one of a key's rows is unchanged, it is not among them. */
  readonly repeated: readonly Line[];
}

/** Hashes a bucket's rows, and compares them with the stored rows if there are any. Frees the bucket's buffers. */
export function hashBucket(bucket: Bucket): Hashed {
  const hashed = bucket.stored === undefined ? hashNew(bucket) : compare(bucket, bucket.stored);
  release(bucket.lines);
  return hashed;
}

function* numbered(sorted: Iterable<Line>): Generator<Line> {
  let [previous, count] = ["", 0];
  for (const { key, text } of sorted) {
    [previous, count] = [key, key === previous ? count + 1 : 0];
    yield { key: numberedKey(key, count), text };
  }
}

function hashNew({ lines, width, keyPlaces, isKeyless, keep }: Bucket): NewRows {
  const { count, sorted } = sortLines(lines);
  const rows = allocatePacked(count, cellsLength(width));
  randomFillSync(rows.bytes);
  const append = packer(rows);
  const [leaves, texts, kept, repeated]: [Subtree[], string[], string[], string[]] = [[], [], [], []];
  for (const { key, text } of isKeyless ? numbered(sorted) : sorted) {
    const values: string[] = JSON.parse(text);
    const name = isKeyless ? nameOfRow(key) : keyText(keyPlaces.map((place) => values[place] as string));
    if (key === leaves.at(-1)?.key) {
      repeated.push(name);
      continue;
    }
    const cells = append(key);
    fillCells(cells, values);
    texts.push(name);
    if (keep) kept.push(text);
    leaves.push(leafOf({ key, cells }));
  }
  return { rows, texts, kept, repeated, hash: count === 0 ? undefined : hashSubtrees(leaves) };
}

function compare({ lines, isKeyless, keep, isSameLayout }: Bucket, packed: Packed): ComparedRows {
  const stored = [...unpack(packed)];
  const storedHash = hashStoredRows(stored);
  const cellsOf = new Map(isSameLayout ? stored.map(({ key, cells }) => [key, cells]) : []);
  const [keys, values, isUnchanged, repeated]: [string[], (string | null)[], boolean[], Line[]] = [[], [], [], []];
  const { sorted } = sortLines(lines);
  for (const { key, text } of isKeyless ? numbered(sorted) : sorted) {
    const cells = cellsOf.get(key);
    const isSame =
      cells !== undefined && (JSON.parse(text) as string[]).every((value, at) => hasValue(cells, at, value));
    if (key === keys.at(-1)) {
      const isBetter = isSame && !isUnchanged.at(-1);
      repeated.push({ key, text: isBetter ? (values.at(-1) as string) : text });
      if (!isBetter) continue;
      for (const list of [keys, values, isUnchanged]) list.pop();
    }
    keys.push(key);
    values.push(keep || !isSame ? text : null);
    isUnchanged.push(isSame);
  }
  release(packed.bytes);
  return { keys, values, isUnchanged, storedHash, repeated };
}

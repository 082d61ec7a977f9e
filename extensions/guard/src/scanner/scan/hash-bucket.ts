/** Hashes the rows of one bucket, which is most of a scan's work. It needs no database, so any thread can do it. */
import { randomFillSync } from "node:crypto";
import {
  hashRows,
  hashSubtrees,
  type KeyedCells,
  leafOf,
  type StoredHash,
  type Subtree,
} from "../state/bucket-tree.ts";
import {
  cellsByteLength,
  fillCells,
  formatKeylessRowName,
  formatRowKey,
  hasValidSalts,
  type Latin1Hash,
  matchesCellHashes,
  toNumberedKey,
} from "../state/cells.ts";
import { allocatePacked, createPacker, type PackedRows, unpackRows } from "../state/packed-rows.ts";
import { type BucketLine, type BucketLines, freeBuffer, type LineSpan, readLines, sortLines } from "./bucket-sorter.ts";

export interface Bucket {
  /** Each row that the source has: its key in the map, and its values as a JSON array. */
  readonly lines: BucketLines;
  /** The number of columns in those rows, and the positions of the key columns. */
  readonly columnCount: number;
  readonly keyIndexes: readonly number[];
  /** Whether equal keys are those of equal rows, which are then numbered. */
  readonly isKeyless: boolean;
  /** Whether the guard keeps the values. */
  readonly keepsValues: boolean;
  /** The rows of the previous scan. Undefined if the table is new. */
  readonly storedRows: PackedRows | undefined;
  /** Whether the stored rows have the same columns, so that their cells can be compared one by one. */
  readonly isSameLayout: boolean;
}

/** The lists are in the order of the keys. */
export type HashedBucket = NewRows | ComparedRows;

export interface NewRows {
  readonly rows: PackedRows;
  /** The rows' keys in readable form. */
  readonly keyTexts: readonly string[];
  /** The values as JSON arrays. The list is empty unless the guard keeps them. */
  readonly valueJsons: readonly string[];
  readonly bucketHash: Latin1Hash | undefined;
  /** The readable key of each further row that has one of those keys. */
  readonly repeatedKeyTexts: readonly string[];
}

export interface ComparedRows {
  /** The rows that are new, or that differ from the stored ones. */
  readonly differingLines: readonly BucketLine[];
  /** The keys of the stored rows that the source no longer has. */
  readonly removedKeys: readonly string[];
  /** The other rows. The list is empty unless the guard keeps the values. */
  readonly unchangedLines: readonly BucketLine[];
  readonly storedHash: StoredHash;
  /** The further rows that have one of those keys. If one of a key's rows is unchanged, it is not among them. */
  readonly repeatedKeyTexts: readonly BucketLine[];
}

/** Hashes a bucket's rows, and compares them with the stored rows if there are any. Frees the bucket's buffers. */
export function hashBucket(bucket: Bucket): HashedBucket {
  const hashed = bucket.storedRows === undefined ? hashNewBucket(bucket) : compareBucket(bucket, bucket.storedRows);
  freeBuffer(bucket.lines);
  return hashed;
}

function spansOf({ lines, isKeyless }: Bucket): LineSpan[] {
  const spans = sortLines(lines);
  if (!isKeyless) return spans;
  let count = 0;
  return spans.map((span, index) => {
    count = span.key === spans[index - 1]?.key ? count + 1 : 0;
    return { ...span, key: toNumberedKey(span.key, count) };
  });
}

function hashNewBucket(bucket: Bucket): NewRows {
  const { lines, columnCount, keyIndexes, isKeyless, keepsValues } = bucket;
  const spans = spansOf(bucket);
  const count = spans.length;
  const rows = allocatePacked(count, cellsByteLength(columnCount));
  randomFillSync(rows.bytes);
  const append = createPacker(rows);
  const leaves: Subtree[] = [];
  const keyTexts: string[] = [];
  const valueJsons: string[] = [];
  const repeatedKeyTexts: string[] = [];
  for (const { key, text } of readLines(lines, spans)) {
    const values: string[] = JSON.parse(text);
    const readableKey = isKeyless
      ? formatKeylessRowName(key)
      : formatRowKey(keyIndexes.map((index) => values[index] as string));
    if (key === leaves.at(-1)?.key) {
      repeatedKeyTexts.push(readableKey);
      continue;
    }
    const cells = append(key);
    fillCells(cells, values);
    keyTexts.push(readableKey);
    if (keepsValues) valueJsons.push(text);
    leaves.push(leafOf({ key, cells }));
  }
  return { rows, keyTexts, valueJsons, repeatedKeyTexts, bucketHash: count === 0 ? undefined : hashSubtrees(leaves) };
}

function compareBucket(bucket: Bucket, packed: PackedRows): ComparedRows {
  const { lines, keepsValues, isSameLayout } = bucket;
  const json = Buffer.from(lines.buffer);
  const storedRows = [...unpackRows(packed)];
  const differing: LineSpan[] = [];
  const unchanged: LineSpan[] = [];
  const repeated: LineSpan[] = [];
  const removedKeys: string[] = [];
  /** The rows whose salts are not known to be right yet. A salt with which the cell's hash came out is right. */
  const unmatched: KeyedCells[] = [];
  let nextIndex = 0;
  function skipTo(key: string): KeyedCells | undefined {
    for (let row = storedRows[nextIndex]; row !== undefined && row.key <= key; row = storedRows[nextIndex]) {
      nextIndex += 1;
      if (row.key === key) return row;
      removedKeys.push(row.key);
      unmatched.push(row);
    }
    return undefined;
  }
  const spans = spansOf(bucket);
  for (let from = 0, to = 1; from < spans.length; from = to++) {
    const first = spans[from] as LineSpan;
    while (spans[to]?.key === first.key) to += 1;
    const spansOfKey = spans.slice(from, to);
    const row = skipTo(first.key);
    const unchangedSpan =
      row && isSameLayout
        ? spansOfKey.find(({ start, end }) => matchesCellHashes(row.cells, json, start, end))
        : undefined;
    if (unchangedSpan === undefined) differing.push(first);
    else if (keepsValues) unchanged.push(unchangedSpan);
    if (unchangedSpan === undefined && row !== undefined) unmatched.push(row);
    for (const span of spansOfKey) if (span !== (unchangedSpan ?? first)) repeated.push(span);
  }
  skipTo(afterAllKeys);
  const isIntact =
    storedRows.every(({ key }) => keyPattern.test(key)) && unmatched.every(({ cells }) => hasValidSalts(cells));
  const storedHash = isIntact && hashRows(storedRows);
  freeBuffer(packed.bytes);
  const readSpans = (selectedSpans: readonly LineSpan[]): BucketLine[] => [...readLines(lines, selectedSpans)];
  return {
    differingLines: readSpans(differing),
    removedKeys,
    unchangedLines: readSpans(unchanged),
    repeatedKeyTexts: readSpans(repeated),
    storedHash,
  };
}

const keyPattern = /^[0-9a-f]{64}$/;
const afterAllKeys = "g";

/**
 * Reads a table into a temporary file, which returns its rows sorted by hashed key. So a scan needs the same memory
 * for any number of rows, writes its state in order, and holds the snapshot only while it reads.
 */
import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import type { TableLayout } from "../catalogue/table-layout.ts";
import type { Row, Snapshot } from "../sources/snapshot.ts";
import { formatRowKey, toNumberedKey } from "../state/cells.ts";
import { type BucketSorter, readLines } from "./bucket-sorter.ts";

/** How a table's rows are told apart. */
export interface RowKeying {
  /** The indexes of the key's columns. */
  readonly columnIndexes: readonly number[];
  readonly isKeyless: boolean;
  /** Gives the key's values the texts that they had under their earlier types. */
  readonly toEarlierTexts?: ((values: Row) => Row) | undefined;
}

export function keyingOf({ key, columns, isKeyless }: TableLayout): RowKeying {
  const indexByName = new Map(columns.map(({ name }, index) => [name, index]));
  return { columnIndexes: key.map((name) => indexByName.get(name) as number), isKeyless };
}

export function keyValuesOf({ columnIndexes, toEarlierTexts }: RowKeying, row: Row): Row {
  const values = columnIndexes.map((index) => row[index] ?? null);
  return toEarlierTexts === undefined ? values : toEarlierTexts(values);
}

/** A key's place in the table's map. Of equal rows without a key, it is the first one's. */
export function hashRowKey(values: Row, isKeyless: boolean, hashKey: (text: string) => string): string {
  return isKeyless ? toNumberedKey(hashKey(JSON.stringify(values))) : hashKey(formatRowKey(values.map(String)));
}

/** Rows in a sorter: each with its hashed key, and its values as a JSON array. */
export interface SpilledRows {
  readonly sorter: BucketSorter;
  readonly keying: RowKeying;
  /** The keys that have a null, as JSON; their rows are not in the sorter. */
  readonly nullKeys: readonly string[];
  add(row: Row): void;
}

/** How many of a table's rows with a null or repeated key are listed. */
export const maxRepeatedKeys = 1000;

export function createSpilledRows(
  sorter: BucketSorter,
  keying: RowKeying,
  keyOf: (text: string) => string,
): SpilledRows {
  const nullKeys: string[] = [];
  function add(row: Row): void {
    const values = keyValuesOf(keying, row);
    if (keying.isKeyless || !values.includes(null))
      sorter.add(hashRowKey(values, keying.isKeyless, keyOf), JSON.stringify(row));
    else if (nullKeys.length < maxRepeatedKeys) nullKeys.push(JSON.stringify(values.length === 1 ? null : values));
  }
  return { sorter, keying, nullKeys, add };
}

/** Passes each of a table's rows to `visit`. @param rate the most rows to read in a second */
export async function readTable(
  snapshot: Snapshot,
  { sourceTable }: TableLayout,
  visit: (row: Row) => void,
  { rate, signal }: { readonly rate: number | undefined; readonly signal: AbortSignal | undefined },
): Promise<void> {
  const start = performance.now();
  let count = 0;
  for await (const batch of snapshot.readRows(sourceTable, Math.min(2000, Math.ceil((rate ?? 20_000) / 10)))) {
    for (const row of batch) visit(row);
    count += batch.length;
    const delayMs = rate === undefined ? 0 : start + (1000 * count) / rate - performance.now();
    await (delayMs > 0 ? sleep(delayMs) : setImmediate());
    signal?.throwIfAborted();
  }
}

/** Sorts rows again: by another key, or with further values. */
export async function resortRows(
  source: SpilledRows,
  target: SpilledRows,
  extendRow: (row: Row) => Promise<Row> | Row,
): Promise<SpilledRows> {
  for (const [, lines] of source.sorter.buckets())
    for (const { text } of lines ? readLines(lines) : []) target.add(await extendRow(JSON.parse(text)));
  target.sorter.finishWriting();
  return { ...target, nullKeys: [...source.nullKeys, ...target.nullKeys] };
}

/** Compares a table's rows with the stored ones, bucket by bucket, and stores the differences. */
import { setImmediate } from "node:timers/promises";
import { createFinding } from "../catalogue/catalogue-differences.ts";
import type { KnownColumn } from "../catalogue/known-catalogue.ts";
import { contentPlaceholders, type Row } from "../sources/snapshot.ts";
import { hashRows } from "../state/bucket-tree.ts";
import {
  type CellSource,
  createCells,
  formatKeylessRowName,
  formatRowKey,
  isCellKnown,
  matchesCellHash,
} from "../state/cells.ts";
import { unpackRows } from "../state/packed-rows.ts";
import type { RowVersion } from "../state/table-writer.ts";
import { freeBuffer } from "./bucket-sorter.ts";
import { createValueComparer } from "./compare-cell.ts";
import type { Bucket, ComparedRows, NewRows } from "./hash-bucket.ts";
import { hashOnThisThread, hashOnTwoThreads } from "./hash-on-threads.ts";
import { hashRowKey, keyingOf, keyValuesOf, type SpilledRows } from "./spill-table.ts";
import { type RowChange, removeRow, type ScanStep, type TableStep } from "./table-step.ts";

/** The fewest rows for which a second thread is used. A smaller table is hashed faster than a thread starts. */
const minRowsForThread = 30_000;

interface BucketTask {
  readonly prefix: string;
  readonly bucket: Bucket;
}

export interface CompareOptions {
  /** Whether the stream should have shown each change of a value, and each row that came or went. */
  readonly streamCoverage: { readonly values: boolean; readonly rows: boolean };
  /** Whether the rows are sorted by a key that the table no longer has, and which need not be unique any more. */
  readonly isSortedByOldKey?: boolean;
  readonly signal: AbortSignal | undefined;
}

/** @returns whether a row came or went */
export async function compareTable(
  step: ScanStep,
  table: TableStep,
  { sorter, keying, nullKeys }: SpilledRows,
  { streamCoverage, isSortedByOldKey, signal }: CompareOptions,
): Promise<boolean> {
  const { scanNumber, storesValues } = step;
  const { layout, storedTable, rowWriter } = table;
  const { columns } = layout;
  const isSameLayout =
    storedTable?.columns.length === columns.length &&
    columns.every(({ storedIndex, originalIndex }, index) => storedIndex === index && originalIndex === undefined);
  const compareValue = createValueComparer(step.dialect);
  const newKeying = keyingOf(layout);
  const newKeyOf = (row: Row): string | undefined =>
    isSortedByOldKey ? hashRowKey(keyValuesOf(newKeying, row), layout.isKeyless, rowWriter.hashKey) : undefined;
  const valueChangeSource = streamCoverage.values ? "missed" : "scan";
  const rowChangeSource = streamCoverage.rows ? "missed" : "scan";
  const keyTextOf = (key: string, row: Row): string =>
    keying.isKeyless ? formatKeylessRowName(key) : formatRowKey(keyValuesOf(keying, row) as string[]);
  const valuesOf = (row: Row): Map<string, string | null> =>
    new Map(columns.map(({ name }, index) => [name, row[index] ?? null]));
  /** For each content column: in how many rows the content was read before, and cannot be read now. */
  const unreadableCounts = new Map<string, number>();
  let hasAddedOrRemoved = false;

  function* createTasks(): Generator<BucketTask> {
    const bucketShape = {
      columnCount: columns.length,
      keyIndexes: keying.columnIndexes,
      isKeyless: keying.isKeyless,
      keepsValues: storesValues,
      isSameLayout,
    };
    const occupiedPrefixes = rowWriter.listOccupiedPrefixes();
    for (const [prefix, lines] of sorter.buckets()) {
      if (lines === undefined && !occupiedPrefixes.has(prefix)) continue;
      yield {
        prefix,
        bucket: {
          ...bucketShape,
          lines: lines ?? new Uint8Array(),
          storedRows: storedTable && rowWriter.readPacked(prefix),
        },
      };
    }
  }

  function storeNew(prefix: string, newRows: NewRows): void {
    let index = 0;
    for (const { key, cells } of unpackRows(newRows.rows).take(newRows.keyTexts.length))
      rowWriter.replace(undefined, {
        key,
        text: newRows.keyTexts[index] as string,
        since: scanNumber,
        cells,
        kept: newRows.valueJsons[index++] ?? null,
      });
    for (const text of newRows.repeatedKeyTexts) table.recordRepeatedKey(text);
    rowWriter.cacheBucketHash(prefix, () => newRows.bucketHash);
    freeBuffer(newRows.rows.bytes);
  }

  function recordAdded(key: string, row: Row, foundBy: RowChange["foundBy"]): void {
    const text = keyTextOf(key, row);
    table.recordChange({ key, text, storedRow: undefined, newValues: valuesOf(row), newKey: newKeyOf(row), foundBy });
  }

  const versionOf = (key: string, row: Row, json: string, cells: Buffer): RowVersion => ({
    key,
    text: keyTextOf(key, row),
    since: scanNumber,
    cells,
    kept: storesValues ? json : null,
  });

  function addRow(key: string, json: string): void {
    const row: Row = JSON.parse(json);
    recordAdded(key, row, rowChangeSource);
    rowWriter.replace(undefined, versionOf(key, row, json, createCells(row)));
    hasAddedOrRemoved = true;
  }

  function changeRow(storedRow: RowVersion, json: string): void {
    const { key, cells } = storedRow;
    const row: Row = JSON.parse(json);
    const newValues = new Map<string, string | null>();
    const uncheckedColumns: string[] = [];
    const cellSources = columns.map((column, index): CellSource => {
      const { name, storedIndex } = column;
      const value = row[index] ?? null;
      if (storedIndex < 0 && column.isUncertain) uncheckedColumns.push(name);
      if (storedIndex < 0 || !isCellKnown(cells, storedIndex)) return value;
      if (matchesCellHash(cells, storedIndex, value)) return storedIndex;
      // Content that the guard may not read does not count as changed. It is compared when it can be read again.
      if (column.contentOf !== undefined && !newValues.has(column.contentOf)) {
        if (matchesCellHash(cells, storedIndex, contentPlaceholders.unreadable)) return value;
        if (value === contentPlaceholders.unreadable) {
          unreadableCounts.set(name, (unreadableCounts.get(name) ?? 0) + 1);
          return storedIndex;
        }
      }
      const comparison = table.compareCell(storedRow, column, value);
      if (comparison === "changed") newValues.set(name, value);
      if (comparison === "not-checked") uncheckedColumns.push(name);
      return value;
    });
    for (const [index, column] of columns.entries()) {
      const { name, originalIndex } = column;
      if (originalIndex === undefined || !isCellKnown(cells, originalIndex) || uncheckedColumns.includes(name))
        continue;
      const original = { cells, index: originalIndex, type: storedTable?.columns[originalIndex] as KnownColumn };
      if (compareValue(original, row[index] ?? null, column) !== "same") uncheckedColumns.push(name);
    }
    if (isSameLayout && cellSources.every((source) => typeof source === "number")) return;
    const after = versionOf(key, row, json, createCells(cellSources, cells));
    if (newValues.size + uncheckedColumns.length > 0)
      table.recordChange({
        key,
        newKey: newKeyOf(row),
        text: after.text,
        storedRow,
        newValues,
        uncheckedColumns,
        foundBy: valueChangeSource,
      });
    rowWriter.replace(storedRow, after);
  }

  function storeDifferences(prefix: string, hashed: ComparedRows): void {
    rowWriter.checkBucketHash(prefix, hashed.storedHash);
    for (const { key, text } of hashed.differingLines) {
      const before = rowWriter.get(key);
      if (before === undefined) addRow(key, text);
      else changeRow(before, text);
    }
    for (const { key, text: json } of hashed.repeatedKeyTexts) {
      const row: Row = JSON.parse(json);
      if (isSortedByOldKey) recordAdded(key, row, "scan");
      else table.recordRepeatedKey(keyTextOf(key, row));
    }
    for (const storedRow of hashed.removedKeys.map(rowWriter.get) as RowVersion[]) {
      removeRow(table, storedRow, rowChangeSource);
      hasAddedOrRemoved = true;
    }
    for (const { key, text } of hashed.unchangedLines) rowWriter.storeValues(key, text);
    if (!storesValues) rowWriter.dropValues(prefix);
    rowWriter.cacheBucketHash(prefix, () => hashRows(rowWriter.readBucket(prefix)));
  }

  for (const text of isSortedByOldKey ? [] : nullKeys) table.recordRepeatedKey(text);
  let lastYieldMs = performance.now();
  const hashBuckets = sorter.count() < minRowsForThread ? hashOnThisThread : hashOnTwoThreads;
  for await (const [task, hashed] of hashBuckets(createTasks())) {
    if ("rows" in hashed) storeNew(task.prefix, hashed);
    else storeDifferences(task.prefix, hashed);
    if (performance.now() - lastYieldMs < 20) continue;
    await setImmediate();
    signal?.throwIfAborted();
    lastYieldMs = performance.now();
  }
  for (const [name, count] of unreadableCounts)
    step.alarms.push({ ...createFinding("content-unreadable", layout.name, [name]), rows: count });
  return hasAddedOrRemoved;
}

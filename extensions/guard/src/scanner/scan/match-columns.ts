/**
 * When a table has lost a column and has a new one, decides by their values whether one continues the other. Names,
 * places and types cannot tell: one statement may change all three. This reads the table once more, in that scan alone.
 */
import type { TableDescription } from "@attestry/core/row";
import type { KnownColumn } from "../catalogue/known-catalogue.ts";
import type { ColumnMatch, GuardedColumn, TableLayout } from "../catalogue/table-layout.ts";
import type { Row } from "../sources/snapshot.ts";
import { createTableWriter, type RowVersion } from "../state/table-writer.ts";
import { createConversion } from "../values/conversion.ts";
import { createValueComparer } from "./compare-cell.ts";
import { combine, listEarlierKeys } from "./earlier-keys.ts";
import { hashRowKey } from "./spill-table.ts";
import type { ScanStep, StoredTableInfo } from "./table-step.ts";

/** How many values of each new column are compared, and how many sets of columns are tried as the earlier key. */
const sampleSize = 100;
const maxKeyChoices = 32;

/** Passes each of the table's rows to its argument. */
export type RowReader = (visit: (row: Row) => void) => Promise<void>;

interface IndexedColumn {
  readonly column: GuardedColumn;
  readonly index: number;
}

interface SampledColumn extends IndexedColumn {
  /** Two of its values, if it has that many. */
  readonly distinctValues: Set<string | null>;
  sampledCount: number;
}

interface SampledRow {
  readonly row: Row;
  readonly storedRow: RowVersion;
}

/**
 * @param readRows without any row, no match is certain
 * @returns what each new column continues, by its name; nothing if no column was lost
 */
export async function matchColumnsByValues(
  step: ScanStep,
  layout: TableLayout,
  stored: StoredTableInfo,
  readRows: RowReader,
): Promise<Map<string, ColumnMatch>> {
  const isSettled = ({ storedIndex, isUncertain }: GuardedColumn): boolean => storedIndex >= 0 && !isUncertain;
  const continued = new Set(
    layout.columns.filter(isSettled).flatMap((column) => [column.storedIndex, column.identityIndex]),
  );
  const unguarded = [...layout.ignoredColumns, ...layout.withheldColumns];
  const lostIndexes = [...stored.columns.entries()].flatMap(([index, { name, contentOf }]) =>
    continued.has(index) || contentOf !== undefined || unguarded.includes(name) ? [] : index,
  );
  const candidates = layout.columns.flatMap((column, index) =>
    isSettled(column) || column.contentOf !== undefined ? [] : { column, index },
  );
  if (lostIndexes.length === 0 || candidates.length === 0) return new Map();

  const { rows, sampledColumns: newColumns } = await sampleColumns(candidates, readRows);
  const sample = pairWithStoredRows(step, layout, stored, newColumns, rows);
  const shareOfSame = createShareCounter(step, stored);
  const pairs = newColumns.flatMap((sampled) =>
    lostIndexes.map((storedIndex) => {
      const { column, distinctValues } = sampled;
      const type = stored.columns[storedIndex] as KnownColumn;
      // Nulls, and a default that every row has, are equal in unrelated columns too.
      const proof = distinctValues.size < 2 ? 0 : shareOfSame(withValues(sample, sampled), sampled, storedIndex);
      const likeness = shareOfSame(sample, sampled, storedIndex);
      const isInPlace = column.storedIndex === storedIndex && (!isEmpty(distinctValues) || type.type === column.type);
      // An empty column resembles every column that was mostly empty, even more than the true successor does.
      const isEmptied = isEmpty(distinctValues) && likeness < 1;
      return { column, storedIndex, proof, likeness, isInPlace, isEmptied };
    }),
  );
  const matches = new Map<string, ColumnMatch>();
  const unmatchedIndexes = new Set(lostIndexes);
  pairs.sort(
    (a, b) =>
      b.proof - a.proof ||
      Number(b.isInPlace) - Number(a.isInPlace) ||
      Number(a.isEmptied) - Number(b.isEmptied) ||
      b.likeness - a.likeness,
  );
  for (const { column, storedIndex, proof, likeness, isInPlace } of pairs)
    if (
      (proof > 0.5 || likeness > 0.5 || isInPlace) &&
      !matches.has(column.name) &&
      unmatchedIndexes.delete(storedIndex)
    )
      matches.set(column.name, { storedIndex, isUncertain: proof <= 0.5 });
  // Any other new column may still hold a lost one's values, in a form that cannot be recognized.
  const hasGuess = matches.values().some(({ isUncertain }) => isUncertain);
  for (const { column, distinctValues } of newColumns) {
    if (matches.has(column.name)) continue;
    const isUncertain = unmatchedIndexes.size > 0 ? !isEmpty(distinctValues) : hasGuess && distinctValues.size > 1;
    matches.set(column.name, { storedIndex: -1, isUncertain });
  }
  return matches;
}

/** Whether a table has the values of most stored columns. Equal keys and defaults alone prove nothing. */
export async function hasStoredValues(
  step: ScanStep,
  layout: TableLayout,
  stored: StoredTableInfo,
  readRows: RowReader,
): Promise<boolean> {
  const candidates = layout.columns.flatMap((column, index) =>
    column.contentOf === undefined ? { column, index } : [],
  );
  const { rows, sampledColumns } = await sampleColumns(candidates, readRows);
  const sample = pairWithStoredRows(step, layout, stored, candidates, rows);
  const shareOfSame = createShareCounter(step, stored);
  const storedColumns = [...stored.columns.entries()].filter(([, { contentOf }]) => contentOf === undefined);
  let foundCount = 0;
  let hasProof = false;
  for (const [storedIndex, type] of storedColumns) {
    const successors = sampledColumns.filter((sampled) => shareOfSame(sample, sampled, storedIndex) > 0.5);
    if (successors.length > 0) foundCount++;
    if (!stored.table.keyless && stored.table.key.includes(type.name)) continue;
    hasProof ||= successors.some(
      (sampled) =>
        sampled.distinctValues.size > 1 && shareOfSame(withValues(sample, sampled), sampled, storedIndex) > 0.5,
    );
  }
  return hasProof && foundCount > storedColumns.length / 2;
}

/** Returns a function that gives the share of rows in which a column has the value of a stored column. */
export function createShareCounter(
  { dialect }: ScanStep,
  stored: StoredTableInfo,
): (rows: readonly SampledRow[], sampled: IndexedColumn, storedIndex: number) => number {
  const compareValue = createValueComparer(dialect);
  return (rows, { column, index }, storedIndex) => {
    const type = stored.columns[storedIndex] as KnownColumn;
    const isSame = ({ row, storedRow: { cells } }: SampledRow): boolean =>
      compareValue({ cells, index: storedIndex, type }, row[index] ?? null, column) === "same";
    return rows.filter(isSame).length / Math.max(1, rows.length);
  };
}

const withValues = (rows: readonly SampledRow[], { index }: IndexedColumn): SampledRow[] =>
  rows.filter(({ row }) => row[index] !== null);

/** Reads the first rows, and further ones until each of the columns has enough values. */
export async function sampleColumns(
  columns: readonly IndexedColumn[],
  readRows: RowReader,
): Promise<{ readonly rows: readonly Row[]; readonly sampledColumns: readonly SampledColumn[] }> {
  const sampledColumns = columns.map(
    (column): SampledColumn => ({ ...column, distinctValues: new Set(), sampledCount: 0 }),
  );
  const rows: Row[] = [];
  await readRows((row) => {
    let isWanted = rows.length < sampleSize;
    for (const sampled of sampledColumns) {
      const value = row[sampled.index] ?? null;
      if (sampled.distinctValues.size < 2) sampled.distinctValues.add(value);
      if (value !== null && sampled.sampledCount++ < sampleSize) isWanted = true;
    }
    if (isWanted) rows.push(row);
  });
  return { rows, sampledColumns };
}

function isEmpty(distinctValues: ReadonlySet<string | null>): boolean {
  return distinctValues.size === 1 && distinctValues.has(null);
}

/** If a column of the key is among the lost ones, the new column that finds the most rows stands in for it. */
export function pairWithStoredRows(
  { state, scanNumber, dialect, hasherOf }: ScanStep,
  layout: TableLayout,
  { table, columns: storedColumns }: StoredTableInfo,
  newColumns: readonly IndexedColumn[],
  rows: readonly Row[],
): SampledRow[] {
  const rowWriter = createTableWriter(state, layout.name, scanNumber, table, hasherOf(layout.name));
  const storedKeyIndexes = storedKeyIndexesOf(table, storedColumns);
  const choicesByColumn = storedKeyIndexes.map((storedIndex) => {
    const index = layout.columns.findIndex((column) => column.storedIndex === storedIndex);
    if (index >= 0 && !layout.columns[index]?.isUncertain) return [index];
    return [...new Set([index, ...newColumns.map((newColumn) => newColumn.index)])].filter((choice) => choice >= 0);
  });
  let best: SampledRow[] = [];
  for (const indexes of combine(choicesByColumn).take(maxKeyChoices)) {
    const conversions = indexes.map((index, position) => {
      const storedColumn = storedColumns[storedKeyIndexes[position] as number] as KnownColumn;
      return [createConversion(storedColumn, layout.columns[index] as GuardedColumn, dialect) ?? []].flat();
    });
    const sample = rows.flatMap((row) => {
      const values = indexes.map((index) => row[index] ?? null);
      const storedRow = listEarlierKeys(values, conversions)
        .values()
        .map((key) => rowWriter.get(hashRowKey(key, table.keyless === true, rowWriter.hashKey)))
        .find((version) => version !== undefined);
      return storedRow === undefined ? [] : [{ row, storedRow }];
    });
    if (sample.length > best.length) best = sample;
  }
  return best;
}

function storedKeyIndexesOf({ key }: TableDescription, storedColumns: readonly KnownColumn[]): number[] {
  return key.map((name) => storedColumns.findIndex((column) => column.name === name));
}

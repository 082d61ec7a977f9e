/**
 * Applies the changes from PostgreSQL's replication stream to the stored rows, one write at a time. A stored cell
 * changes only to a value that the stream sent. It becomes unknown only if the source computes it, and no rule fixes it.
 */
import { type GuardedColumn, successorIndexesOf } from "../catalogue/table-layout.ts";
import type { Row } from "../sources/snapshot.ts";
import { type CellSource, createCells, formatRowKey, isCellKnown, matchesCellHash } from "../state/cells.ts";
import type { Tuple } from "../stream/pgoutput.ts";
import type { ChangeMessage } from "../stream/replication-slot.ts";
import type { RowKeying } from "./spill-table.ts";
import { removeRow, type ScanStep, type StoredTableInfo, type TableStep } from "./table-step.ts";

export interface FollowedTable {
  readonly table: TableStep & { readonly storedTable: StoredTableInfo };
  /** That of the stored rows. */
  readonly keying: RowKeying;
  /** Set when a write could not be applied whole, as if a column had another name at that time. */
  isLossy: boolean;
}

/** For each stored column: the column that continues it, and its index in the stream's tuples, or -1. */
type ColumnMapping = readonly { readonly column: GuardedColumn | undefined; readonly tupleIndex: number }[];

/** Returns a handler for the stream's messages. @param tables by PostgreSQL's object id */
export function createStreamHandler(
  step: ScanStep,
  tables: ReadonlyMap<number, FollowedTable>,
): (message: ChangeMessage, xid: number) => void {
  const mappings = new Map<number, ColumnMapping>();
  return (message, xid) => {
    if (message.kind === "truncate") {
      for (const { table } of message.relationIds.flatMap((relation) => tables.get(relation) ?? []))
        for (const prefix of [...table.rowWriter.listOccupiedPrefixes()].sort())
          for (const version of table.rowWriter.readBucket(prefix)) removeRow(table, version, xid);
      return;
    }
    const followed = tables.get(message.relationId);
    if (followed === undefined) return;
    if (message.kind === "relation") mappings.set(message.relationId, mapColumns(followed, message.columns));
    else applyWrite(step, followed, mappings.get(message.relationId) ?? [], message, xid);
  };
}

function mapColumns({ table: { layout, storedTable } }: FollowedTable, names: readonly string[]): ColumnMapping {
  const storedNames = storedTable.columns.map(({ name }) => name);
  return successorIndexesOf(layout, storedTable.columns, storedNames).map((successor, storedIndex) => {
    const column = layout.columns[successor];
    const tupleIndex = names.indexOf(storedNames[storedIndex] as string);
    return { column, tupleIndex: tupleIndex >= 0 || column === undefined ? tupleIndex : names.indexOf(column.name) };
  });
}

/** The row's key as text. Undefined if the stream did not send all of it. */
function keyTextOf(
  { table: { storedTable }, keying }: FollowedTable,
  mapping: ColumnMapping,
  tuple?: Tuple,
  fallback?: Tuple,
): string | undefined {
  const values: Row = storedTable.table.key.map((name) => {
    const tupleIndex = mapping[storedTable.columns.findIndex((column) => column.name === name)]?.tupleIndex ?? -1;
    return tuple?.[tupleIndex] ?? fallback?.[tupleIndex] ?? null;
  });
  return values.includes(null) ? undefined : formatRowKey((keying.toEarlierTexts?.(values) ?? values) as string[]);
}

function applyWrite(
  step: ScanStep,
  followed: FollowedTable,
  mapping: ColumnMapping,
  row: Extract<ChangeMessage, { kind: "row" }>,
  xid: number,
): void {
  const { table } = followed;
  const { rowWriter, storedTable } = table;
  const { before: oldTuple, after: newTuple } = row;
  const oldText = keyTextOf(followed, mapping, oldTuple ?? newTuple);
  const text = newTuple && keyTextOf(followed, mapping, newTuple, oldTuple);
  const oldVersion = oldText === undefined ? undefined : rowWriter.get(rowWriter.hashKey(oldText));
  if (newTuple === undefined ? oldVersion === undefined : text === undefined || oldText === undefined) {
    followed.isLossy = true;
    return;
  }
  if (oldVersion !== undefined && oldText !== text) removeRow(table, oldVersion, xid);
  if (newTuple === undefined || text === undefined) return;
  const key = rowWriter.hashKey(text);
  const storedRow = oldText === text ? oldVersion : rowWriter.get(key);
  const baseVersion = storedRow ?? oldVersion;
  const newValues = new Map<string, string | null>();
  const uncheckedColumns: string[] = [];
  let isRowChanged = false;
  const cellSources = mapping.map(({ column, tupleIndex }, storedIndex): CellSource => {
    const unchangedSource = baseVersion && storedIndex;
    const value = newTuple[tupleIndex];
    if (column === undefined) return unchangedSource;
    if (column.contentOf !== undefined) return newValues.has(column.contentOf) ? undefined : unchangedSource;
    if (tupleIndex < 0 && (storedTable.columns[storedIndex]?.isGenerated ?? column.isGenerated))
      return storedRow !== undefined && table.rules.fixedColumns.has(column.name) ? storedIndex : undefined;
    if (tupleIndex < 0) followed.isLossy = true;
    if (value === undefined) return unchangedSource;
    if (storedRow !== undefined && !isCellKnown(storedRow.cells, storedIndex)) return value;
    if (storedRow !== undefined && matchesCellHash(storedRow.cells, storedIndex, value)) return storedIndex;
    const comparison = storedRow === undefined ? "changed" : table.compareCell(storedRow, column, value);
    if (comparison === "changed") newValues.set(column.name, value);
    if (comparison === "not-checked") uncheckedColumns.push(column.name);
    // Under a new type, the scan that follows writes the cell. Under the same one, the value is back at its baseline.
    if (comparison === "same" && storedTable.columns[storedIndex]?.type !== column.type) return storedIndex;
    isRowChanged = true;
    return value;
  });
  if (storedRow !== undefined && !isRowChanged) return;
  const oldValues: Tuple = baseVersion?.kept ? JSON.parse(baseVersion.kept) : [];
  const keptValueOf = (source: CellSource, storedIndex: number): Tuple[number] => {
    if (typeof source !== "number") return source;
    // A fixed column that the source computes keeps its cell until the next scan, but must not be proved from here.
    return mapping[storedIndex]?.column?.isGenerated
      ? undefined
      : (oldValues[storedIndex] ?? newTuple[mapping[storedIndex]?.tupleIndex ?? -1]);
  };
  const keptJson = step.storesValues ? JSON.stringify(cellSources.map(keptValueOf)) : null;
  table.recordChange({ key, text, storedRow, newValues, uncheckedColumns, foundBy: xid });
  rowWriter.replace(storedRow, {
    key,
    text,
    since: step.scanNumber,
    cells: createCells(cellSources, baseVersion?.cells),
    kept: keptJson,
  });
}

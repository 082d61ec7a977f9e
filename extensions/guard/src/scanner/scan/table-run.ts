/** Takes one table through a step: reads it, compares it, also under its earlier key, and describes what is stored then. */
import type { TableDescription } from "@attestry/core/row";
import { createFinding } from "../catalogue/catalogue-differences.ts";
import type { ComparedTable, TableReadPlan } from "../catalogue/compare-catalogue.ts";
import { isFile } from "../catalogue/file-columns.ts";
import { hasNameOrAlias, type KnownTable } from "../catalogue/known-catalogue.ts";
import { type GuardedColumn, successorIndexesOf } from "../catalogue/table-layout.ts";
import { contentPlaceholders, type Row, type Snapshot, type ValueLabeler } from "../sources/snapshot.ts";
import { openUncheckedCells } from "../state/unchecked-cells.ts";
import { createConversion } from "../values/conversion.ts";
import type { BucketSorter } from "./bucket-sorter.ts";
import { type CompareOptions, compareTable } from "./compare-table.ts";
import { createKeyRestorer, type KeyColumnChange } from "./earlier-keys.ts";
import { createFileColumnFinder } from "./find-file-columns.ts";
import type { FollowedTable } from "./follow-stream.ts";
import { withFileHashes } from "./hash-files.ts";
import {
  createSpilledRows,
  hashRowKey,
  keyingOf,
  type RowKeying,
  readTable,
  resortRows,
  type SpilledRows,
} from "./spill-table.ts";
import { findIneffectiveRules, readSpellings } from "./table-rules.ts";
import { createTableStep, type ScanStep, type StoredTableInfo, type TableStep } from "./table-step.ts";

export interface TableRun {
  /** Whether its key, or the text of its key, is not that of the stored rows. */
  readonly isRekeyed: boolean;
  /** For any step, while the snapshot is open. @throws `createTableFault` */
  readKeyEquality(snapshot: Snapshot): Promise<void>;
  /** For a scan, while the snapshot is open. @throws `createTableFault` */
  read(snapshot: Snapshot, rate: number | undefined): Promise<void>;
  /** Undefined if there are no stored rows that the stream could be applied to. */
  toFollowedTable(): FollowedTable | undefined;
  /** Compares the rows that were read, if any, and adds the table's findings to the step's. */
  finish(streamed: CompareOptions["streamCoverage"]): Promise<FinishedTable>;
}

export interface FinishedTable {
  readonly description: TableDescription;
  readonly knownTable: KnownTable;
  /** Whether its rows were compared with nothing. */
  readonly isFirstScan: boolean;
  /** Whether the scan found rows that came or went, beside those of the stream. */
  readonly hasUnstreamedRows: boolean;
}

/** How to get the stored rows' keys from today's rows. Undefined if one of that key's columns is gone. */
function previousKeyingOf(
  { dialect }: ScanStep,
  { layout }: TableReadPlan,
  { table, columns }: StoredTableInfo,
  getTableStep: () => TableStep,
): (RowKeying & { isAmbiguous?(): boolean }) | undefined {
  const columnIndexes = successorIndexesOf(layout, columns, table.key);
  if (columnIndexes.includes(-1)) return undefined;
  const isKeyless = table.keyless === true;
  const changes = columnIndexes.map((index): KeyColumnChange => {
    const column = layout.columns[index] as GuardedColumn;
    const conversion = createConversion(columns[column.storedIndex] ?? column, column, dialect);
    return { conversion, isUncertain: column.isUncertain === true };
  });
  if (!changes.some(({ conversion, isUncertain }) => conversion || isUncertain)) return { columnIndexes, isKeyless };
  const { restore, isAmbiguous } = createKeyRestorer(changes, isKeyless, (values) => {
    const { rowWriter } = getTableStep();
    return rowWriter.get(hashRowKey(values, isKeyless, rowWriter.hashKey)) !== undefined;
  });
  return { columnIndexes, isKeyless, toEarlierTexts: restore, isAmbiguous };
}

export function createTableRun(
  step: ScanStep,
  { lastStored, knownTable: previousKnownTable }: ComparedTable,
  readPlan: TableReadPlan,
  { createSorter, signal }: { createSorter(): BucketSorter; readonly signal: AbortSignal | undefined },
): TableRun {
  const { layout, rules, findings } = readPlan;
  const { name, key, columns, isKeyless } = layout;
  let { knownTable } = readPlan;
  const keying = keyingOf(layout);
  const stored = lastStored && previousKnownTable && { table: lastStored.table, columns: previousKnownTable.columns };
  const previousKeying = stored && previousKeyingOf(step, readPlan, stored, () => getTableStep());
  const isSameKey =
    previousKeying?.isKeyless === isKeyless && previousKeying.columnIndexes.join() === keying.columnIndexes.join();
  const isRekeyed = stored !== undefined && (!isSameKey || previousKeying?.toEarlierTexts !== undefined);
  const hasLostKey = knownTable.primaryKey?.length === 0 && (previousKnownTable?.primaryKey?.length ?? 0) > 0;
  if (stored !== undefined && previousKeying === undefined)
    findings.alarms.push(createFinding("key-changed", name, key));
  else if (stored !== undefined && (hasLostKey || (!isSameKey && !(isKeyless && previousKeying?.isKeyless))))
    findings.alarms.push(
      createFinding(
        "key-replaced",
        name,
        key,
        isKeyless || hasLostKey ? "" : `${stored.table.key.join(", ")} → ${key.join(", ")}`,
      ),
    );

  const ineffectiveColumns = new Set([
    ...findIneffectiveRules(rules, layout),
    ...(readPlan.fileColumns ?? []).filter((file) => !columns.some((column) => hasNameOrAlias(column, file))),
    ...(knownTable.lapsed ?? []),
  ]);
  const createSpill = (spillKeying: RowKeying): SpilledRows =>
    createSpilledRows(createSorter(), spillKeying, step.hasherOf(name));
  const unreadableCounts = new Map<string, number>();
  const fileColumnFinder = createFileColumnFinder(layout);
  /** The columns for which a file was there. With a wrong folder, every file is missing. */
  const columnsWithFiles = new Set<string | undefined>();
  const contentColumns = [...columns.entries()].filter(([, { contentOf }]) => contentOf !== undefined);
  let [spilled, tableStep]: [SpilledRows?, TableStep?] = [];
  const uncheckedCells = openUncheckedCells(step.state, name, knownTable.unchecked);
  const keyLabelers: (ValueLabeler | undefined)[] = [];
  const keyColumns = (previousKeying?.columnIndexes ?? []).map((index) => columns[index] as GuardedColumn);
  const deps = {
    uncheckedCells,
    keyColumns,
    keyLabelers,
    isKeyAmbiguous: () => previousKeying?.isAmbiguous?.() ?? false,
  };
  const getTableStep = (): TableStep =>
    (tableStep ??= createTableStep(step, { ...readPlan, knownTable }, previousKeying && stored, deps));

  async function addFileHashes(row: Row): Promise<Row> {
    const fullRow = await withFileHashes(layout, row, signal);
    for (const [index, column] of contentColumns) {
      const content = fullRow[index];
      if (content && content !== contentPlaceholders.missing) columnsWithFiles.add(column.contentOf);
      if (content === contentPlaceholders.unreadable)
        unreadableCounts.set(column.name, (unreadableCounts.get(column.name) ?? 0) + 1);
    }
    return fullRow;
  }

  return {
    isRekeyed,
    async readKeyEquality(snapshot) {
      // Only this rule allows a row to be removed, and so could be evaded by another spelling of its key.
      if (previousKeying?.isKeyless || !rules.some(({ kind }) => kind === "fixed")) return;
      for (const column of keyColumns) keyLabelers.push(await snapshot.readEquality?.(layout.sourceTable, column.name));
    },
    async read(snapshot, rate) {
      const spellingResult = await readSpellings(snapshot, rules, layout, knownTable.spellings);
      knownTable = { ...knownTable, spellings: spellingResult.spellings };
      for (const column of spellingResult.ineffectiveColumns) ineffectiveColumns.add(column);

      const target = createSpill(keying);
      spilled = target;
      const fileIndexes = new Set<number>();
      const addRow = (row: Row): void => {
        target.add(row);
        fileColumnFinder.add(row);
        row.forEach((value, index) => {
          if (value && isFile(columns[index] as GuardedColumn, value)) fileIndexes.add(index);
        });
      };
      await readTable(snapshot, layout, addRow, { rate, signal });
      target.sorter.finishWriting();
      knownTable = {
        ...knownTable,
        columns: knownTable.columns.map((column, index) =>
          fileIndexes.has(index) ? { ...column, holdsFiles: true } : column,
        ),
      };
    },
    toFollowedTable: () =>
      previousKeying && !previousKeying.isKeyless
        ? { table: getTableStep() as FollowedTable["table"], keying: previousKeying, isLossy: false }
        : undefined,
    async finish(streamCoverage) {
      let table = getTableStep();
      // Files are hashed only now, so that the source's snapshot is not held meanwhile.
      const rows =
        spilled && contentColumns.length > 0 ? await resortRows(spilled, createSpill(keying), addFileHashes) : spilled;
      const isSortedByOldKey = isRekeyed && previousKeying !== undefined;
      const sortedRows =
        rows && isSortedByOldKey ? await resortRows(rows, createSpill(previousKeying), (row) => row) : rows;
      const hasUnstreamedRows =
        sortedRows !== undefined &&
        (await compareTable(step, table, sortedRows, { streamCoverage, isSortedByOldKey, signal }));
      await table.finish();
      if (stored !== undefined && previousKeying === undefined)
        for (const keys of table.rowWriter.listKeys("present", 1000)) keys.forEach(table.recordUncompared);
      if (rows !== undefined && isSortedByOldKey) {
        table = createTableStep(step, readPlan, undefined, deps);
        await compareTable(step, table, rows, { streamCoverage, signal });
      }
      step.alarms.push(...findings.alarms);
      step.notices.push(...findings.notices);
      if (ineffectiveColumns.size > 0) {
        const finding = createFinding("rule-idle", name, [...ineffectiveColumns]);
        // Reading the stream every few seconds must not repeat the alarm, which each scan raises.
        if (spilled === undefined) step.notices.push(finding);
        // With a kind, the finding counts as a broken rule, so acknowledging a migration does not clear it.
        else step.alarms.push({ ...finding, kind: "removed" });
      }
      const { withheldColumns, unsupportedColumns } = layout;
      const deniedColumns = withheldColumns.filter((column) => !unsupportedColumns.includes(column));
      const unguardedColumnsByReason = {
        "column-withheld": deniedColumns,
        "column-unsupported": unsupportedColumns,
        "files-unguarded": fileColumnFinder.list().filter((column) => !columnsWithFiles.has(column)),
      };
      for (const [reason, names] of Object.entries(unguardedColumnsByReason))
        if (names.length > 0) step.notices.push(createFinding(reason, name, names));
      for (const [column, count] of unreadableCounts)
        step.notices.push({ ...createFinding("content-unreadable", name, [column]), rows: count });
      const description = {
        name,
        key,
        columns: columns.map((column) => ({ name: column.name, type: column.type })),
        ...(isKeyless && { keyless: true as const }),
        ...table.rowWriter.finish(),
      };
      knownTable = { ...knownTable, unchecked: uncheckedCells.summarize() };
      return { description, knownTable, hasUnstreamedRows, isFirstScan: previousKeying === undefined };
    },
  };
}

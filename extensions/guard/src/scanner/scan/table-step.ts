/**
 * One table during a step: whether a value is the stored one, and whether the rules allow each row's change.
 *
 * A new table or column does not make rows count as changed, but the rows of a new partition do count.
 */
import type { TableDescription } from "@attestry/core/row";
import { type CatalogueFindings, createFinding } from "../catalogue/catalogue-differences.ts";
import type { TableReadPlan } from "../catalogue/compare-catalogue.ts";
import type { KnownColumn } from "../catalogue/known-catalogue.ts";
import type { GuardedColumn, TableLayout } from "../catalogue/table-layout.ts";
import { createCells } from "../state/cells.ts";
import type { Change, ChangeWriter } from "../state/change-list.ts";
import type { GuardState } from "../state/guard-state.ts";
import { createTableWriter, type RowKey, type RowVersion, type TableWriter } from "../state/table-writer.ts";
import type { UncheckedCell, UncheckedCells } from "../state/unchecked-cells.ts";
import type { Dialect } from "../values/value-type.ts";
import type { VoucherMatcher } from "../vouch/voucher-matcher.ts";
import { type CellComparer, createCellComparer, createValueComparer } from "./compare-cell.ts";
import type { KeyLabelers } from "./equal-keys.ts";
import { createReinsertionCheck } from "./reinserted-rows.ts";
import { maxRepeatedKeys } from "./spill-table.ts";
import { rulesOf, type TableRules } from "./table-rules.ts";

/** The state that all tables of a step share. */
export interface ScanStep extends CatalogueFindings {
  readonly state: GuardState;
  readonly scanNumber: number;
  readonly dialect: Dialect;
  readonly storesValues: boolean;
  readonly matcher: VoucherMatcher | undefined;
  readonly changeWriter: ChangeWriter;
  /** The function that hashes the keys of a table. */
  hasherOf(table: string): (text: string) => string;
}

export interface RowChange {
  readonly key: string;
  readonly text: string;
  /** The stored row, with the columns of the previous scan. Undefined for a new row. */
  readonly storedRow: RowVersion | undefined;
  /** The new values of the columns that changed, by their present names. Undefined for a removed row. */
  readonly newValues: ReadonlyMap<string, string | null> | undefined;
  /** The further columns of a stored row whose values could not be compared. */
  readonly uncheckedColumns?: readonly string[];
  /** The hashed key under which the row is stored from now on, if that is not `key`. */
  readonly newKey?: string | undefined;
  /**
   * How the change was found: in the stream (its transaction id), or by a `scan`. `missed` means by a scan, although
   * the stream was complete and should have shown it.
   */
  readonly foundBy: number | "scan" | "missed";
}

/** The stored rows that a table is compared with. */
export interface StoredTableInfo {
  readonly table: TableDescription;
  readonly columns: readonly KnownColumn[];
}

export interface TableStep {
  readonly layout: TableLayout;
  /** Undefined if there is nothing to compare with. */
  readonly storedTable: StoredTableInfo | undefined;
  readonly rules: TableRules;
  readonly rowWriter: TableWriter;
  readonly compareCell: CellComparer;
  /** Checks a change against the rules, and records it. Call it before the stored row is replaced. */
  recordChange(rowChange: RowChange): void;
  /** Records a row that cannot be stored, because its key is null or another row's. */
  recordRepeatedKey(text: string): void;
  /** Lists a stored row as not checked, since nothing was there to compare it with. */
  recordUncompared(row: RowKey): void;
  /** Call it after the last change. */
  finish(): Promise<void>;
}

export interface TableStepDeps {
  readonly uncheckedCells: UncheckedCells;
  /** The columns that continue those of the stored rows' key, and how the source compares them. */
  readonly keyColumns: readonly GuardedColumn[];
  readonly keyLabelers: KeyLabelers;
  /** Whether a migration may have altered keys, so that no row is known to continue a stored one. */
  isKeyAmbiguous(): boolean;
}

export function createTableStep(
  step: ScanStep,
  { layout, rules: ruleSettings, knownTable }: TableReadPlan,
  storedTable: StoredTableInfo | undefined,
  { uncheckedCells, keyColumns, keyLabelers, isKeyAmbiguous }: TableStepDeps,
): TableStep {
  const { state, scanNumber, dialect, matcher, changeWriter } = step;
  const { name, key } = layout;
  const oldColumns = storedTable?.columns ?? [];
  const rules = rulesOf(ruleSettings, layout, oldColumns, knownTable.spellings);
  const rowWriter = createTableWriter(state, name, scanNumber, storedTable?.table, step.hasherOf(name));
  const columnsByName = new Map(layout.columns.map((column) => [column.name, column]));
  const storedNames = oldColumns.map((column) => column.name);
  const reinsertions = createReinsertionCheck({
    ...step,
    layout,
    rowWriter,
    keyColumns,
    keyLabelers,
    storedColumns: oldColumns,
    fixedColumns: rules.fixedColumns,
    isKeyUnique: knownTable.primaryKey?.join() === keyColumns.map((column) => column.name).join(),
  });
  let repeatedCount = 0;
  /** The stored rows that changed or went although nothing could object, and the columns that changed in them. */
  const uncovered = { rows: 0, columns: new Set<string>() };

  const writeChange = (change: Omit<Change, "scan" | "table">): number =>
    changeWriter.write({ scan: scanNumber, table: name, ...change });

  /** @param cells by default the whole row */
  function recordUnchecked(
    { key: rowKey, text }: RowKey,
    kind: Change["kind"],
    cells: readonly Pick<UncheckedCell, "column" | "baseline">[] = [{ column: null }],
  ): void {
    const columns = cells.flatMap(({ column }) => column ?? []);
    writeChange({ key: text, kind, columns, reasons: ["not-checked"], transaction: null });
    for (const cell of cells) uncheckedCells.add({ key: rowKey, scan: scanNumber, ...cell });
  }

  function baselineOf({ cells }: RowVersion, column: string): UncheckedCell["baseline"] {
    const { storedIndex, originalIndex: index = storedIndex } = columnsByName.get(column) as GuardedColumn;
    const { type, charset } = oldColumns[index] ?? {};
    return type === undefined ? undefined : { cell: createCells([index], cells), type: { type, charset } };
  }

  function findUnvouchedColumns({ text, storedRow, newValues, foundBy }: RowChange): string[] {
    if (matcher === undefined) return [];
    const isSingleWrite = typeof foundBy === "number";
    if (newValues === undefined) return matcher.isRemovalVouched(name, text, isSingleWrite) ? [] : storedNames;
    // A voucher for a column also covers the file or large object that its new value names.
    const nonContentValues = [...newValues].filter(
      ([column]) => !newValues.has(columnsByName.get(column)?.contentOf as string),
    );
    if (storedRow !== undefined)
      return matcher.findUnvouchedColumns(name, text, new Map(nonContentValues), isSingleWrite);
    // A voucher for a new row need not list the key columns (it names the key already), nor columns that are null.
    const nonKeyValues = nonContentValues.filter(([column, value]) => value !== null && !key.includes(column));
    const requiredValues =
      nonKeyValues.length > 0 ? nonKeyValues : nonContentValues.filter(([column]) => key.includes(column));
    return matcher.findUnvouchedColumns(name, text, new Map(requiredValues), isSingleWrite);
  }

  function isStreamed(column: string): boolean {
    const { isGenerated, contentOf } = columnsByName.get(column) ?? {};
    return contentOf === undefined && !isGenerated;
  }

  function recordChange(rowChange: RowChange): void {
    const { text, storedRow, newValues, uncheckedColumns = [] } = rowChange;
    const row = { key: rowChange.newKey ?? rowChange.key, text };
    if (storedRow === undefined || newValues === undefined) {
      const kind = storedRow === undefined ? "added" : "removed";
      if (isKeyAmbiguous()) recordUnchecked(row, kind);
      else judgeChange(rowChange, kind);
      return;
    }
    const columns = isKeyAmbiguous() ? [...newValues.keys(), ...uncheckedColumns] : uncheckedColumns;
    const cells = columns.map((column) => ({ column, baseline: baselineOf(storedRow, column) }));
    if (cells.length > 0) recordUnchecked(row, "changed", cells);
    if (newValues.size > 0 && !isKeyAmbiguous()) judgeChange(rowChange, "changed");
  }

  function judgeChange(rowChange: RowChange, kind: Change["kind"]): void {
    const { text, storedRow, newValues, foundBy } = rowChange;
    const columns = newValues === undefined ? storedNames : [...newValues.keys()];
    const reinsertion = kind === "added" && newValues ? reinsertions.check(text, newValues) : undefined;
    const isDeleted = kind === "removed" && rules.has("no-delete") && !rules.has("append-only");
    const isBrokenByReason: Record<string, boolean> = {
      "append-only": rules.has("append-only") && kind !== "added",
      "no-delete": isDeleted && !layout.isKeyless,
      "no-delete-keyless": isDeleted && layout.isKeyless,
      fixed:
        storedRow && newValues
          ? columns.some((column) => rules.isFixed(column, storedRow.cells))
          : reinsertion === "changed",
      closed: storedRow !== undefined && rules.isClosed(storedRow.cells),
      unvouched: !layout.isKeyless && findUnvouchedColumns(rowChange).length > 0,
      unstreamed: foundBy === "missed" && columns.some(isStreamed),
    };
    const reasons = Object.keys(isBrokenByReason).filter((reason) => isBrokenByReason[reason]);
    const seq = writeChange({
      key: text,
      kind,
      columns,
      reasons,
      transaction: typeof foundBy === "number" ? foundBy : null,
    });
    const needsVoucher = matcher !== undefined && !layout.isKeyless;
    if (kind !== "added" && reasons.length === 0 && !needsVoucher) {
      uncovered.rows += 1;
      for (const column of newValues?.keys() ?? []) uncovered.columns.add(column);
    }
    if (reinsertion === "not-checked") recordUnchecked({ key: rowChange.newKey ?? rowChange.key, text }, kind);
    if (reinsertion === "same" && newValues) reinsertions.defer(seq, text, newValues);
  }

  return {
    layout,
    storedTable,
    rules,
    rowWriter,
    recordChange,
    compareCell: createCellComparer(oldColumns, createValueComparer(dialect), uncheckedCells),
    recordUncompared: (row) => recordUnchecked(row, "added"),
    recordRepeatedKey(text) {
      if (repeatedCount++ < maxRepeatedKeys)
        writeChange({ key: text, kind: "added", columns: key, reasons: ["key-repeated"], transaction: null });
    },
    async finish() {
      for await (const { seq, text, comparison } of reinsertions.checkEqualKeys())
        if (comparison === "changed") changeWriter.addReason(scanNumber, seq, "fixed");
        else recordUnchecked({ key: rowWriter.hashKey(text), text }, "added");
      if (matcher !== undefined && layout.isKeyless) step.notices.push(createFinding("table-keyless", name));
      if (uncovered.rows > 0)
        step.notices.push({ ...createFinding("uncovered", name, [...uncovered.columns]), rows: uncovered.rows });
    },
  };
}

export function removeRow(table: TableStep, storedRow: RowVersion, foundBy: RowChange["foundBy"]): void {
  table.recordChange({ key: storedRow.key, text: storedRow.text, storedRow, newValues: undefined, foundBy });
  table.rowWriter.replace(storedRow, undefined);
}

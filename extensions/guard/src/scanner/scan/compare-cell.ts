/** Compares a value with a stored cell, whatever has happened to its column since. */
import { isReplaced } from "../catalogue/catalogue-differences.ts";
import { hasNameOrAlias, type KnownColumn } from "../catalogue/known-catalogue.ts";
import type { GuardedColumn } from "../catalogue/table-layout.ts";
import { matchesCellHash } from "../state/cells.ts";
import type { RowVersion } from "../state/table-writer.ts";
import type { UncheckedCells } from "../state/unchecked-cells.ts";
import { type ColumnType, type Comparison, type Conversion, createConversion } from "../values/conversion.ts";
import type { Dialect } from "../values/value-type.ts";

/** Compares a value of the type `after` with the cell at that index, which was of the type `before`. */
export type ValueComparer = (
  cell: { readonly cells: Buffer; readonly index: number; readonly type: ColumnType },
  value: string | null,
  after: ColumnType,
) => Comparison;

export function createValueComparer(dialect: Dialect): ValueComparer {
  const conversions = new Map<string, Conversion | undefined>();
  function conversionOf(before: ColumnType, after: ColumnType): Conversion | undefined {
    if (before.type === after.type && before.charset === after.charset) return undefined;
    const id = JSON.stringify([before.type, before.charset, after.type, after.charset]);
    if (!conversions.has(id)) conversions.set(id, createConversion(before, after, dialect));
    return conversions.get(id);
  }
  return ({ cells, index, type }, value, after) => {
    const wasText = (text: string | null): boolean => matchesCellHash(cells, index, text);
    return conversionOf(type, after)?.compare(value, wasText) ?? (wasText(value) ? "same" : "changed");
  };
}

/** Compares a value with the stored row's cell, which has another text. The column must continue a stored one. */
export type CellComparer = (storedRow: RowVersion, column: GuardedColumn, value: string | null) => Comparison;

export function createCellComparer(
  storedColumns: readonly KnownColumn[],
  compareValue: ValueComparer,
  uncheckedCells: UncheckedCells,
): CellComparer {
  return ({ key, cells }, column, value) => {
    const compareWith = (index: number): Comparison =>
      compareValue({ cells, index, type: storedColumns[index] as KnownColumn }, value, column);
    const comparison = compareWith(column.storedIndex);
    const unchecked = uncheckedCells
      .list(key)
      .find((cell) => cell.column !== null && hasNameOrAlias(column, cell.column));
    if (unchecked?.baseline !== undefined) {
      const { cell, type } = unchecked.baseline;
      if (compareValue({ cells: cell, index: 0, type }, value, column) === "same") {
        uncheckedCells.remove(unchecked);
        return "same";
      }
      if (comparison === "changed") uncheckedCells.dropBaseline(unchecked);
    }
    if (comparison !== "changed") return comparison;
    // A column that took another's name explains the values that it had under its own.
    const { identityIndex = -1 } = column;
    const isExplained = isReplaced(column) && identityIndex >= 0 && compareWith(identityIndex) === "same";
    return column.isUncertain || isExplained ? "not-checked" : "changed";
  };
}

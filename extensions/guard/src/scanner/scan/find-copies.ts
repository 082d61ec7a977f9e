/**
 * When a column that a rule covers is dropped or renamed, the application may read a copy of it from then on. That copy
 * was new once, and so was compared with nothing. This finds such copies by their values.
 */
import { hasNameOrAlias, type KnownColumn } from "../catalogue/known-catalogue.ts";
import type { TableLayout } from "../catalogue/table-layout.ts";
import { coversWholeRows, type GuardRule } from "../guard-settings.ts";
import type { Row } from "../sources/snapshot.ts";
import { createShareCounter, pairWithStoredRows, type RowReader, sampleColumns } from "./match-columns.ts";
import type { ScanStep, StoredTableInfo } from "./table-step.ts";

/** The share of equal values that makes a copy. Flags and codes need more, since they often agree by chance. */
const minShare = 0.5;
const minShareOfRepeatedValues = 0.8;
/** The most rows that are sampled at even distances, so that forging the first ones hides no copy. */
const maxSpreadRows = 1000;

/** @returns the layout, with `originalIndex` for each copy */
export async function markCopies(
  step: ScanStep,
  { layout, rules }: { readonly layout: TableLayout; readonly rules: readonly GuardRule[] },
  stored: StoredTableInfo,
  readRows: RowReader,
): Promise<TableLayout> {
  const names = [...layout.columns.map(({ name }) => name), ...layout.ignoredColumns, ...layout.withheldColumns];
  const isLost = ({ name, contentOf }: KnownColumn): boolean =>
    contentOf === undefined && !names.includes(name) && !stored.table.key.includes(name);
  const isCovered = (column: KnownColumn): boolean =>
    rules.some((rule) => coversWholeRows(rule) || ("column" in rule && hasNameOrAlias(column, rule.column)));
  const originals = [...stored.columns.entries()].filter(([, column]) => isLost(column) && isCovered(column));
  const candidates = [...layout.columns.entries()].flatMap(([index, column]) =>
    column.contentOf !== undefined || column.isUncertain || layout.key.includes(column.name) ? [] : { column, index },
  );
  if (originals.length === 0 || candidates.length === 0) return layout;

  let spreadRows: Row[] = [];
  let [rowCount, distance] = [0, 1];
  const { rows, sampledColumns } = await sampleColumns(candidates, (visit) =>
    readRows((row) => {
      visit(row);
      if (rowCount++ % distance === 0) spreadRows.push(row);
      if (spreadRows.length < maxSpreadRows) return;
      spreadRows = spreadRows.filter((_, index) => index % 2 === 0);
      distance *= 2;
    }),
  );
  const sample = pairWithStoredRows(step, layout, stored, [], [...new Set([...rows, ...spreadRows])]);
  const shareOfSame = createShareCounter(step, stored);
  const columns = [...layout.columns];
  for (const { column, index, distinctValues } of sampledColumns) {
    // Nulls, and a default that every row has, are equal in unrelated columns too.
    if (distinctValues.size < 2) continue;
    const filledRows = sample.filter(({ row }) => row[index] !== null);
    const isVaried = new Set(filledRows.map(({ row }) => row[index])).size > filledRows.length / 2;
    let bestShare = isVaried ? minShare : minShareOfRepeatedValues;
    for (const [originalIndex] of originals) {
      if (originalIndex === column.storedIndex) continue;
      const share = shareOfSame(filledRows, { column, index }, originalIndex);
      if (share <= bestShare) continue;
      bestShare = share;
      columns[index] = { ...column, originalIndex };
    }
  }
  return { ...layout, columns };
}

/** Finds the values that a scan saw in a row: among those that the guard keeps, or in the source. */
import { AttestryError } from "@attestry/core";
import type { TableDescription } from "@attestry/core/row";
import { compareCatalogue } from "./catalogue/compare-catalogue.ts";
import { findColumn, readCatalogue } from "./catalogue/known-catalogue.ts";
import { openTableSnapshot } from "./catalogue/locate-tables.ts";
import type { GuardedColumn } from "./catalogue/table-layout.ts";
import { withFileHashes } from "./scan/hash-files.ts";
import type { Guard } from "./scan-guard.ts";
import { dialectOf } from "./sources/open-snapshot.ts";
import type { Row } from "./sources/snapshot.ts";
import { matchesCellHash } from "./state/cells.ts";
import { readLastScan } from "./state/stored-scans.ts";
import { createConversion } from "./values/conversion.ts";

type ValuesByColumn = Map<string, string | null>;

export interface RowLookup {
  readonly table: TableDescription;
  readonly cellHashes: Buffer;
  readonly storedValues: Row | undefined;
  /** The values of its key. Undefined if the table has none. */
  readonly keyValues: readonly string[] | undefined;
}

/** Returns the wanted values that are still available, each checked against its cell's hash. */
export async function findScannedValues(
  { state, drivers }: Guard,
  lookup: RowLookup,
  requestedColumns: ReadonlySet<string>,
): Promise<ValuesByColumn> {
  const { table, cellHashes, storedValues, keyValues } = lookup;
  const values: ValuesByColumn = new Map(keyValues?.map((value, index) => [table.key[index] as string, value]));
  for (const [index, { name }] of table.columns.entries())
    if (storedValues !== undefined && matchesCellHash(cellHashes, index, storedValues[index] ?? null))
      values.set(name, storedValues[index] ?? null);
  if ([...requestedColumns].every((name) => values.has(name))) return values;

  const lastScan = readLastScan(state);
  const guardSettings = state.settings();
  const catalogue = readCatalogue(state, lastScan);
  const tableSettings = guardSettings.tables.find(({ name }) => name === table.name) ?? { name: table.name, rules: [] };
  const settings = { ...guardSettings, all: false, ignore: undefined, tables: [tableSettings] };
  const { snapshot, locatedTables } = await openTableSnapshot(settings, catalogue, drivers, state.scratch);
  try {
    const { readPlan } =
      compareCatalogue({ settings, catalogue, lastScan, isSameSettings: true }, snapshot, locatedTables).tables[0] ??
      {};
    if (readPlan === undefined || readPlan instanceof AttestryError)
      throw new AttestryError("USAGE", `The table ${table.name} cannot be read. ${readPlan?.message}`);
    const { layout } = readPlan;
    const { columns, sourceTable } = layout;
    const sourceIndexes = table.columns.map(({ name }) => columns.indexOf(findColumn(columns, name) as GuardedColumn));
    const conversions = table.columns.map((column, index) =>
      createConversion(column, columns[sourceIndexes[index] as number] ?? column, dialectOf(settings.source)),
    );
    function findScannedValue(row: Row, index: number): string | null | undefined {
      const value = row[sourceIndexes[index] as number];
      const texts = typeof value === "string" ? (conversions[index]?.listEarlierTexts(value) ?? [value]) : [value];
      return texts.find((text) => text !== undefined && matchesCellHash(cellHashes, index, text));
    }
    const keyIndexes = table.key.map((name) => table.columns.findIndex((column) => column.name === name));
    const keyNames = table.key.flatMap((name) => findColumn(columns, name)?.name ?? []);
    const canFindByKey = keyValues !== undefined && keyNames.length === keyValues.length;
    let sourceRow: Row | undefined;
    for await (const batch of canFindByKey
      ? [await snapshot.findRows({ ...sourceTable, key: keyNames }, keyValues)]
      : snapshot.readRows(sourceTable, 2000)) {
      sourceRow = batch.find((row) => keyIndexes.every((index) => findScannedValue(row, index) !== undefined));
      if (sourceRow !== undefined) break;
    }
    await snapshot.close();
    const row = sourceRow && (await withFileHashes(layout, sourceRow));
    for (const [index, { name }] of table.columns.entries()) {
      const value = row && findScannedValue(row, index);
      if (value !== undefined) values.set(name, value);
    }
    return values;
  } finally {
    await snapshot.close();
  }
}

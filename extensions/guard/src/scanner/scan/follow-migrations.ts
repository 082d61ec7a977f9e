/** Corrects the comparison of the catalogues by what values show: which tables and columns continue the lost ones. */
import { AttestryError } from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import {
  type CatalogueComparison,
  type ComparedTable,
  type ComparisonInput,
  compareCatalogue,
} from "../catalogue/compare-catalogue.ts";
import type { ColumnMatch, TableLayout } from "../catalogue/table-layout.ts";
import { isTableFault, type Snapshot } from "../sources/snapshot.ts";
import { markCopies } from "./find-copies.ts";
import { hasStoredValues, matchColumnsByValues, type RowReader } from "./match-columns.ts";
import { readTable } from "./spill-table.ts";
import type { ScanStep, StoredTableInfo } from "./table-step.ts";

export interface MigrationContext extends ComparisonInput {
  readonly snapshot: Snapshot;
  readonly comparison: CatalogueComparison;
  readonly signal: AbortSignal | undefined;
}

export async function followMigrations(step: ScanStep, input: MigrationContext): Promise<CatalogueComparison> {
  let context = input;
  for (const follow of [followRenamedTables, followRenamedColumns, followCopiedColumns])
    context = { ...context, comparison: await follow(step, context) };
  return context.comparison;
}

function readerOf({ settings, snapshot, signal }: MigrationContext, layout: TableLayout): RowReader {
  return (visit) =>
    readTable(snapshot, layout, visit, { rate: settings.rate, signal }).catch(fallbackIf(isTableFault, undefined));
}

function storedInfoOf({ lastStored, knownTable }: ComparedTable): StoredTableInfo | undefined {
  return lastStored && knownTable && { table: lastStored.table, columns: knownTable.columns };
}

/** A table with rules that has just gone counts as renamed, if exactly one new table has its values. */
async function followRenamedTables(step: ScanStep, context: MigrationContext): Promise<CatalogueComparison> {
  let { comparison } = context;
  for (const { settings: tableSettings } of context.comparison.tables) {
    if (tableSettings.rules.length === 0) continue;
    const missing = comparison.tables.find(({ settings, table }) => settings === tableSettings && !table);
    const stored = missing && !missing.knownTable?.fault ? storedInfoOf(missing) : undefined;
    if (missing === undefined || stored === undefined) continue;
    const successors: ComparedTable[] = [];
    for (const added of comparison.tables) {
      if (added.table === undefined || added.knownTable !== undefined || added.settings.rules.length > 0) continue;
      const [trial] = compareCatalogue(context, context.snapshot, [{ ...missing, table: added.table }]).tables;
      if (trial === undefined || trial.readPlan instanceof AttestryError) continue;
      const { layout } = trial.readPlan;
      if (await hasStoredValues(step, layout, stored, readerOf(context, layout))) successors.push(added);
    }
    const [successor] = successors;
    if (successor === undefined || successors.length > 1) continue;
    const located = comparison.tables
      .filter((entry) => entry !== successor)
      .map((entry) =>
        entry === missing ? { ...missing, table: successor.table, namesakes: successor.namesakes } : entry,
      );
    comparison = compareCatalogue(context, context.snapshot, located);
  }
  return comparison;
}

/** Compares the catalogue again, if values show which lost columns the new ones continue. */
async function followRenamedColumns(step: ScanStep, context: MigrationContext): Promise<CatalogueComparison> {
  const { snapshot, comparison } = context;
  const matchesByTable = new Map<string, ReadonlyMap<string, ColumnMatch>>();
  for (const table of comparison.tables) {
    const stored = storedInfoOf(table);
    if (table.readPlan instanceof AttestryError || stored === undefined) continue;
    const { layout } = table.readPlan;
    const matches = await matchColumnsByValues(step, layout, stored, readerOf(context, layout));
    if (matches.size > 0) matchesByTable.set(layout.name, matches);
  }
  return matchesByTable.size === 0
    ? comparison
    : compareCatalogue(context, snapshot, comparison.tables, matchesByTable);
}

async function followCopiedColumns(step: ScanStep, context: MigrationContext): Promise<CatalogueComparison> {
  const tables = [...context.comparison.tables];
  for (const [index, table] of tables.entries()) {
    const { readPlan } = table;
    const stored = storedInfoOf(table);
    if (readPlan instanceof AttestryError || stored === undefined) continue;
    const layout = await markCopies(step, readPlan, stored, readerOf(context, readPlan.layout));
    if (layout !== readPlan.layout) tables[index] = { ...table, readPlan: { ...readPlan, layout } };
  }
  return { ...context.comparison, tables };
}

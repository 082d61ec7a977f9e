/**
 * Compares a snapshot's catalogue with the known one: which tables can be read, and what changed in their definitions.
 */
import { AttestryError } from "@attestry/core";
import type { TableDescription } from "@attestry/core/row";
import {
  coversWholeRows,
  type GuardRule,
  type GuardSettings,
  isIgnored,
  type TableSettings,
} from "../guard-settings.ts";
import { createTableFault, type Snapshot, type SourceTable } from "../sources/snapshot.ts";
import type { StoredScan } from "../state/stored-scans.ts";
import {
  type CatalogueFindings,
  compareColumns,
  compareDefinitions,
  compareTables,
  createFinding,
  hashDefinitions,
} from "./catalogue-differences.ts";
import type { KnownCatalogue, KnownTable, TablePath } from "./known-catalogue.ts";
import type { LocatedTable } from "./locate-tables.ts";
import { buildTableLayout, type ColumnMatch, type TableLayout } from "./table-layout.ts";

export interface ComparedTable extends LocatedTable {
  /** The stored rows, and the scan that last had them. */
  readonly lastStored: { readonly scan: number; readonly table: TableDescription } | undefined;
  /** How its rows are read, and what to store about it afterwards. Or why they cannot be read. */
  readonly readPlan: TableReadPlan | AttestryError;
}

export interface TableReadPlan {
  readonly layout: TableLayout;
  readonly rules: readonly GuardRule[];
  /** The columns that name files, as the settings call them. */
  readonly fileColumns?: readonly string[];
  readonly knownTable: KnownTable;
  /** What changed in its definition. */
  readonly findings: CatalogueFindings;
}

export interface CatalogueComparison extends Omit<KnownCatalogue, "tables"> {
  readonly tables: readonly ComparedTable[];
  /** What changed outside the tables. */
  readonly findings: CatalogueFindings;
}

export interface ComparisonInput {
  readonly settings: GuardSettings;
  readonly catalogue: KnownCatalogue;
  readonly lastScan: StoredScan | undefined;
  readonly isSameSettings: boolean;
}

/** @param matchesByTable by the guard's name of a table: what the values have shown about its new columns */
export function compareCatalogue(
  input: ComparisonInput,
  snapshot: Snapshot,
  located: readonly LocatedTable[],
  matchesByTable?: ReadonlyMap<string, ReadonlyMap<string, ColumnMatch>>,
): CatalogueComparison {
  const { settings, catalogue, lastScan, isSameSettings } = input;
  const isSameSource = snapshot.id === catalogue.source;
  const storedByName = new Map(lastScan?.tables.map((table) => [table.name, { scan: lastScan.number, table }]));

  function planRead(
    { settings: tableSettings, knownTable: previousKnown, namesakes }: LocatedTable,
    table: SourceTable,
    storedTable?: TableDescription,
  ): TableReadPlan | AttestryError {
    const areIdsValid = isSameSource && table.id !== undefined && table.id === previousKnown?.id;
    const previous = previousKnown &&
      storedTable && {
        knownTable: previousKnown,
        key: storedTable.keyless ? [] : storedTable.key,
        areIdsValid,
        isSameSettings,
        ignorePatterns: catalogue.ignore,
        matches: matchesByTable?.get(tableSettings.name),
      };
    const layout = buildTableLayout(tableSettings, table, settings.ignore, previous);
    if (layout instanceof AttestryError) return layout;
    const path: TablePath = { schema: table.schema, name: table.name };
    const lapsed = findLapsedColumns(tableSettings, layout, previousKnown, settings.ignore);
    const knownTable: KnownTable = {
      name: tableSettings.name,
      home: previousKnown?.home ?? path,
      at: path,
      id: table.id,
      primaryKey: table.key,
      namesakes,
      columns: layout.columns.map(
        ({ storedIndex: _, identityIndex: __, isWithheld: ___, isUncertain: ____, ...column }) => column,
      ),
      ignored: layout.ignoredColumns,
      withheld: layout.withheldColumns,
      ...(lapsed.length > 0 && { lapsed }),
      partitions: table.partitions,
      spellings: previousKnown?.spellings,
      ...(previousKnown?.unchecked && { unchecked: previousKnown.unchecked }),
      definitions: hashDefinitions(table.definitions),
    };
    const findings: CatalogueFindings = { alarms: [], notices: [] };
    if (previous !== undefined) {
      compareTables(findings, previous.knownTable, knownTable, isSameSource);
      compareColumns(findings, previous.knownTable, layout);
    } else if (lastScan !== undefined) findings.notices.push(createFinding("table-added", tableSettings.name));
    const fileColumns = (tableSettings.files ?? []).map(({ column }) => column);
    return { layout, rules: tableSettings.rules, fileColumns, knownTable, findings };
  }

  const tables = located.map((entry): ComparedTable => {
    const lastStored = entry.knownTable?.carried ?? storedByName.get(entry.settings.name);
    return {
      ...entry,
      lastStored,
      readPlan: entry.table === undefined ? missingTableFault : planRead(entry, entry.table, lastStored?.table),
    };
  });
  const findings: CatalogueFindings = { alarms: [], notices: [] };
  const definitions = hashDefinitions(snapshot.definitions);
  if (catalogue.definitions !== undefined) {
    if (!isSameSource) findings.notices.push(createFinding("source-restored", null));
    compareDefinitions(findings, null, catalogue.definitions, definitions);
  }
  return { source: snapshot.id, definitions, tables, findings };
}

function findLapsedColumns(
  { name, called = name, rules }: TableSettings,
  { withheldColumns }: TableLayout,
  previous: KnownTable | undefined,
  ignore: GuardSettings["ignore"],
): string[] {
  if (!rules.some(coversWholeRows)) return [];
  const covered = [...(previous?.columns.map((column) => column.name) ?? []), ...(previous?.lapsed ?? [])];
  return withheldColumns.filter((column) => covered.includes(column) && !isIgnored(ignore, [name, called], column));
}

const missingTableFault = createTableFault(
  "Find out who dropped or renamed it. To guard it no longer, repeat guard add with --replace.",
);

/**
 * What to store of a table whose rows were not read: all that was known before. So it is compared when it comes back.
 * @param isSameSource false if the database was restored, so that the known id says nothing
 */
export function carryKnownTableForward(
  { settings, knownTable, table, lastStored }: ComparedTable,
  fault: KnownTable["fault"],
  isSameSource: boolean,
): KnownTable {
  const path = table && { schema: table.schema, name: table.name };
  const baseTable = knownTable ?? { name: settings.name, columns: [], home: path, at: path };
  return { ...baseTable, id: isSameSource ? baseTable.id : undefined, fault, carried: lastStored };
}

/** Turns the options of `guard add` into the settings of each table, and says what would be guarded. It only reads. */
import { statSync } from "node:fs";
import { resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import type { Column } from "@attestry/core/row";
import { mayHaveFiles } from "./catalogue/file-columns.ts";
import { inheritKnownTables } from "./catalogue/inherit-known-tables.ts";
import { findColumn } from "./catalogue/known-catalogue.ts";
import {
  type LocatedTable,
  type LocateSettings,
  listUnguardedLinks,
  openTableSnapshot,
} from "./catalogue/locate-tables.ts";
import { buildTableLayout, type PreviousTableState, type TableLayout } from "./catalogue/table-layout.ts";
import { currentNameOf } from "./catalogue/table-names.ts";
import { createDefaultRules, everyTablePrefix, includesDefaultRule } from "./default-rules.ts";
import { type DroppedSettings, findDroppedSettings, type ReplacedGuard } from "./dropped-settings.ts";
import {
  encodeRule,
  type GuardRule,
  parseFileOption,
  parseRule,
  splitTablePrefix,
  type TableSettings,
  usageError,
} from "./guard-settings.ts";
import type { Drivers } from "./sources/open-snapshot.ts";
import { isTableFault, qualifiedNameOf, type Snapshot, type SourceTable } from "./sources/snapshot.ts";
import { inspectPublication } from "./stream/publication.ts";

export interface PlanRequest extends Omit<LocateSettings, "tables" | "defaultRules"> {
  readonly tables: readonly string[];
  /** The columns that identify a table's rows, each as `TABLE:COLUMN`. */
  readonly keys?: readonly string[] | undefined;
  /** `TABLE:RULE`. */
  readonly rules?: readonly string[] | undefined;
  /** `TABLE:CHANGE` or `*:CHANGE`: the changes against which a table gets no default rule. */
  readonly allow?: readonly string[] | undefined;
  /** `TABLE:COLUMN=FOLDER`. */
  readonly files?: readonly string[] | undefined;
  readonly publication?: string | undefined;
}

export interface PlannedTable {
  readonly name: string;
  /** Its name in the source, with the schema. */
  readonly path: string;
  /** Empty if it has none. Its rows are then told apart by all of their values. */
  readonly key: readonly string[];
  readonly columns: readonly Column[];
  readonly ignored: readonly string[];
  /** The columns that cannot be read: because the login may not, or, if they are `unsupported`, for their type. */
  readonly withheld: readonly string[];
  readonly unsupported?: readonly string[];
  /** Each rule, and how many rows it covers now. */
  readonly rules: readonly { readonly rule: string; readonly rows: number }[];
  /** With a stream: whether that has the table. */
  readonly isFollowed?: boolean;
  /** Why the table cannot be read, and so is not guarded yet. */
  readonly fault?: string;
}

export interface GuardPlan {
  readonly tableSettings: readonly TableSettings[];
  readonly defaultRules: readonly GuardRule[];
  readonly plannedTables: readonly PlannedTable[];
  readonly dropped: DroppedSettings;
  /** The tables that `all` leaves out, since their rows are in another source. */
  readonly links: readonly string[];
}

/**
 * @param oldGuard what is being replaced: a table keeps its rows, stays in its schema, and is found by its earlier
 *   name too
 * @param movedNames the names that were not found in that way
 * @throws USAGE
 */
export async function planGuard(
  request: PlanRequest,
  oldGuard: ReplacedGuard,
  drivers: Drivers,
  scratchFolder: string,
  movedNames: readonly string[] = [],
): Promise<GuardPlan> {
  const { tables: names, all, publication } = request;
  if ((names.length === 0 && !all) || new Set(names).size < names.length)
    throw usageError("Name each table once with --table NAME, or take every table with --all.");
  const invalidPattern = request.ignore?.find((candidate) => !candidate.includes("."));
  if (invalidPattern !== undefined)
    throw usageError(`--ignore takes TABLE.COLUMN, such as "*.${invalidPattern}". A * stands for any text.`);
  const { everyTable = [], oneTable } = Object.groupBy(request.allow ?? [], (text) =>
    text.startsWith(everyTablePrefix) ? "everyTable" : "oneTable",
  );
  const allowedEverywhere = everyTable.map((text) => text.slice(everyTablePrefix.length));
  const defaultRules = createDefaultRules(allowedEverywhere);

  const { catalogue } = oldGuard;
  const knownNames = new Set(names.filter((name) => !movedNames.includes(name)));
  const tables = names.map((name) => {
    const oldTable = knownNames.has(name)
      ? oldGuard.tables.find((table) => (table.called ?? table.name) === name)
      : undefined;
    return { name, rules: [], schema: oldTable?.schema, isNamed: all };
  });
  const relevantCatalogue = { ...catalogue, tables: catalogue.tables.filter(({ name }) => knownNames.has(name)) };
  const {
    snapshot,
    locatedTables: chosenTables,
    sourceRelations,
  } = await openTableSnapshot({ ...request, tables }, relevantCatalogue, drivers, scratchFolder);
  try {
    const missingTable = chosenTables.find(({ table }) => table === undefined);
    if (missingTable !== undefined && (missingTable.settings.schema ?? missingTable.knownTable) !== undefined) {
      await snapshot.close();
      return await planGuard(request, oldGuard, drivers, scratchFolder, [...movedNames, missingTable.settings.name]);
    }
    if (missingTable !== undefined) {
      const hint = "Check its spelling and the login's grants. If it was dropped, find out who did that.";
      throw usageError(`The source has no table ${missingTable.settings.name}. ${hint}`);
    }
    const isSameSource = snapshot.id === catalogue.source;
    const locatedTables = inheritKnownTables(chosenTables, catalogue, sourceRelations, isSameSource);
    const groupByTable = createOptionGrouper(locatedTables);
    const optionsByTable = [
      groupByTable("--row-key", request.keys),
      groupByTable("--rule", request.rules),
      groupByTable("--file", request.files),
      groupByTable("--allow", oneTable),
    ] as const;
    const results: TablePlanResult[] = [];
    for (const locatedTable of locatedTables) {
      const [keys = [], rules = [], files = [], allowed = []] = optionsByTable.map((valuesByTable) =>
        valuesByTable.get(locatedTable),
      );
      const { knownTable, table } = locatedTable;
      const areIdsValid = isSameSource && table?.id !== undefined && table.id === knownTable?.id;
      const previous = knownTable && {
        knownTable,
        key: [],
        areIdsValid,
        isSameSettings: false,
        ignorePatterns: catalogue.ignore,
      };
      const defaults = createDefaultRules([...allowedEverywhere, ...allowed]);
      results.push(await planTable(request, snapshot, locatedTable, previous, { keys, rules, files, defaults }));
    }
    const layouts = results.flatMap(({ layout }) => layout ?? []);
    if (layouts.length === 0)
      throw usageError(
        results[0]?.plannedTable.fault ?? "--all found no table. Check the address, or name one with --table.",
      );
    const settings = results.map((result) => result.settings);
    const stream =
      publication &&
      snapshot.streamPosition &&
      (await inspectPublication(snapshot.streamPosition.query, { all, publication, tables: settings }, layouts));
    if (stream && stream.setupFault !== undefined) throw usageError(stream.setupFault);
    const plannedTables = results.map(({ plannedTable, layout }) =>
      stream && layout
        ? { ...plannedTable, isFollowed: stream.followedTableIds.has(layout.sourceTable.id as string) }
        : plannedTable,
    );
    const dropped = findDroppedSettings(results, request.ignore, oldGuard);
    const links = listUnguardedLinks(request, sourceRelations, locatedTables);
    return { tableSettings: settings, defaultRules, plannedTables, dropped, links };
  } finally {
    await snapshot.close();
  }
}

/** Returns a function that sorts an option's values by their table: named with or without its schema, or as before. */
function createOptionGrouper(
  locatedTables: readonly LocatedTable[],
): (option: string, texts?: readonly string[]) => Map<LocatedTable, string[]> {
  const uniqueBareNames = [...Map.groupBy(locatedTables, ({ table }) => table?.name as string)].filter(
    ([, namesakes]) => namesakes.length === 1,
  );
  const byName = new Map([
    ...locatedTables.map((entry) => [entry.settings.name, entry] as const),
    ...locatedTables.flatMap((entry) => (entry.knownTable ? [[currentNameOf(entry.knownTable), entry] as const] : [])),
    ...uniqueBareNames.map(([name, [entry]]) => [name, entry as LocatedTable] as const),
    ...locatedTables.map((entry) => [qualifiedNameOf(entry.table as SourceTable), entry] as const),
    ...locatedTables.map((entry) => [entry.settings.called ?? entry.settings.name, entry] as const),
  ]);
  return (option, texts = []) => {
    const valuesByTable = new Map<LocatedTable, string[]>();
    for (const [name, rest] of texts.map((text) => splitTablePrefix(option, text, [...byName.keys()]))) {
      const entry = byName.get(name) as LocatedTable;
      valuesByTable.set(entry, [...new Set(valuesByTable.get(entry)).add(rest)]);
    }
    return valuesByTable;
  };
}

interface TablePlanResult {
  readonly settings: TableSettings;
  readonly plannedTable: PlannedTable;
  readonly layout?: TableLayout;
}

interface TableOptions extends Record<"keys" | "rules" | "files", readonly string[]> {
  /** The default rules that were not declined for this table. */
  readonly defaults: readonly GuardRule[];
}

async function planTable(
  request: PlanRequest,
  snapshot: Snapshot,
  locatedTable: LocatedTable,
  previous: PreviousTableState | undefined,
  { defaults, ...tableOptions }: TableOptions,
): Promise<TablePlanResult> {
  const { called, isNamed } = locatedTable.settings;
  const table = locatedTable.table as SourceTable;
  const name = called ?? locatedTable.settings.name;
  const readableColumns = table.columns.flatMap((column) => (column.isWithheld || column.contentOf ? [] : column.name));
  const fullLayout = previous && buildTableLayout({ name, rules: [] }, table, undefined, previous);
  const aliases =
    fullLayout instanceof AttestryError ? [] : (fullLayout?.columns.flatMap((column) => column.aliases ?? []) ?? []);
  const names = [...new Set([...readableColumns, ...aliases])];
  const files = table.fault ? [] : tableOptions.files.map((text) => parseFileOption(text, name, names));
  for (const { folder } of files)
    if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
      throw usageError(`--file: there is no folder ${folder}.`);
  const tableSettings = {
    name: locatedTable.settings.name,
    called,
    isNamed,
    schema: table.schema,
    key: tableOptions.keys.length === 0 ? undefined : tableOptions.keys,
    rules: defaults,
    files: files.length === 0 ? undefined : files.map(({ column, folder }) => ({ column, folder: resolve(folder) })),
  };
  const layout = buildTableLayout(tableSettings, table, request.ignore, previous);
  const emptyPlan = { name, path: qualifiedNameOf(table), key: [], columns: [], ignored: [], withheld: [], rules: [] };
  if (layout instanceof AttestryError) {
    const fault = `The table ${name} cannot be guarded. ${layout.message}`;
    if (!request.all || isNamed || Object.values(tableOptions).flat().length > 0)
      throw new AttestryError(layout.code, fault);
    return { settings: { ...tableSettings, isWithheld: true }, plannedTable: { ...emptyPlan, fault } };
  }
  const hint = `Add a primary key, or name columns that identify each row: --row-key ${name}:COLUMN`;
  if (layout.isKeyless && !request.all)
    throw usageError(`The table ${name} has no primary key, so a changed row could not be named. ${hint}`);
  const givenRules = tableOptions.rules.map((text) => parseRule(text, name, names));
  const rules = [...givenRules, ...defaults.filter((rule) => !includesDefaultRule(givenRules, rule))];
  const hasFiles = mayHaveFiles(layout.columns);
  const ruleCoverage: PlannedTable["rules"][number][] = [];
  for (const rule of rules) {
    // The default rule for files stays in the settings, for the large objects that a table may get later.
    if (rule.kind === "fixed-files" && defaults.includes(rule) && (!hasFiles || layout.isKeyless)) continue;
    const text = `${name}:${encodeRule(rule)}`;
    const column = "column" in rule ? findColumn(layout.columns, rule.column) : undefined;
    const currentRule = "column" in rule && column ? { ...rule, column: column.name } : rule;
    if ("column" in rule && column === undefined) throw usageError(`--rule ${text}: that column is ignored.`);
    if (rule.kind === "fixed-files" && !hasFiles)
      throw usageError(`--rule ${text} needs --file ${name}:COLUMN=FOLDER, or a binary column.`);
    if (rule.kind.startsWith("fixed") && layout.isKeyless) throw usageError(`--rule ${text} needs a key. ${hint}`);
    const rows = await countCoveredRows(snapshot, layout.sourceTable, currentRule).catch((error: unknown) => {
      throw isTableFault(error) ? usageError(`--rule ${text} cannot be applied. ${error.message}`) : error;
    });
    ruleCoverage.push({ rule: encodeRule(currentRule), rows });
  }
  const columns = layout.columns.map((column) => ({ name: column.name, type: column.type }));
  const { ignoredColumns, withheldColumns, unsupportedColumns, sourceTable } = layout;
  return {
    settings: { ...tableSettings, rules },
    layout,
    plannedTable: {
      ...emptyPlan,
      key: sourceTable.key,
      columns,
      ignored: ignoredColumns,
      withheld: withheldColumns,
      ...(unsupportedColumns.length > 0 && { unsupported: unsupportedColumns }),
      rules: ruleCoverage,
    },
  };
}

async function countCoveredRows(snapshot: Snapshot, table: SourceTable, rule: GuardRule): Promise<number> {
  if (rule.kind !== "closed") return snapshot.countRows(table);
  if (rule.value === undefined) return snapshot.countRows(table, rule.column);
  return (await snapshot.countMatchingValues(table, rule.column, rule.value)).reduce(
    (sum, { rowCount }) => sum + rowCount,
    0,
  );
}

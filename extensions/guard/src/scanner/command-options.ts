/** A guard's settings as options of `guard add`, with the names that its tables and columns have now. */
import { mayHaveFiles } from "./catalogue/file-columns.ts";
import { findColumn, hasNameOrAlias, type KnownColumn, readCatalogue } from "./catalogue/known-catalogue.ts";
import { currentNameOf } from "./catalogue/table-names.ts";
import { createDefaultRules, everyTablePrefix, listAllowedChanges, tableSettingsOf } from "./default-rules.ts";
import { encodeRule, type GuardRule } from "./guard-settings.ts";
import type { GuardState } from "./state/guard-state.ts";
import { readLastScan } from "./state/stored-scans.ts";
import { hasSettingsOf } from "./state/upgrade-state.ts";

export type CommandOption = readonly [option: string, value?: string | undefined];

/** The rule for each column that has, or had, the name in it. */
export function withCurrentColumnNames(rule: GuardRule, columns: readonly KnownColumn[]): GuardRule[] {
  if (rule.kind === "fixed-files" && !mayHaveFiles(columns)) return [];
  if (!("column" in rule)) return [rule];
  return columns.filter((column) => hasNameOrAlias(column, rule.column)).map(({ name }) => ({ ...rule, column: name }));
}

/** Leaves out the tables and columns that are gone, which `guard add` would refuse. @throws VERIFY_AUDIT */
export function toCommandOptions(state: GuardState): { readonly names: string[]; readonly options: CommandOption[] } {
  const settings = state.settings();
  const lastScan = readLastScan(state);
  // Until their first scan, the settings are newer than the catalogue.
  const knownTables = hasSettingsOf(state, lastScan) ? readCatalogue(state, lastScan).tables : [];
  const byName = new Map(knownTables.map((knownTable) => [knownTable.name, knownTable]));
  const tables = settings.tables.map((tableSettings) => {
    const knownTable = byName.get(tableSettings.name);
    return {
      tableSettings,
      knownTable,
      name: knownTable ? currentNameOf(knownTable) : (tableSettings.called ?? tableSettings.name),
    };
  });
  const laterTables = knownTables
    .filter(({ name }) => !settings.tables.some((table) => table.name === name))
    .map((knownTable) => ({
      tableSettings: tableSettingsOf(settings, knownTable.name),
      knownTable,
      name: currentNameOf(knownTable),
    }));
  // Settings without default rules are repeated table by table, so that a table which is added now gets the defaults.
  const { defaultRules = createDefaultRules() } = settings;
  const allowedEverywhere = listAllowedChanges(defaultRules);

  const tableOptions = [...tables, ...laterTables].flatMap(({ tableSettings, knownTable, name }): CommandOption[] => {
    if (knownTable?.fault === "table-missing") return [];
    const columns = knownTable?.columns.length ? knownTable.columns : undefined;
    const currentNamesOf = (column: string): string[] =>
      columns === undefined ? [column] : [findColumn(columns, column)?.name ?? []].flat();
    const rules = tableSettings.rules
      .filter((rule) => !defaultRules.some(({ kind }) => kind === rule.kind))
      .flatMap((rule) => (columns ? withCurrentColumnNames(rule, columns) : rule));
    const hasFiles = tableSettings.files !== undefined || mayHaveFiles(columns ?? []);
    const allowed = listAllowedChanges(tableSettings.rules).filter(
      (change) => !allowedEverywhere.includes(change) && (hasFiles || change !== "replace-files"),
    );
    return [
      ...(settings.all && !tableSettings.isNamed ? [] : [["--table", name] as const]),
      ...(tableSettings.key ?? [])
        .flatMap(currentNamesOf)
        .map((column): CommandOption => ["--row-key", `${name}:${column}`]),
      ...(tableSettings.files ?? []).flatMap(({ column, folder }) =>
        currentNamesOf(column).map((currentName): CommandOption => ["--file", `${name}:${currentName}=${folder}`]),
      ),
      ...rules.map((rule): CommandOption => ["--rule", `${name}:${encodeRule(rule)}`]),
      ...allowed.map((change): CommandOption => ["--allow", `${name}:${change}`]),
    ];
  });
  const valueOption = (option: string, value: string | number | undefined): CommandOption[] =>
    value === undefined ? [] : [[option, String(value)]];
  const flagOption = (option: string, isSet: boolean | undefined): CommandOption[] => (isSet ? [[option]] : []);
  const options = [
    ...valueOption("--source", settings.source),
    ...valueOption("--password-file", settings.passwordFile),
    ...valueOption("--encoding", settings.encoding),
    ...flagOption("--all", settings.all),
    ...tableOptions,
    ...allowedEverywhere.flatMap((change) => valueOption("--allow", everyTablePrefix + change)),
    ...(settings.ignore ?? []).flatMap((pattern) => valueOption("--ignore", pattern)),
    ...valueOption("--stream", settings.publication),
    ...flagOption("--vouch", settings.vouchToken !== undefined),
    ...flagOption("--keep", settings.keep),
    ...valueOption("--rate", settings.rate),
  ];
  return { names: tables.map(({ name }) => name), options };
}

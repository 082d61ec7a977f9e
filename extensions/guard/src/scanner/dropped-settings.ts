/** What a guard loses by new settings. */

import { mayHaveFiles } from "./catalogue/file-columns.ts";
import { hasNameOrAlias, type KnownCatalogue } from "./catalogue/known-catalogue.ts";
import type { TableLayout } from "./catalogue/table-layout.ts";
import { createNameResolver } from "./catalogue/table-names.ts";
import { type CommandOption, withCurrentColumnNames } from "./command-options.ts";
import { includesDefaultRule } from "./default-rules.ts";
import { encodeRule, type GuardRule, type GuardSettings, type TableSettings } from "./guard-settings.ts";

/** The guard whose settings are being replaced. */
export interface ReplacedGuard extends Pick<GuardSettings, "tables" | "ignore"> {
  readonly catalogue: KnownCatalogue;
}

export interface DroppedSettings {
  /** The earlier `--rule` and `--ignore` options that the new settings lack. */
  readonly options: readonly CommandOption[];
  /** The tables, and the columns as `TABLE.COLUMN`, that were guarded and are no longer. */
  readonly unguarded: readonly string[];
}

export function findDroppedSettings(
  plannedTables: readonly { readonly settings: TableSettings; readonly layout?: TableLayout }[],
  ignore: GuardSettings["ignore"],
  oldGuard: ReplacedGuard,
): DroppedSettings {
  const byName = new Map(plannedTables.map((table) => [table.settings.name, table]));
  const earlierNameOf = createNameResolver(oldGuard.catalogue);
  function nameOf(table: string): string {
    const settings = byName.get(table)?.settings;
    return settings === undefined ? earlierNameOf(table) : (settings.called ?? table);
  }
  const hadFiles = (table: string): boolean =>
    oldGuard.tables.some(({ name, files }) => name === table && files !== undefined) ||
    oldGuard.catalogue.tables.some(({ name, columns }) => name === table && mayHaveFiles(columns));
  const rules = oldGuard.tables.flatMap(({ name, rules: earlierRules }) => {
    const { settings, layout } = byName.get(name) ?? {};
    function encodeWithCurrentNames(rule: GuardRule): string[] {
      const currentRules = withCurrentColumnNames(rule, layout?.columns ?? []);
      return (currentRules.length > 0 ? currentRules : [rule]).map(encodeRule);
    }
    const keptRules = new Set(settings?.rules.flatMap(encodeWithCurrentNames));
    const lostRules = earlierRules
      .filter((rule) => !includesDefaultRule(settings?.rules ?? [], rule))
      .filter((rule) => rule.kind !== "fixed-files" || hadFiles(name))
      .flatMap(encodeWithCurrentNames)
      .filter((rule) => !keptRules.has(rule));
    return lostRules.map((rule): CommandOption => ["--rule", `${nameOf(name)}:${rule}`]);
  });
  const patterns = (oldGuard.ignore ?? [])
    .filter((pattern) => !ignore?.includes(pattern))
    .map((pattern): CommandOption => ["--ignore", pattern]);
  const unguarded = oldGuard.catalogue.tables.flatMap(({ name, columns }) => {
    if (!byName.has(name)) return nameOf(name);
    const ignored = byName.get(name)?.layout?.ignoredColumns ?? [];
    return ignored
      .filter((column) => columns.some((pinnedColumn) => hasNameOrAlias(pinnedColumn, column)))
      .map((column) => `${nameOf(name)}.${column}`);
  });
  return { options: [...rules, ...patterns], unguarded };
}

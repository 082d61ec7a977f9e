/** Moves the rules that name a column to the columns that have taken its place, or removes them. */
import { createFinding } from "./catalogue/catalogue-differences.ts";
import { hasNameOrAlias, type KnownTable, readCatalogue } from "./catalogue/known-catalogue.ts";
import { findKnownTable } from "./catalogue/table-names.ts";
import { encodeRule, type GuardRule, type GuardSettings, parseRule, usageError } from "./guard-settings.ts";
import { type GuardState, withGuardLock } from "./state/guard-state.ts";
import { readLastScanNumber } from "./state/stored-scans.ts";

export interface RuleMove {
  readonly table: string;
  readonly column: string;
  /** Each is `COLUMN`, or for a `closed` rule `COLUMN=VALUE`. Without any, the rules are removed. */
  readonly targets: readonly string[];
  readonly by: string;
}

/**
 * Changes the settings. The next scan reports the change, and who made it. The files that the column names move with its
 * rules.
 * @throws USAGE, CONFLICT_LOCKED
 */
export function moveRule(state: GuardState, { table, column, targets, by }: RuleMove): Promise<void> {
  return withGuardLock(state.folder, async () => {
    const settings = state.settings();
    const knownTable = findKnownTable(readCatalogue(state), table);
    const tableSettings = settings.tables.find(({ name }) => name === knownTable?.name);
    if (knownTable === undefined || tableSettings === undefined)
      throw usageError(`The guard has scanned no table ${table} with rules.`);
    const presentColumn = knownTable.columns.find(({ name }) => name === column);
    const isMoved = (item: GuardRule | { readonly column: string }): boolean =>
      "column" in item &&
      (item.column === column || (presentColumn !== undefined && hasNameOrAlias(presentColumn, item.column)));
    const { rules, files } = tableSettings;
    const isLapsed = knownTable.lapsed?.includes(column) === true;
    if (!rules.some(isMoved) && !files?.some(isMoved) && !(isLapsed && targets.length === 0))
      throw usageError(
        `No rule of ${table} names the column ${column}. Its rules: ${rules.map(encodeRule).join(", ")}.`,
      );
    const destinations = targets.map((target) => parseTarget(target, table, knownTable));
    const movedRules = rules.flatMap((rule): GuardRule[] => {
      if (!("column" in rule) || !isMoved(rule)) return [rule];
      return destinations.map((to) => (rule.kind === "closed" ? { ...rule, ...to } : { ...rule, column: to.column }));
    });
    const movedFiles = files?.flatMap((file) =>
      isMoved(file) ? destinations.map((to) => ({ ...file, column: to.column })) : file,
    );
    const uniqueRules = [...new Map(movedRules.map((rule) => [encodeRule(rule), rule])).values()];
    const outcome = targets.length === 0 ? "removed" : `moved to ${destinations.map((to) => to.column).join(", ")}`;
    const finding = createFinding("rule-moved", tableSettings.name, [column], `${outcome} by ${by}`);
    const after = readLastScanNumber(state);
    const unreported = settings.accepted?.after === after ? settings.accepted.findings : [];
    state.write("settings", {
      ...settings,
      tables: settings.tables.map((other) =>
        other === tableSettings ? { ...other, rules: uniqueRules, files: movedFiles } : other,
      ),
      // A rule for whole rows names no column, so only ignoring the column takes it out of that rule.
      ...(isLapsed && { ignore: [...(settings.ignore ?? []), `${tableSettings.name}.${column}`] }),
      accepted: { after, findings: [...unreported, finding] },
    } satisfies GuardSettings);
  });
}

function parseTarget(target: string, table: string, { columns }: KnownTable): { column: string; value?: string } {
  const names = columns.filter(({ contentOf }) => contentOf === undefined).map(({ name }) => name);
  if (!names.some((name) => target === name || target.startsWith(`${name}=`)))
    throw usageError(`The table ${table} has no guarded column ${target}. Its last scan saw: ${names.join(", ")}.`);
  const { kind: _, ...destination } = parseRule(`closed:${target}`, table, names) as GuardRule & { kind: "closed" };
  return destination;
}

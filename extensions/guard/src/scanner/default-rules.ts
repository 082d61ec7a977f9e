/** The rules that every table gets, unless `--allow` names the change that a rule forbids. */
import { type GuardRule, type GuardSettings, type TableSettings, usageError } from "./guard-settings.ts";

const ruleKindByChange = { delete: "no-delete", "replace-files": "fixed-files" } as const;
const changes = Object.keys(ruleKindByChange) as (keyof typeof ruleKindByChange)[];

/** In `--allow`, it stands for every table, also those that are created later. */
export const everyTablePrefix = "*:";

/** @param allowedChanges the values of `--allow`, without their table @throws USAGE */
export function createDefaultRules(allowedChanges: readonly string[] = []): GuardRule[] {
  const unknownChange = allowedChanges.find((change) => !Object.hasOwn(ruleKindByChange, change));
  if (unknownChange !== undefined)
    throw usageError(`--allow takes TABLE: followed by ${changes.join(" or ")}, not "${unknownChange}".`);

  return changes
    .filter((change) => !allowedChanges.includes(change))
    .map((change) => ({ kind: ruleKindByChange[change] }));
}

/** Whether the rules forbid all that `rule` does. `append-only` forbids every change of a row. */
export function includesDefaultRule(rules: readonly GuardRule[], rule: GuardRule): boolean {
  const isDefault = changes.some((change) => ruleKindByChange[change] === rule.kind);
  return isDefault && rules.some(({ kind }) => kind === rule.kind || kind === "append-only");
}

/** The values of `--allow`, without their table, that leave out the default rules which these rules lack. */
export function listAllowedChanges(rules: readonly GuardRule[]): string[] {
  return changes.filter((change) => !includesDefaultRule(rules, { kind: ruleKindByChange[change] }));
}

/** A table that `all` found after the settings were made has only the default rules. */
export function tableSettingsOf(
  { tables, defaultRules = [] }: Pick<GuardSettings, "tables" | "defaultRules">,
  name: string,
): TableSettings {
  return tables.find((table) => table.name === name) ?? { name, rules: defaultRules };
}

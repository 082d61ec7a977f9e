/** What a guard loses by new settings. */
import type { Layout } from "./catalogue/layout.ts";
import { presentNames } from "./catalogue/names.ts";
import { answersTo, type Catalogue } from "./catalogue/pinned.ts";
import { type Option, presentRules } from "./options.ts";
import { encodeRule, type Rule, type Settings, type TableSettings } from "./settings.ts";

/** The guard whose settings are being replaced. */
export interface Replaced extends Pick<Settings, "tables" | "ignore"> {
  readonly catalogue: Catalogue;
}

export interface Dropped {
  /** The earlier `--rule` and `--ignore` options that the new settings lack. */
  readonly options: readonly Option[];
  /** The tables, and the columns as `TABLE.COLUMN`, that were guarded and are no longer. */
  readonly unguarded: readonly string[];
}

export function droppedBy(
  made: readonly { readonly settings: TableSettings; readonly layout?: Layout }[],
  ignore: Settings["ignore"],
  old: Replaced,
): Dropped {
  const byName = new Map(made.map((one) => [one.settings.name, one]));
  const earlierName = presentNames(old.catalogue);
  function nameOf(table: string): string {
    const settings = byName.get(table)?.settings;
    return settings === undefined ? earlierName(table) : (settings.called ?? table);
  }
  const rules = old.tables.flatMap(({ name, rules: earlier }) => {
    const { settings, layout } = byName.get(name) ?? {};
    function present(rule: Rule): string[] {
      const found = presentRules(rule, layout?.columns ?? []);
      return (found.length > 0 ? found : [rule]).map(encodeRule);
    }
    const kept = new Set(settings?.rules.flatMap(present));
    const lost = earlier.flatMap(present).filter((rule) => !kept.has(rule));
    return lost.map((rule): Option => ["--rule", `${nameOf(name)}:${rule}`]);
  });
  const patterns = (old.ignore ?? []).filter((one) => !ignore?.includes(one)).map((one): Option => ["--ignore", one]);
  const unguarded = old.catalogue.tables.flatMap(({ name, columns }) => {
    if (!byName.has(name)) return nameOf(name);
    const ignored = byName.get(name)?.layout?.ignored ?? [];
    return ignored
      .filter((column) => columns.some((one) => answersTo(one, column)))
      .map((one) => `${nameOf(name)}.${one}`);
  });
  return { options: [...rules, ...patterns], unguarded };
}

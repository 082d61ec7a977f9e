/** The registers that come with Attestry: each folder of `templates/` has a profile, and a rule file unless `core` has it. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import type { RegisterTemplate } from "@attestry/core/client";
import { type Profile, parseComparisons, renameRules } from "@attestry/core/internal/register";
import { parseRules, type Rules, shippedRules } from "@attestry/core/register";

export const templatesFolder: URL = new URL("../../../templates/", import.meta.url);
let cachedTemplates: ReadonlyMap<string, RegisterTemplate> | undefined;
let cachedWithFormerNames: ReadonlyMap<string, RegisterTemplate> | undefined;

/** By name; first those that an office keeps by default. */
export function loadTemplates(): ReadonlyMap<string, RegisterTemplate> {
  if (cachedTemplates !== undefined) return cachedTemplates;
  const folderNames = readdirSync(templatesFolder, { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? entry.name : [],
  );
  const read = (name: string): RegisterTemplate => {
    const readText = (file: string): string => readFileSync(new URL(`${name}/${file}`, templatesFolder), "utf8");
    return { name, rules: shippedRules.get(name) ?? readText("rules.json"), profile: readText("profile.json") };
  };
  cachedTemplates = new Map([...shippedRules.keys(), ...folderNames.sort()].map((name) => [name, read(name)]));
  return cachedTemplates;
}

/** The same, and each renamed template under its released name too, by which offices keep registers. */
export function loadTemplatesWithFormerNames(): ReadonlyMap<string, RegisterTemplate> {
  if (cachedWithFormerNames !== undefined) return cachedWithFormerNames;
  const templates = new Map(loadTemplates());
  for (const { name: renamedTo, rules, profile } of loadTemplates().values())
    for (const name of readFormerNames(renamedTo)) {
      const renamedProfile = profile.replace(`"register": "${renamedTo}"`, `"register": "${name}"`);
      templates.set(name, { name, rules: renameRules(rules, name), profile: renamedProfile, renamedTo });
    }
  cachedWithFormerNames = templates;
  return templates;
}

function readFormerNames(name: string): readonly string[] {
  const file = new URL(`${name}/former-names.json`, templatesFolder);
  return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : [];
}

type Comparisons = NonNullable<Profile["comparisons"]>;

let cachedComparisons: readonly { readonly states: readonly string[]; readonly comparisons: Comparisons }[] | undefined;

/**
 * The comparisons of each template whose states the rules have. They are not copied into profiles, so that
 * registers of any name and age have them.
 */
export function templateComparisonsFor(rules: Rules): Comparisons {
  cachedComparisons ??= [...loadTemplates().values()].flatMap(({ name, rules: text }) => {
    const file = new URL(`${name}/comparisons.json`, templatesFolder);
    if (!existsSync(file)) return [];
    return { states: parseRules(text).states, comparisons: parseComparisons(readFileSync(file, "utf8")) };
  });
  const entries = cachedComparisons
    .filter(({ states }) => states.every((state) => rules.states.includes(state)))
    .flatMap(({ comparisons }) => Object.entries(comparisons));
  return Object.fromEntries(entries);
}

/**
 * The templates as earlier versions of Attestry shipped them, in `templates/NAME/released/`. They show which parts of a
 * register's files are the office's own.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import type { RegisterTemplate, RulesUpdate } from "@attestry/core/client";
import { loadTemplates, templatesFolder } from "./templates.ts";

export interface TemplateHistory {
  readonly shipped: RegisterTemplate;
  /** Rule files, newest first. */
  readonly releasedRules: readonly string[];
  /** Profiles, newest first. */
  readonly releasedProfiles: readonly string[];
  /** What the shipped template changes, in words for the officers. */
  readonly changes: RulesUpdate["changes"];
}

let cachedHistories: readonly TemplateHistory[] | undefined;

export function loadTemplateHistories(): readonly TemplateHistory[] {
  cachedHistories ??= [...loadTemplates().values()].map((shipped) => {
    const folder = new URL(`${shipped.name}/released/`, templatesFolder);
    const fileNames = existsSync(folder) ? readdirSync(folder) : [];
    const readNewestFirst = (ending: string): string[] =>
      fileNames
        .filter((name) => name.endsWith(ending))
        .sort((a, b) => b.localeCompare(a, "en", { numeric: true }))
        .map((name) => readFileSync(new URL(name, folder), "utf8"));
    const changesFile = new URL(`${shipped.name}/changes.json`, templatesFolder);
    return {
      shipped,
      releasedRules: readNewestFirst(".rules.json"),
      releasedProfiles: readNewestFirst(".profile.json"),
      changes: existsSync(changesFile) ? JSON.parse(readFileSync(changesFile, "utf8")) : [],
    };
  });
  return cachedHistories;
}

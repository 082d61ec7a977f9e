/**
 * The templates as earlier versions of Attestry shipped them, in `templates/NAME/released/`. They show which parts of a
 * register's files are the office's own.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import type { RegisterTemplate, RulesUpdate } from "@attestry/core/client";
import { loadTemplates, templatesFolder } from "./templates.ts";

interface ReleasedFile {
  readonly version: string;
  readonly text: string;
}

export interface TemplateHistory {
  readonly shipped: RegisterTemplate;
  /** Rule files, newest first. */
  readonly releasedRules: readonly ReleasedFile[];
  /** Profiles, newest first. */
  readonly releasedProfiles: readonly ReleasedFile[];
  /** What the shipped template changes, in words for the officers. */
  readonly changes: readonly (RulesUpdate["changes"][number] & { readonly releasedIn?: string })[];
}

const compareVersions = (a: string, b: string): number => a.localeCompare(b, "en", { numeric: true });

let cachedHistories: readonly TemplateHistory[] | undefined;

export function loadTemplateHistories(): readonly TemplateHistory[] {
  cachedHistories ??= [...loadTemplates().values()].map((shipped) => {
    const folder = new URL(`${shipped.name}/released/`, templatesFolder);
    const fileNames = existsSync(folder) ? readdirSync(folder) : [];
    const readNewestFirst = (ending: string): ReleasedFile[] =>
      fileNames
        .filter((name) => name.endsWith(ending))
        .map((name) => ({ version: name.slice(0, -ending.length), text: readFileSync(new URL(name, folder), "utf8") }))
        .sort((a, b) => compareVersions(b.version, a.version));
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

/** What is new to a register that has the rules of this version. */
export function listChangesSince({ changes }: TemplateHistory, version: string): RulesUpdate["changes"] {
  return changes.flatMap(({ releasedIn, ...change }) =>
    releasedIn === undefined || compareVersions(releasedIn, version) > 0 ? change : [],
  );
}

/**
 * The last profile that was served for these released rules. A later one may name steps that they lack. Up to version
 * 0.4.0, every register got the shipped profile, whatever its rules.
 */
export function findReleasedProfile(
  { releasedRules, releasedProfiles }: TemplateHistory,
  rulesText: string,
): string | undefined {
  const nextRules = releasedRules[releasedRules.findIndex(({ text }) => text === rulesText) - 1];
  const wasServed = ({ version }: ReleasedFile): boolean =>
    nextRules === undefined || compareVersions(version, nextRules.version) < 0 || version === "0.4.0";
  return releasedProfiles.find(wasServed)?.text;
}

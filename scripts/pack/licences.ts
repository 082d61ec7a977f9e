/**
 * Collects the licences of the bundled packages, as those licences require: each package's name, version and licence
 * text.
 */
import { existsSync, globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** @param modules paths of files, including our own */
export function licencesOf(modules: readonly string[]): string {
  const folders = new Set(modules.filter((path) => path.includes("node_modules")).map(packageOf));
  return [...folders]
    .sort()
    .map(describe)
    .join(`\n${"-".repeat(80)}\n\n`);
}

function packageOf(module: string): string {
  let folder = dirname(module);
  // Some packages have a nested manifest without a name, which only sets the module type.
  while (!existsSync(join(folder, "package.json")) || readJson(folder).name === undefined) folder = dirname(folder);
  return folder;
}

function readJson(folder: string): { name?: string; version?: string; license?: string } {
  return JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
}

function describe(folder: string): string {
  const { name, version, license } = readJson(folder);
  const texts = globSync("{LICEN[CS]E,licen[cs]e,NOTICE,THIRD_PARTY_NOTICES}*", { cwd: folder, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(join(folder, entry.name), "utf8").trim());
  return `${[`${name} ${version} (${license})`, ...new Set(texts)].join("\n\n")}\n`;
}

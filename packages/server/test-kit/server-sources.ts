/** Finds the files of the server in all of its packages and extensions, for tests and scripts that read source code. */
import { globSync } from "node:fs";
import { join, sep } from "node:path";

export const repositoryRoot: string = join(import.meta.dirname, "../../..");

const serverFolders = ["packages/{platform,notary,vault,registers,evidence,server}/src", "extensions/*/src/server"];

/** Paths relative to the repository, with forward slashes. Tests are included. */
export function listServerFiles(): string[] {
  const patterns = serverFolders.map((folder) => `${folder}/**/*.ts`);
  return globSync(patterns, { cwd: repositoryRoot })
    .map((path) => path.replaceAll(sep, "/"))
    .sort();
}

/** As `listServerFiles`, without tests. */
export function listServerSources(): string[] {
  return listServerFiles().filter((path) => !path.endsWith(".test.ts"));
}

/** Copies this program for a service, which must not depend on a user's folders, a cache or npm's next upgrade. */
import { cpSync, existsSync } from "node:fs";
import { join, relative } from "node:path";
import { programRoot } from "../settings/program-paths.ts";

/** Where a file of this program is in its copy. */
export const pathInCopy = (copyFolder: string, file: string): string =>
  join(copyFolder, "node_modules/attestry", relative(programRoot, file));

/** Copies the package with its add-ons, and the local ledger's package beside it. */
export function copyProgram(copyFolder: string): void {
  cpSync(programRoot, pathInCopy(copyFolder, programRoot), { recursive: true, dereference: true });
  const ledgerPackages = join(programRoot, "../@foundry-rs");
  if (existsSync(ledgerPackages))
    cpSync(ledgerPackages, join(copyFolder, "node_modules/@foundry-rs"), { recursive: true, dereference: true });
}

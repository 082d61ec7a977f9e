/** The order of the packages, and where extensions stand in it. Tests and test kits may import anything. */
import { posix } from "node:path";

/** Lowest first. A package imports only packages before it. */
const packageOrder: readonly string[] = [
  ...["core", "files", "intake", "ledger", "network", "agent"],
  ...["platform", "notary", "vault", "registers", "evidence", "server"],
  ...["azure", "portal", "demo", "cli"],
];

/** The highest package that each part of an extension may import. Every other part stays below the server. */
const highestPackageByPart: Readonly<Record<string, string>> = {
  commands: "cli",
  "portal.ts": "portal",
  pages: "portal",
  style: "portal",
  words: "portal",
};

/** The file in which the server, the command and the portal each list their extensions. */
export const extensionListFile = "extensions.ts";
const extensionHosts: readonly string[] = ["server", "cli", "portal"];

interface SourceFile {
  /** Such as `packages/vault` or `extensions/guard`. */
  readonly workspace: string;
  /** Relative to the workspace's `src/`. */
  readonly file: string;
}

export interface SourceImport extends SourceFile {
  readonly specifier: string;
}

/** Says why the import is not allowed; undefined if it is allowed. */
export function findOrderFault(sourceImport: SourceImport): string | undefined {
  const { specifier } = sourceImport;
  if (specifier.startsWith(".")) return findRelativeImportFault(sourceImport);

  const imported = packageNameOf(specifier);
  if (imported === undefined) return undefined;
  if (packageOrder.includes(imported)) return findRankFault(sourceImport, imported);
  if (mayNameExtension(sourceImport)) return undefined;
  return `is an extension; only ${extensionListFile} of ${extensionHosts.join(", ")} may name one`;
}

function findRelativeImportFault(sourceImport: SourceImport): string | undefined {
  const { workspace, file, specifier } = sourceImport;
  const target = posix.join(file, "..", specifier);
  if (target.startsWith("../../")) return "reaches into another package; import one of that package's entry points";
  if (target.startsWith("../test-kit/")) return "is in the test kit";

  // One part of an extension counts as importing everything that the other part may import.
  return findRankFault(sourceImport, findHighestAllowed({ workspace, file: target }));
}

function findRankFault(importer: SourceFile, imported: string): string | undefined {
  const highest = findHighestAllowed(importer);
  if (packageOrder.indexOf(imported) <= packageOrder.indexOf(highest)) return undefined;
  return `is too high; this file may import packages up to ${highest}`;
}

/** The name of the package or extension; undefined for a library. `attestry` itself is built from `cli`. */
function packageNameOf(specifier: string): string | undefined {
  return /^attestry(\/|$)/.test(specifier) ? "cli" : /^@attestry\/([^/]+)/.exec(specifier)?.[1];
}

/** Whether the order says where this workspace stands. */
export function isInOrder(workspace: string): boolean {
  return isExtension(workspace) || packageOrder.includes(posix.basename(workspace));
}

function isExtensionHost(workspace: string): boolean {
  return !isExtension(workspace) && extensionHosts.includes(posix.basename(workspace));
}

function isExtension(workspace: string): boolean {
  return workspace.startsWith("extensions/");
}

function mayNameExtension({ workspace, file }: SourceFile): boolean {
  return workspace === "packages/demo" || (isExtensionHost(workspace) && file === extensionListFile);
}

function findHighestAllowed({ workspace, file }: SourceFile): string {
  if (!isExtension(workspace)) return posix.basename(workspace);
  return highestPackageByPart[file.split("/")[0] ?? ""] ?? "evidence";
}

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
  words: "portal",
};

/** The file in which the server, the command and the portal each list their extensions. */
export const extensionListFile = "extensions.ts";
const extensionHosts: readonly string[] = ["server", "cli", "portal"];

export interface SourceImport {
  /** Such as `packages/vault` or `extensions/guard`. */
  readonly workspace: string;
  /** Relative to the workspace's `src/`. */
  readonly file: string;
  readonly specifier: string;
}

/** Says why the import is not allowed; undefined if it is allowed. */
export function findOrderFault(sourceImport: SourceImport): string | undefined {
  const { workspace, file, specifier } = sourceImport;
  if (specifier.startsWith(".")) {
    const isInside = posix.join(workspace, "src", file, "..", specifier).startsWith(`${workspace}/`);
    return isInside ? undefined : "reaches into another package; import one of that package's entry points";
  }

  const imported = /^@attestry\/([^/]+)/.exec(specifier)?.[1];
  if (imported === undefined) return undefined;
  if (!packageOrder.includes(imported))
    return mayNameExtension(sourceImport)
      ? undefined
      : `is an extension; only ${extensionListFile} of ${extensionHosts.join(", ")} may name one`;

  const highest = findHighestAllowed(sourceImport);
  return packageOrder.indexOf(imported) <= packageOrder.indexOf(highest)
    ? undefined
    : `is too high; this file may import packages up to ${highest}`;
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

function mayNameExtension({ workspace, file }: SourceImport): boolean {
  return workspace === "packages/demo" || (isExtensionHost(workspace) && file === extensionListFile);
}

function findHighestAllowed({ workspace, file }: SourceImport): string {
  if (!isExtension(workspace)) return posix.basename(workspace);
  return highestPackageByPart[file.split("/")[0] ?? ""] ?? "evidence";
}

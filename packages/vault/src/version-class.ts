/** A new version that names no record class is kept in the class of the version that it replaces. */
import type { Statement } from "@attestry/core";
import type { FoundEntry } from "@attestry/notary/internal/log";
import { currentRetentionEnd, retentionEndFor } from "./retention.ts";
import type { VaultDeps } from "./vault-deps.ts";

/**
 * The class for a file with that statement. Undefined means the default class.
 * @throws MALFORMED_REQUEST if the class no longer exists
 */
export async function chooseVersionClass(
  deps: VaultDeps,
  statement: Statement,
  namedClass: string | undefined,
): Promise<string | undefined> {
  if (namedClass !== undefined) return requireClass(deps, namedClass);
  const replaced = await deps.notary.findReplaced(statement);
  return replaced && findVersionClass(deps, replaced);
}

/** As `Vault.findVersionClass`. */
export async function findVersionClass(deps: VaultDeps, entry: FoundEntry): Promise<string | undefined> {
  const storedClass = await findStoredClass(deps, entry.statement);
  if (storedClass !== undefined) return requireClass(deps, storedClass);
  const replaced = await deps.notary.findReplaced(entry.statement, entry.index);
  return replaced && findVersionClass(deps, replaced);
}

/** Of several copies, the one that is kept longest decides, so that storing another copy never shortens a retention. */
async function findStoredClass(
  { lookup, recordClasses }: VaultDeps,
  statement: Statement,
): Promise<string | undefined> {
  const copies = await lookup.listStoredFor(statement);
  const wholeCopies = copies.filter(({ state }) => state === "whole");
  const classes = recordClasses();
  const candidates = wholeCopies.length > 0 ? wholeCopies : copies;
  return candidates.toSorted((a, b) => currentRetentionEnd(classes, b) - currentRetentionEnd(classes, a))[0]
    ?.recordClass;
}

function requireClass({ recordClasses }: VaultDeps, name: string): string {
  retentionEndFor(recordClasses(), name, 0);
  return name;
}

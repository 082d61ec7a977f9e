/** Finds the other objects that show an object's content: those with the same bytes, and redacted copies. */
import { encodeHex } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { filedIdsOf } from "@attestry/core/internal/orders";
import type { CaseDeps } from "./case-actions.ts";
import type { ObjectFacts } from "./catalogue/catalogue.ts";
import { isUnerased } from "./exhibits.ts";
import { toVaultObject } from "./object-lookup.ts";
import type { RemainingCopies, RemainingCopy, VaultObject } from "./vault.ts";

type CopyDeps = Pick<CaseDeps, "lookup" | "exhibits" | "papers">;

interface Relative {
  readonly object: ObjectFacts;
  readonly relation: RemainingCopy["relation"];
}

/**
 * Follows equal content and redactions in both directions, also through erased objects. For example, a card was docked
 * twice, and the second file has a redacted copy.
 */
export async function findCopies(deps: CopyDeps, id: string): Promise<RemainingCopies> {
  const target = await deps.lookup.findLatest(id);
  const relatives = new Map<string, Relative>([[id, { object: target, relation: "same" }]]);
  const searchedHashes = new Set<string>();
  let isComplete = true;

  for (const relative of relatives.values()) {
    // Damage is reported where it is found. It must not prevent an erasure, or pass for "no copies".
    const found = await findRelatives(deps, relative, searchedHashes).catch(
      fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), undefined),
    );
    isComplete &&= found !== undefined;
    for (const next of found ?? []) if (!relatives.has(next.object.id)) relatives.set(next.object.id, next);
  }

  const isStoredPaper = isUnerased(target) && (await deps.papers.isPaper(target));
  for (const erasedToo of isStoredPaper ? await deps.papers.listUnerased(target) : []) relatives.delete(erasedToo.id);
  relatives.delete(id);

  const remaining = [...relatives.values()].filter(({ object }) => isUnerased(object));
  return { copies: remaining.map(({ object, relation }) => ({ ...toVaultObject(object), relation })), isComplete };
}

/** Also true if damage hides the answer, since the caller would otherwise hand out an original without a warning. */
export function hasRedactedCopy({ lookup, exhibits }: CopyDeps, { id, contentHash }: VaultObject): Promise<boolean> {
  async function search(): Promise<boolean> {
    const twins = await lookup.findAll(encodeHex(contentHash));
    for (const sourceId of new Set([id, ...twins.map((twin) => twin.id)]))
      if ((await exhibits.redactedCopiesOf(sourceId)).length > 0) return true;
    return false;
  }
  return search().catch(fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), true));
}

async function findRelatives(
  { lookup, exhibits }: CopyDeps,
  { object, relation }: Relative,
  searchedHashes: Set<string>,
): Promise<Relative[]> {
  const hash = encodeHex(object.contentHash);
  const twins = searchedHashes.has(hash) ? [] : await lookup.findAll(hash);
  searchedHashes.add(hash);

  const originals = await Array.fromAsync(filedIdsOf(object, "with record"), (id) => lookup.findLatest(id));
  const redactedCopies = await exhibits.redactedCopiesOf(object.id);
  return [
    ...twins.map((twin) => ({ object: twin, relation })),
    ...originals.map((original) => ({ object: original, relation: "original" as const })),
    ...redactedCopies.map((copy) => ({ object: copy, relation: "redacted" as const })),
  ];
}

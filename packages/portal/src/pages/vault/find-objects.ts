/** Finds objects by a record number as people type it. */

import type { ObjectQuery, VaultClient } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { searchEntries } from "../../notary-api.ts";

/** If no object has the number as it was typed, the log's search finds its registered spelling. */
export async function findObjects(vault: VaultClient, query: ObjectQuery): ReturnType<VaultClient["find"]> {
  const exactResult = await vault.find(query);
  if (exactResult.objects.length > 0 || query.subject === undefined) return exactResult;
  // A check names a stored file by its id, and no list has a withheld paper.
  if (/^[a-z2-7]{26}$/.test(query.subject)) {
    const object = await vault.object(query.subject).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
    if (object !== undefined) return { objects: [object] };
  }
  const { entries } = await searchEntries({ subject: query.subject });
  for (const subject of new Set(entries.map((entry) => entry.subject))) {
    const found = await vault.find({ ...query, subject });
    if (found.objects.length > 0) return found;
  }
  return exactResult;
}

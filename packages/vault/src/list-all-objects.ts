/**
 * Lists every object, for an export. A search leaves out what is damaged or deleted. This listing compares the rows with
 * the log's own events, and so can say how many objects it lacks.
 */
import { AttestryError, custodyContentType } from "@attestry/core";
import { fallbackIf, isRefusal } from "@attestry/core/internal/fallback";
import type { NotaryState } from "@attestry/notary/internal/map";
import { toVaultObject } from "./object-lookup.ts";
import { isCaseFile, isFirstEventStated } from "./state/custody-facts.ts";
import type { Vault } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";

const pageSize = 100;
/** The most entries of the log that one page covers. */
const maxEntries = 20_000;

export function createObjectListing({
  reader,
  issuer,
}: VaultDeps): Pick<Vault, "listAll" | "countErased" | "readCaseEvents"> {
  return {
    countErased: () => reader.countErased(),
    async readCaseEvents(id) {
      const caseFile = await reader.readObject(id);
      if (caseFile === undefined || !isCaseFile(caseFile))
        throw new AttestryError("NOT_FOUND", "There is no such case.");
      return reader.readEvents(caseFile);
    },
    async listAll(beforeIndex) {
      const page = await reader.find({ limit: pageSize, beforeStoredIndex: beforeIndex });
      // The cursor comes from a row, which must not be able to lead the listing in a circle.
      const from = Math.min(Math.max(page.next ?? 0, beforeIndex - maxEntries), Math.max(beforeIndex - 1, 0));
      const objects = page.objects.filter(({ storedIndex }) => storedIndex >= from && storedIndex < beforeIndex);
      const listedIndexes = new Set(objects.map(({ storedIndex }) => storedIndex));
      const missingCount = await countUnlisted(issuer.notaryState, from, beforeIndex, listedIndexes);
      return {
        objects: objects.filter((object) => !isCaseFile(object)).map(toVaultObject),
        unreadableCount: Math.max(missingCount, page.refusals.length),
        next: from === 0 ? undefined : from,
      };
    },
  };
}

/** Counts the events in a range of the log that stored an object, other than those at the listed indexes. */
async function countUnlisted(
  notaryState: NotaryState,
  start: number,
  end: number,
  listedIndexes: ReadonlySet<number>,
): Promise<number> {
  let count = 0;
  for await (const { from, entries } of notaryState.log.scan(start))
    for (const [offset, entry] of entries.entries()) {
      const index = from + offset;
      if (index >= end) return count;
      const bytes = Buffer.from(entry.buffer, entry.byteOffset, entry.length);
      if (index < start || listedIndexes.has(index) || !bytes.includes(custodyContentType)) continue;
      const { statement } = (await notaryState.log.readEntry(index).catch(fallbackIf(isRefusal, undefined))) ?? {};
      const isStoring = statement?.contentType === custodyContentType && isFirstEventStated(statement.facts);
      if (isStoring && (await notaryState.isValidEvent({ index, statement }))) count++;
    }
  return count;
}

/**
 * Statements are checked before they wait for the log's write lock, so another request or another server may write first.
 * Under that lock, this finds the statements whose check no longer holds. They are checked again.
 */
import { targetByIssuerKey, targetByIssuerKeyOf } from "../../log/look-up-keys.ts";
import { indexKeysOf } from "../../log/map/digest-index.ts";
import type { AdmittedEntry } from "../../log/store/log-store.ts";
import type { HistorySources } from "./issuer-history.ts";

/** What a check has relied on. */
export interface Assumptions {
  /** Keys of the digest index under which no further entry may appear. */
  readonly unusedKeys: Uint8Array[];
  /** Leaf hashes of the entries that must not be revoked or replaced meanwhile. */
  readonly unendedEntries: Uint8Array[];
}

export interface Precondition extends Assumptions {
  readonly issuer: string;
  /** The log's size at the check. */
  readonly size: number;
  /** The same object for the statements of one request. */
  readonly request: object;
}

export type CheckedEntry = AdmittedEntry & { readonly precondition?: Precondition };

/** As `LogWriterOptions.findOutdated`. */
export async function findOutdated(
  sources: HistorySources,
  batch: readonly CheckedEntry[],
  size: number,
): Promise<Set<AdmittedEntry>> {
  const outdated = new Set<AdmittedEntry>();
  const hasLogGrown = batch.some(({ precondition }) => precondition !== undefined && precondition.size < size);
  const mayHave = hasLogGrown ? await sources.digestIndex.openFilter(size) : () => false;
  const earlier = createBatchMemory();

  for (const entry of batch) {
    const { precondition } = entry;
    if (precondition !== undefined) {
      const mayBeAffected = precondition.unendedEntries.length > 0 || precondition.unusedKeys.some(mayHave);
      if (earlier.breaks(precondition) || (mayBeAffected && (await isBrokenByLog(sources, precondition, size)))) {
        outdated.add(entry);
        continue;
      }
    }
    earlier.add(entry);
  }
  return outdated;
}

/** Whether an entry that was appended since the check breaks the precondition. */
async function isBrokenByLog(
  { digestIndex, entries }: HistorySources,
  { unusedKeys, unendedEntries, issuer, size: from }: Precondition,
  to: number,
): Promise<boolean> {
  if (from >= to) return false;

  for (const key of unusedKeys) if ((await digestIndex.lookUp(key, { from, to, limit: 1 })).length > 0) return true;

  for (const target of unendedEntries)
    if ((await entries.findRelated(target, issuer)).some((index) => index >= from)) return true;

  return false;
}

/** The entries that come earlier in the same batch, which no index has yet. */
function createBatchMemory(): { add(entry: CheckedEntry): void; breaks(precondition: Precondition): boolean } {
  const entriesByKey = new Map<number, CheckedEntry[]>();
  const endedTargets = new Set<number>();

  return {
    add(entry) {
      for (const key of indexKeysOf(entry.lookUpKeys)) entriesByKey.getOrInsert(toNumber(key), []).push(entry);
      const target = targetByIssuerKeyOf(entry.lookUpKeys);
      if (target !== undefined) endedTargets.add(toNumber(target));
    },
    breaks({ unusedKeys, unendedEntries, issuer, request }) {
      const hasEnded = (leafHash: Uint8Array): boolean =>
        endedTargets.size > 0 && endedTargets.has(toNumber(targetByIssuerKey(leafHash, issuer)));
      // One request may have several pages of a record, and the same content several times.
      const conflicts = (other: CheckedEntry): boolean =>
        other.precondition?.request !== request || hasEnded(other.leafHash);
      return (
        unendedEntries.some(hasEnded) || unusedKeys.some((key) => entriesByKey.get(toNumber(key))?.some(conflicts))
      );
    },
  };
}

/** Hashes a key to 45 bits, which a map looks up faster than a text. A collision only causes a second check. */
function toNumber(key: Uint8Array): number {
  let hash = 0;
  for (const byte of key) hash = (hash * 251 + byte) % 2 ** 45;
  return hash;
}

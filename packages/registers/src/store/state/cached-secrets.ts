/**
 * Batches and caches the reads of names and values within one request. A list reads the values of many records, and a
 * search reads them twice: to check a candidate, and to show it.
 */
import type { Hash, RecordState } from "@attestry/core/register";
import type { OpeningLookup, Secrets, ValueOpening } from "../secrets/secrets.ts";
import type { CheckedSecrets } from "./checked-secrets.ts";
import type { ReadContext } from "./register-context.ts";
import { skipMismatch } from "./skip-mismatch.ts";

/** A context for one request that only reads. It must not outlive the request, since it would miss a later erasure. */
export function withCachedSecrets(context: ReadContext): ReadContext {
  let secrets: Promise<CheckedSecrets> | undefined;
  return {
    ...context,
    loadSecrets: () =>
      (secrets ??= context
        .loadSecrets()
        .then((checkedSecrets) => ({ ...checkedSecrets, decryptAll: batchAndCacheReads(checkedSecrets.decryptAll) }))),
  };
}

interface ReadBatch {
  readonly reads: { readonly hashes: readonly Hash[]; readonly records: readonly RecordState[] }[];
  /** Undefined if one of the values does not match the log. */
  readonly result: Promise<OpeningLookup | undefined>;
}

/**
 * Merges the reads that start in the same turn of the event loop into one, and caches values that pass their checks.
 */
export function batchAndCacheReads(decrypt: Secrets["decryptAll"]): Secrets["decryptAll"] {
  const cache = new Map<Hash, ValueOpening>();
  let pendingBatch: ReadBatch | undefined;

  async function decryptBatch(reads: ReadBatch["reads"]): ReadBatch["result"] {
    await new Promise((resolve) => process.nextTick(resolve)); // lets other pending promises add their reads first
    pendingBatch = undefined;
    const hashes = reads.flatMap((read) => read.hashes);
    const records = reads.flatMap((read) => read.records);
    return decrypt(hashes, undefined, records).catch(skipMismatch(undefined));
  }

  function joinBatch(read: ReadBatch["reads"][number]): ReadBatch["result"] {
    const reads = pendingBatch?.reads ?? [];
    reads.push(read);
    pendingBatch ??= { reads, result: decryptBatch(reads) };
    return pendingBatch.result;
  }

  return async (digests, application, records = []) => {
    if (application !== undefined) return decrypt(digests, application, records);
    const requestedHashes = new Set(digests);
    const hashes = [...requestedHashes].filter((hash) => !cache.has(hash));
    if (hashes.length > 0) {
      // One damaged value must fail only the reads that asked for it.
      const openings = (await joinBatch({ hashes, records })) ?? (await decrypt(hashes, undefined, records));
      for (const hash of hashes) {
        const opening = openings(hash);
        if (opening !== undefined) cache.set(hash, opening);
      }
    }
    return (hash) => (requestedHashes.has(hash) ? cache.get(hash) : undefined);
  };
}

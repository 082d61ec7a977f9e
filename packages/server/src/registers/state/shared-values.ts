/**
 * Batches and caches the reads of names and values within one request. A list reads the values of many records, and a
 * search reads them twice: to check a candidate, and to show it.
 */
import type { Hash, RecordState } from "@attestry/core/register";
import type { Opening, Openings, Secrets } from "../secrets/secrets.ts";
import type { ReadContext } from "./context.ts";
import { skipMismatch } from "./mismatch.ts";
import type { CheckedSecrets } from "./values.ts";

/** A context for one request that only reads. It must not outlive the request, since it would miss a later erasure. */
export function withSharedValues(context: ReadContext): ReadContext {
  let secrets: Promise<CheckedSecrets> | undefined;
  return {
    ...context,
    secrets: () => (secrets ??= context.secrets().then((own) => ({ ...own, open: shareReads(own.open) }))),
  };
}

interface Batch {
  readonly reads: { readonly hashes: readonly Hash[]; readonly records: readonly RecordState[] }[];
  /** Undefined if one of the values does not match the log. */
  readonly opened: Promise<Openings | undefined>;
}

/**
 * Merges the reads that start in the same turn of the event loop into one, and caches values that pass their checks.
 */
export function shareReads(open: Secrets["open"]): Secrets["open"] {
  const known = new Map<Hash, Opening>();
  let waiting: Batch | undefined;

  async function openTogether(reads: Batch["reads"]): Batch["opened"] {
    await new Promise((resolve) => process.nextTick(resolve)); // lets other pending promises add their reads first
    waiting = undefined;
    const [hashes, records] = [reads.flatMap((one) => one.hashes), reads.flatMap((one) => one.records)];
    return open(hashes, undefined, records).catch(skipMismatch(undefined));
  }

  function join(read: Batch["reads"][number]): Batch["opened"] {
    const reads = waiting?.reads ?? [];
    reads.push(read);
    waiting ??= { reads, opened: openTogether(reads) };
    return waiting.opened;
  }

  return async (digests, of, records = []) => {
    if (of !== undefined) return open(digests, of, records);
    const wanted = new Set(digests);
    const hashes = [...wanted].filter((hash) => !known.has(hash));
    if (hashes.length > 0) {
      // One damaged value must fail only the reads that asked for it.
      const opened = (await join({ hashes, records })) ?? (await open(hashes, undefined, records));
      for (const hash of hashes) {
        const opening = opened(hash);
        if (opening !== undefined) known.set(hash, opening);
      }
    }
    return (hash) => (wanted.has(hash) ? known.get(hash) : undefined);
  };
}

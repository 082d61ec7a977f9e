/**
 * A final anchor's proof does not cover the other fields of its record, and an unfinished anchor has no proof. So the
 * notary seals each record with the log's ES256 key. Otherwise an inserted row could make it sign a false checkpoint
 * for a ledger.
 */
import type { KeyChange, PublicKey, Signer } from "@attestry/core";
import type { AnchorRecord, AnchorStore } from "@attestry/ledger";
import { createSeal, createSealCheck, type SealedContent } from "@attestry/platform/internal/keys";

export type IsAnchorSealed = (record: AnchorRecord) => Promise<boolean>;

function sealedContentOf(record: AnchorRecord): SealedContent {
  const { ledger, kind, origin, size, rootHash, state, submittedAt, journal, place, proof, problem } = record;
  const block = place && [place.block, place.id, place.time];
  return ["anchor", ledger, kind, origin, size, rootHash, state, submittedAt, journal, block, proof, problem];
}

export async function sealAnchor(signer: Signer, record: AnchorRecord): Promise<AnchorRecord> {
  return { ...record, seal: await createSeal(signer, sealedContentOf(record)) };
}

/**
 * Accepts seals of the log's present key. A replaced key may have been stolen, so its seal counts only for the sizes that
 * the log had under it.
 */
export function createAnchorSealCheck(key: PublicKey, changes: readonly KeyChange[] = []): IsAnchorSealed {
  return (record) => {
    const earlierKeys = changes.filter(({ size }) => record.size <= size).map(({ from }) => from.es256);
    return createSealCheck([...earlierKeys, key])(sealedContentOf(record), record.seal);
  };
}

/** `list` stops looking past records with an invalid seal once it has read at least this many extra rows. */
const maxSkippedRows = 64;

/** Wraps the store so that it seals each anchor that it writes, and lists only anchors with a valid seal. */
export function createSealedAnchorStore(
  store: AnchorStore,
  signer: Signer,
  isSealed: IsAnchorSealed,
  onInvalidSeal: (record: AnchorRecord) => void,
): AnchorStore {
  return {
    ...store,
    put: async (record) => store.put(await sealAnchor(signer, record)),
    async list(ledger, origin, options) {
      for (let extraRows = 0; ; extraRows = 2 * extraRows + 1) {
        const limit = Math.min(options.limit + extraRows, Number.MAX_SAFE_INTEGER);
        const records = await store.list(ledger, origin, { ...options, limit });
        const sealedRecords: AnchorRecord[] = [];
        for (const record of records)
          if (await isSealed(record)) sealedRecords.push(record);
          else onInvalidSeal(record);
        if (records.length < limit || sealedRecords.length >= options.limit || extraRows >= maxSkippedRows)
          return sealedRecords.slice(0, options.limit);
      }
    },
  };
}

const pageSize = 256;

/** All anchors of one log, sealed or not. */
export async function* listAnchors(store: AnchorStore, origin: string): AsyncGenerator<AnchorRecord> {
  for (const ledger of await store.ledgers(origin)) {
    let page: AnchorRecord[];
    let afterSize = -1;
    do {
      page = await store.list(ledger, origin, { covering: afterSize, limit: pageSize, order: "ascending" });
      yield* page;
      afterSize = page.at(-1)?.size ?? afterSize;
    } while (page.length === pageSize);
  }
}

/**
 * Heads from before a key change, signed again by the current keys. So every proof that the notary serves verifies
 * without the old keys, which need not be kept. Cosignatures, anchors and time stamps cover the tree and not the log's
 * signatures, so they stay as they are.
 */

import {
  AttestryError,
  checkConsistency,
  encodeNote,
  encodeUtf8,
  isAttestryError,
  type KeyChange,
  parseNote,
} from "@attestry/core";
import { LRUCache } from "lru-cache";
import type { HeadSigner } from "./head-signer.ts";
import type { LogReader } from "./log-reader.ts";
import type { CurrentHead, SignedHead } from "./store/log-store.ts";

export interface HeadResigner {
  /** Whether earlier keys signed the stored head of that size. */
  has(head: { readonly size: number }): boolean;
  /**
   * @throws FATAL_CORRUPT unless the earlier keys signed the head, and it is consistent with the tree at the key change
   */
  resign(head: SignedHead): Promise<CurrentHead>;
  /**
   * The head's note with the cosignatures from the stored note. If the stored note cannot be parsed, it is returned
   * unchanged.
   */
  withCosignatures(head: CurrentHead, storedNote: Uint8Array): Uint8Array;
}

/** The number of re-signed heads that are cached. The proofs of a batch ask for the same few heads. */
const maxCachedHeads = 256;

export function createHeadResigner(signer: HeadSigner, reader: LogReader): HeadResigner {
  const lastChange = signer.keyChanges.at(-1);
  const cache = new LRUCache<number, Promise<CurrentHead>>({ max: maxCachedHeads }); // by size

  async function sign(head: SignedHead): Promise<CurrentHead> {
    const { size, rootHash } = lastChange as KeyChange;
    const path = await reader.consistencyPath(head.size, size);
    try {
      await signer.check(head);
      // The old head must also be consistent with the current tree. Otherwise a thief of the old keys with access to
      // the storage could get any tree signed again.
      checkConsistency({ size1: head.size, root1: head.rootHash, size2: size, root2: rootHash, path });
    } catch (cause) {
      const message = `The stored head of size ${head.size} is damaged. Run attestry audit.`;
      throw new AttestryError("FATAL_CORRUPT", message, { cause });
    }
    return { ...head, ...(await signer.sign(head)) };
  }

  return {
    has: ({ size }) => lastChange !== undefined && size <= lastChange.size,
    resign(head) {
      const cached = cache.get(head.size);
      if (cached !== undefined) return cached;
      const signing = sign(head);
      cache.set(head.size, signing);
      signing.catch(() => cache.delete(head.size)); // harmless: awaited elsewhere
      return signing;
    },
    withCosignatures(head, storedNote) {
      try {
        const { text, signatures } = parseNote(storedNote);
        const cosignatures = signatures.filter(({ name }) => name !== signer.origin);
        return encodeUtf8(encodeNote({ text, signatures: [...parseNote(head.note).signatures, ...cosignatures] }));
      } catch (error) {
        if (isAttestryError(error)) return storedNote;
        throw error;
      }
    },
  };
}

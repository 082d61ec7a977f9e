/**
 * Seals of rows that have no entry in the log, such as sessions, uploads and subscriptions. A seal is the signature of
 * a key of the notary over the row's content. It shows that the notary wrote the row, not that the row is the newest.
 */

import {
  type CborValue,
  decodeBase64Url,
  encodeBase64Url,
  encodeCbor,
  encodeHex,
  isAttestryError,
  type PublicKey,
  type Signer,
  sha256,
  verifySignature,
} from "@attestry/core";
import type { LRUCache } from "lru-cache";
import { createBoundedCache } from "../system/bounded-cache.ts";

/** The kind of row, then its fields. */
export type SealedContent = readonly [kind: string, ...fields: (CborValue | undefined)[]];

export type SealCheck = (content: SealedContent, seal: string | undefined) => Promise<boolean>;

export async function createSeal(signer: Signer, content: SealedContent): Promise<string> {
  return encodeBase64Url(await signer.sign(encodeContent(content)));
}

const maxCachedSeals = 1024;

/** @param keys the notary's own, including earlier ones */
export function createSealCheck(
  keys: readonly PublicKey[],
  validSeals: LRUCache<string, true> = createBoundedCache(maxCachedSeals),
): SealCheck {
  return async (content, seal) => {
    if (!seal) return false;
    try {
      const cacheKey = cacheKeyOf(content, seal);
      if (validSeals.get(cacheKey)) return true;
      for (const key of keys.toReversed()) {
        if (!(await verifySignature(key, encodeContent(content), decodeBase64Url(seal)))) continue;
        validSeals.set(cacheKey, true);
        return true;
      }
    } catch (error) {
      if (!isAttestryError(error)) throw error;
    }
    return false;
  };
}

export interface Sealer {
  seal(content: SealedContent): Promise<string>;
  readonly isSealed: SealCheck;
}

/** Makes and checks seals. A recent one of its own needs no check of the signature. @param keys include the signer's */
export function createSealer(signer: Signer, keys: readonly PublicKey[]): Sealer {
  const validSeals = createBoundedCache<true>(maxCachedSeals);
  return {
    async seal(content) {
      const seal = await createSeal(signer, content);
      validSeals.set(cacheKeyOf(content, seal), true);
      return seal;
    },
    isSealed: createSealCheck(keys, validSeals),
  };
}

function cacheKeyOf(content: SealedContent, seal: string): string {
  return `${encodeHex(sha256(encodeContent(content)))} ${seal}`;
}

/** The first member is a domain separator, so that a seal cannot be confused with anything else that the key signs. */
function encodeContent(content: SealedContent): Uint8Array {
  return encodeCbor(["attestry seal", ...content.map((field) => field ?? null)]);
}

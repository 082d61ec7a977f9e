/**
 * The keys of the search index: 8 bytes each for an entry's file hash, issuer, subject and related entry. Short keys
 * can collide, so a search reads each entry and compares the full value.
 */

import { concatBytes, encodeUtf8, type StatementClaims, sha256 } from "@attestry/core/statement";
import { LRUCache } from "lru-cache";
import { lookUpKeyBytes } from "./store/log-store.ts";

/** All keys of an entry. The order is fixed, since the audit derives them again. */
export function lookUpKeys(claims: Omit<StatementClaims, "issuedAt">): Uint8Array {
  const keys = [digestKey(claims.digest), issuerKey(claims.issuer), subjectKey(claims.subject)];
  if (claims.relation !== undefined) {
    const { target } = claims.relation;
    keys.push(targetKey(target), targetByIssuerKey(target, claims.issuer));
  }
  return concatBytes(...keys);
}

/** The key is simply the start of the file's hash, which is uniformly distributed already. */
export function digestKey(digest: Uint8Array): Uint8Array {
  return digest.subarray(0, lookUpKeyBytes);
}

export function targetKey(target: Uint8Array): Uint8Array {
  return hashedKey(2, target);
}

/** The key for one issuer's statements about an entry. It finds them however many statements other issuers make. */
export function targetByIssuerKey(target: Uint8Array, issuer: string): Uint8Array {
  return hashedKey(3, concatBytes(target, encodeUtf8(issuer)));
}

/** The `targetByIssuerKey` among an entry's `lookUpKeys`; undefined if the entry neither revokes nor replaces another. */
export function targetByIssuerKeyOf(keys: Uint8Array): Uint8Array | undefined {
  return keys.length > 4 * lookUpKeyBytes ? keys.subarray(4 * lookUpKeyBytes) : undefined;
}

export function subjectKey(subject: string): Uint8Array {
  return hashedKey(1, encodeUtf8(subject));
}

const issuerKeys = new LRUCache<string, Uint8Array>({ max: 1000 });

/** Cached: a notary has few issuers, with many statements each. */
export function issuerKey(issuer: string): Uint8Array {
  let key = issuerKeys.get(issuer);
  if (key === undefined) {
    key = hashedKey(0, encodeUtf8(issuer));
    issuerKeys.set(issuer, key);
  }
  return key;
}

function hashedKey(field: number, value: Uint8Array): Uint8Array {
  // `slice` copies: with a view (`subarray`), V8 would have to move the hash out of its heap.
  return sha256(concatBytes(Uint8Array.of(field), value)).slice(0, lookUpKeyBytes);
}

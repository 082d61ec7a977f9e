/** Stored certificate chains. The log has only the hash of the first certificate; signatures tie the others to an enrolled root. */

import { encodeHex, equalBytes, isAttestryError, type Statement, sha256 } from "@attestry/core";
import { LRUCache } from "lru-cache";
import type { MismatchTracker } from "../map/mismatches.ts";
import { describeStoredItem } from "../map/stored-item.ts";
import type { Issuer } from "./issuer-store.ts";
import type { Issuers } from "./issuers.ts";

export type CertificateChain = readonly Uint8Array[];

/** Whether the chain starts with the certificate `x5t`, and was valid under an enrolled root at some time. */
export async function isValidChain(
  x5t: Uint8Array,
  chain: CertificateChain,
  issuers: readonly Issuer[],
): Promise<boolean> {
  const [leaf] = chain;
  if (leaf === undefined || !equalBytes(sha256(leaf), x5t)) return false;
  const { checkChain, parseCertificate } = await import("@attestry/core/x509");
  const roots = issuers.filter(({ kind }) => kind === "root").map(({ material }) => material);
  // A path becomes valid at the latest `notBefore` of its certificates, so only those times need to be tried.
  const startTimes = [...chain, ...roots].map((der) => ignoreInvalid(async () => parseCertificate(der).notBefore));
  for (const time of new Set(await Promise.all(startTimes)))
    if (time !== undefined && (await ignoreInvalid(() => checkChain({ chain, roots, at: time })))) return true;
  return false;
}

/** Undefined for a chain that cannot be parsed or is invalid; other errors are thrown again. */
export function ignoreInvalid<T>(attempt: () => Promise<T>): Promise<T | undefined> {
  return attempt().catch((error: unknown) => {
    if (isAttestryError(error) && !error.code.startsWith("UNAVAILABLE_")) return undefined;
    throw error;
  });
}

const chainItemOf = (x5t: Uint8Array) => ({ part: "log", kind: "chain", id: encodeHex(x5t) });

export const describeChain = (x5t: Uint8Array): string => describeStoredItem(chainItemOf(x5t));

/** Whether a proof of the statement needs a stored chain. */
export function needsChain({ key, signedChain }: Statement): boolean {
  return key.kind !== "kid" && signedChain === undefined;
}

/** How many valid chains are cached. */
const maxCachedChains = 1000;

/**
 * Creates a function that returns a statement's stored chain. It throws UNAVAILABLE_MISMATCH for a chain that is needed
 * but missing or changed. It throws because a proof without a valid chain would fail verification, and the user would
 * blame their file.
 */
export function createChainReader(
  issuers: Pick<Issuers, "readChain" | "list">,
  mismatches: MismatchTracker,
): (statement: Statement) => Promise<CertificateChain | undefined> {
  const validChains = new LRUCache<string, CertificateChain>({ max: maxCachedChains });
  return async (statement) => {
    const { thumbprint } = statement.key;
    const item = chainItemOf(thumbprint);
    const cachedChain = validChains.get(item.id);
    if (cachedChain !== undefined) return cachedChain;
    const chain = await ignoreInvalid(() => issuers.readChain(thumbprint));
    if (chain === undefined || !(await isValidChain(thumbprint, chain, issuers.list()))) {
      const refusal = chain !== undefined || needsChain(statement) ? mismatches.report(item) : undefined;
      if (needsChain(statement)) throw refusal;
      return undefined;
    }
    mismatches.clear(item);
    validChains.set(item.id, chain);
    return chain;
  };
}

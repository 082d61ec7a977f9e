/** Computes new hashes of the files in a notary's vault. The vault records each read as a custody event. */

import { encodeHex, parseStatement } from "@attestry/core";
import { type VaultClient, withinRate } from "@attestry/core/client";
import { createDamagedFileError } from "@attestry/core/internal/damaged-file";
import { bulkPurposes } from "@attestry/core/internal/orders";
import type { RenewalHash } from "@attestry/core/renewal";
import { rehash } from "./rehash.ts";

/**
 * Returns a function that reads a proof's file from the vault and hashes it, for `RenewLogOptions.hashContent`.
 * @throws the vault client's errors; FATAL_CORRUPT
 */
export async function createVaultHasher(
  vault: VaultClient,
  hash: RenewalHash,
): Promise<(proof: Uint8Array) => Promise<Uint8Array | undefined>> {
  const ids = new Map<string, string>(); // by SHA-256
  let cursor: string | undefined;
  do {
    const page = await withinRate(() => vault.find({ limit: 100, ...(cursor && { cursor }) }));
    for (const object of page.objects) if (object.erasedAt === undefined) ids.set(object.hash, object.id);
    cursor = page.next;
  } while (cursor !== undefined);
  return async (proof) => {
    const signedHash = encodeHex(parseStatement(proof).digest);
    const id = ids.get(signedHash);
    if (id === undefined) return undefined;
    const { sha256Digest, renewalDigest } = await rehash(
      await withinRate(() => vault.read(id, bulkPurposes.renewal)),
      hash,
    );
    if (encodeHex(sha256Digest) === signedHash) return renewalDigest;
    throw createDamagedFileError(id);
  };
}

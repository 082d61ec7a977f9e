/** An object's id says nothing about its content. Its custody events do: each names both, and is in the log. */
import { custodyContentType, decodeBase64, encodeHex, readCustody, sha256 } from "@attestry/core";
import type { VaultClient, VaultObject } from "@attestry/core/client";
import { withinRate } from "@attestry/core/client/judge";
import { checkServedProof, createRefusalError, reachPinnedLog } from "../trust/served-proof.ts";
import type { VaultOptions } from "./vault-options.ts";

/** @throws VERIFY_DIGEST unless the log gives the object that hash */
export async function checkObjectHash(
  vault: VaultClient,
  { id, hash }: VaultObject,
  options: VaultOptions,
): Promise<void> {
  const log = await reachPinnedLog(options);
  const events = readCustody(id, await vault.custody(id));
  const listed = events.find(({ event }) => event?.objectId === id && encodeHex(event.contentHash) === hash)?.given;
  if (listed === undefined)
    throw createRefusalError(`The custody record of ${id} does not name the file that it offers.`);
  const proof = await withinRate(() => log.notary.proofFile(listed.entryIndex));
  const expected = { digest: sha256(decodeBase64(listed.event)), contentType: custodyContentType };
  await checkServedProof(proof, expected, log, `the custody record of ${id}`);
}

/** Finds the sealed documents that a scan is or was made from, so that its copy can name them. */
import { generateKeyPairSync } from "node:crypto";
import {
  equalBytes,
  keyThumbprint,
  parseProofFile,
  sealPdf,
  sha256,
  signStatement,
  thumbprintUri,
} from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import { type CopySource, listSeals, upgradeNoticeSubject } from "@attestry/core/internal/proofs";
import { createThreadSigner } from "@attestry/platform/internal/keys";

/**
 * The seals are not verified here, since verifiers check each entry that a copy names. The hash of another log's
 * document is not named: this log would publish it.
 */
export function findCopySources(scan: Uint8Array, origin: string): CopySource[] {
  const seals = listSeals(scan);
  if (seals === undefined) return ["elsewhere"]; // too many to list
  return seals.flatMap(({ proof, from, length, endOffset }): CopySource[] => {
    const { statement, receipts = [] } = ifValid(() => parseProofFile(proof)) ?? {};
    const digest = sha256(scan.subarray(from, from + length));
    if (statement === undefined || !equalBytes(statement.digest, digest)) return [];
    const receipt = receipts.find(({ claims }) => claims.iss === origin);
    if (receipt === undefined) return ["elsewhere"];
    return [{ index: receipt.index, digest, sealedDigest: sha256(scan.subarray(from, endOffset)) }];
  });
}

/**
 * Verifiers up to 0.3.0 do not follow a source that is only named, and would call the copy verified after that source
 * was revoked. So a copy that has lost its seals gets a notice that stops them.
 */
export async function withUpgradeNotice(copy: Uint8Array, sources: readonly CopySource[]): Promise<Uint8Array> {
  if (sources.every((source) => source === "elsewhere") || listSeals(copy)?.length !== 0) return copy;
  // The key is thrown away: anybody could register a statement by the notary's key, which would silence the notice.
  const signer = createThreadSigner(generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey);
  const issuer = thumbprintUri(keyThumbprint(signer.publicKey));
  const claims = { issuer, subject: upgradeNoticeSubject, digest: sha256(copy), issuedAt: undefined };
  return sealPdf(copy, await signStatement(claims, signer));
}

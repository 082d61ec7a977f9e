/** Finds the sealed documents that a scan is or was made from, so that its copy can name them. */
import { equalBytes, parseProofFile, sha256 } from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import { type CopySource, listSeals } from "@attestry/core/internal/proofs";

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

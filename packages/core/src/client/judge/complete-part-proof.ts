/** Only the given proof says which parts of a clip or redacted copy are original, so the notary's cannot replace it. */
import { ifValid } from "../../fallback.ts";
import { mergeProofs } from "../../renewal/merge-proofs.ts";
import { type ProofFile, parseProofFile } from "../../statement/proof-file.ts";

/**
 * Adds the notary's evidence to the proof, and to that of its original. The result is yet to be verified.
 * @returns undefined if they cannot be merged
 */
export function completePartProof(
  proof: ProofFile,
  notaryProof: Uint8Array,
  notarySourceProof: Uint8Array | undefined,
): Uint8Array | undefined {
  return ifValid(() => {
    const source =
      proof.source && notarySourceProof
        ? { ...proof.source, bytes: mergeProofs(proof.source.proof, parseProofFile(notarySourceProof)) }
        : proof.source;
    return mergeProofs({ ...proof, source }, parseProofFile(notaryProof));
  });
}

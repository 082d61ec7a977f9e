/** A proof is handed out at once, and anchored later. This adds the notary's anchors, time stamps and inherited evidence. */
import { equalBytes } from "../../bytes.ts";
import { ifValid } from "../../fallback.ts";
import { mergeProofs } from "../../renewal/merge-proofs.ts";
import { anchorsOf } from "../../statement/proof-anchors.ts";
import { type ProofFile, parseProofFile } from "../../statement/proof-file.ts";

const hasInherited = ({ receipts }: ProofFile): boolean => receipts.some(({ evidence }) => evidence.inherited);

/** Undefined if the notary's proof has no further one, or cannot be merged. The result is yet to be verified. */
export function addNewAnchors(givenProof: ProofFile, notaryProof: Uint8Array): Uint8Array | undefined {
  return ifValid(() => {
    const freshProof = parseProofFile(notaryProof);
    const knownAnchors = anchorsOf(givenProof);
    const isNew = (anchor: Uint8Array): boolean => !knownAnchors.some((known) => equalBytes(known, anchor));
    const isNewlyInherited = hasInherited(freshProof) && !hasInherited(givenProof);
    return anchorsOf(freshProof).some(isNew) || isNewlyInherited ? mergeProofs(givenProof, freshProof) : undefined;
  });
}

/** The reader of proofs that were saved as text. Few are, so the verifier loads it on demand. */
export { decodeSavedProof } from "@attestry/core";

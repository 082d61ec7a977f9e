/**
 * `@attestry/core/signing`: the functions for signing a statement and reading its proof file, without the verifier.
 * Each thread of `notarize` loads it in place of the whole package.
 */
export { concatBytes, decodeBase64Url, decodeHex, encodeBase64, equalBytes } from "./bytes.ts";
export { recordNumberOf } from "./client/record-number.ts";
export { keyThumbprint } from "./cose/cose-key.ts";
export { type Algorithm, type PublicKey, publicKey, rsaPublicKey, type Signer } from "./crypto/index.ts";
export { fromBagProofPath, toBagProofPaths } from "./document/bagit-proof-paths.ts";
export { decodeSavedProof } from "./document/saved-proof.ts";
export { AttestryError } from "./errors.ts";
export type { QuotedCheckpoint } from "./note/quoted-checkpoint.ts";
export { type ProofFile, parseProofFile } from "./statement/proof-file.ts";
export { defaultSubject, type Statement, signStatement } from "./statement/statement.ts";
export type { StatementClaims } from "./statement/statement-claims.ts";
export { decodeLossyText } from "./text/saved-text.ts";

/**
 * `@attestry/core`: formats, proofs, policy and `verify()`. It holds only the code that a court's expert must review.
 */

export {
  checkAnchor,
  describeLedger,
  laterAnchorKind,
  ledgerFacts,
  positionFacts,
  readAnchor,
} from "./anchor/anchor.ts";
export { type CordaLedger, type CordaParty, cordaContract } from "./anchor/corda/corda-ledger.ts";
export { type EvmAnchor, encodeEvmAnchor, parseEvmAnchor } from "./anchor/evm/evm-anchor.ts";
export { anchorStorageSlot, checkEvmAnchor } from "./anchor/evm/evm-kind.ts";
export type { EvmLedger } from "./anchor/evm/evm-ledger.ts";
export type { FabricAnchor } from "./anchor/fabric/fabric-anchor.ts";
export { checkFabricAnchor } from "./anchor/fabric/fabric-kind.ts";
export type { FabricLedger } from "./anchor/fabric/fabric-ledger.ts";
export { parseTrustedLedger } from "./anchor/parse-trusted-ledger.ts";
export type { AnchorFinding, TrustedLedger } from "./anchor/trusted-ledger.ts";
export {
  type EvidenceBundle,
  type EvidenceKind,
  encodeEvidenceBundle,
  evidenceData,
  nameEvidence,
  parseEvidenceBundle,
} from "./attestation/evidence-bundle.ts";
export type { TrustedCode } from "./attestation/trusted-code.ts";
export {
  concatBytes,
  decodeBase64,
  decodeBase64Url,
  decodeHex,
  decodeUtf8,
  encodeBase64,
  encodeBase64Url,
  encodeHex,
  encodeUtf8,
  equalBytes,
} from "./bytes.ts";
export {
  type CheckedEvent,
  type CustodyProblem,
  checkCustody,
  checkCustodyEvent,
  type ReadEvent,
  readCustody,
} from "./client/custody/check-custody.ts";
export type { CustodyContext } from "./client/custody/custody-context.ts";
export type { CustodyIssuers } from "./client/custody/notary-key-handover.ts";
export { type CborKey, type CborMap, type CborValue, CborWriter, decodeCbor, encodeCbor } from "./cose/cbor.ts";
export {
  encodeCoseKey,
  encodeKeySet,
  encodeNamedCoseKey,
  keyThumbprint,
  parseCoseKey,
  parseKeySet,
  parseThumbprintUri,
  thumbprintUri,
} from "./cose/cose-key.ts";
export { encodeSign1, parseSign1, type Sign1, sigStructure } from "./cose/sign1.ts";
export {
  type Algorithm,
  keyForAlgorithm,
  type PublicKey,
  publicKey,
  rsaPublicKey,
  type Signer,
  sha256,
  verifySignature,
} from "./crypto/index.ts";
export {
  type CustodyAct,
  type CustodyEvent,
  type CustodyFacts,
  checkCustodyText,
  closedVaultSubject,
  custodyContentType,
  encodeCustodyEvent,
  handOverKind,
  parseCustodyEvent,
} from "./custody/custody-event.ts";
export { belowManifest, isManifestPath, manifestName } from "./document/manifest-name.ts";
export { beginsLikePdf } from "./document/pdf-search.ts";
export { decodeSavedProof } from "./document/saved-proof.ts";
export {
  checkSealable,
  encodeSeal,
  maxSealedPdfLength,
  openSealedPdf,
  type SealRefusal,
  sealPdf,
} from "./document/sealed-pdf.ts";
export { whyLitter } from "./document/system-files.ts";
export * from "./errors.ts";
export { compareContent } from "./frames/compare-content.ts";
export * from "./log-keys/index.ts";
export { type ConsistencyProof, checkConsistency, checkInclusion, rootFromInclusion } from "./merkle/check-proof.ts";
export { emptyRoot, hashLength, leafHash, nodeHash } from "./merkle/hash.ts";
export {
  createFrontier,
  type Frontier,
  frontierNodes,
  proveConsistency,
  proveInclusion,
  type ReadNode,
  treeRoot,
} from "./merkle/merkle-tree.ts";
export {
  encodeEntryBundle,
  entriesPath,
  expandTile,
  fullWidth,
  nodeFromTile,
  parseEntryBundle,
  parseTilePath,
  type TileAddress,
  tilePath,
  tileReader,
  tileWidth,
} from "./merkle/tile.ts";
export { type Checkpoint, encodeCheckpoint, parseCheckpoint, parseTreeSize } from "./note/checkpoint.ts";
export { signCosignature } from "./note/cosignature.ts";
export {
  type Cosignature,
  checkNote,
  createNoteSigner,
  encodeNote,
  encodeSignatureLines,
  type Note,
  type NoteSignature,
  type NoteSigner,
  parseNote,
  parseSignatureLines,
  signNote,
} from "./note/note.ts";
export type { QuotedCheckpoint } from "./note/quoted-checkpoint.ts";
export {
  createVerifierKey,
  encodeVerifierKey,
  isKeyName,
  parseVerifierKey,
  signatureType,
  type VerifierKey,
} from "./note/vkey.ts";
export { encodeAddCheckpoint, parseAddCheckpoint } from "./note/witness-request.ts";
export { compareRecording, compareRedacted } from "./recording/compare-recording.ts";
export { fingerprintOf } from "./recording/fingerprint.ts";
export { hasNoOriginalPicture } from "./recording/original-pictures.ts";
export type { Content } from "./recording/random-access-content.ts";
export { isWhole, maxMarks, type Recording, segmentsOf, selectMarks, startOf } from "./recording/recording.ts";
export type { RecordingHead } from "./recording/recording-head.ts";
export {
  type EndReason,
  encodeMark,
  type GapReason,
  type Mark,
  parseMark,
  type SegmentMark,
  type StartMark,
} from "./recording/recording-mark.ts";
export type { RecipeEdit } from "./recording/redaction-edits.ts";
export type { Recipe, RecipeBox, Rectangle } from "./recording/redaction-recipe.ts";
export type { RecordingSpan, SegmentsReport } from "./recording/segment-differences.ts";
export { maxRenewals, type RenewalRule } from "./renewal/renewal-rule.ts";
export { type ReceiptEncoder, receiptEncoder } from "./statement/batch-encoders.ts";
export { entryHashes } from "./statement/entry-hashes.ts";
export type { InheritedEvidence } from "./statement/inherited-evidence.ts";
export {
  encodeProofFile,
  isProofFileName,
  maxProofFileLength,
  type ProofFile,
  type ProofFileParts,
  parseProofFile,
  withStatusProof,
} from "./statement/proof-file.ts";
export {
  encodeReceipt,
  encodeReceiptHeader,
  parseReceipt,
  type Receipt,
  type ReceiptParts,
  receiptRoot,
  receiptToBeSigned,
  type TreeEvidence,
  withInheritedReceipts,
  withTreeEvidence,
} from "./statement/receipt.ts";
export { defaultSubject, parseStatement, type Statement, signStatement } from "./statement/statement.ts";
export { checkClaims, type Relation, type StatementClaims } from "./statement/statement-claims.ts";
export { type Evidence, encodeEvidence, parseEvidence } from "./statement/statement-evidence.ts";
export { decodeLossyText, decodeSavedText, findMarkedEncoding, isInCodePage } from "./text/saved-text.ts";
export { spellingsOf, tidyText } from "./text/typed-text.ts";
export { decodeTrustFile, emptyTrust, parseTrustFile, type Trust, type TrustedLog } from "./trust/trust-file.ts";
export { verify, verifyRecordStatus } from "./verify/verify.ts";
export { createVerifyCache, type VerifyCache } from "./verify/verify-cache.ts";
export type { RecordStatusOptions, VerifyOptions } from "./verify/verify-options.ts";
export type {
  Check,
  CheckName,
  Confirmation,
  IssuedBy,
  LateConfirmation,
  LaterStatement,
  RecordStatusReport,
  Report,
  TimeBound,
  Verdict,
  VouchedBy,
} from "./verify/verify-report.ts";
export { encodePemCertificates, parseCertificateFile } from "./x509/certificate-file.ts";
// Only types are exported here, so that chain.ts is not loaded until a proof has certificates.
export { certificateThumbprint, parsePemCertificates } from "./x509/pem.ts";

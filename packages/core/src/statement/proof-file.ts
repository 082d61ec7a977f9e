/**
 * The proof file (`deed.pdf.proof`): a SCITT Transparent Statement (RFC 9943 §7), that is the signed statement with its
 * receipts in the unprotected header. That header also has the issuer's key or certificates, and proof files of later
 * statements about the same entry. Everything needed to verify offline is in it, and nothing in it is trusted by
 * itself.
 */

import { isEvidenceNamed } from "../attestation/evidence-bundle.ts";
import { equalBytes } from "../bytes.ts";
import { asArray, asBytes, type CborKey, type CborMap, type CborValue, encodeCbor } from "../cose/cbor.ts";
import type { Sign1 } from "../cose/sign1.ts";
import { AttestryError } from "../errors.ts";
import { leafHash } from "../merkle/hash.ts";
import { type QuotedCheckpoint, quotedCheckpointToCbor } from "../note/quoted-checkpoint.ts";
import { type FrameTree, framesFromCbor, framesToCbor } from "../recording/frame-tree.ts";
import { isWhole, type Recording, readMarks, recordingToCbor, startOf } from "../recording/recording.ts";
import type { Interpretation, UnknownFeature } from "../unknown-feature.ts";
import { findDamagedLabel, headerLabels } from "./header-labels.ts";
import { openClaims } from "./hidden-claims.ts";
import { type Receipt, readReceipt } from "./receipt.ts";
import { readStatementEnvelope } from "./signed-header.ts";
import { readStatement, type Statement, withUnprotected } from "./statement.ts";
import { type Evidence, encodeEvidence, parseEvidence } from "./statement-evidence.ts";

const code = "MALFORMED_PROOF_FILE";

/** The size limit of a proof file, in bytes. One with its certificates, checkpoints and anchors stays well below it. */
export const maxProofFileLength: number = 4 * 1024 * 1024;

/** Whether this is the name of a proof file, or of the backup of an earlier proof. Such files are not notarized. */
export function isProofFileName(name: string): boolean {
  return /\.proof(\.\d+)?$/.test(name);
}
const maxReceipts = 16;
const maxLaterStatements = 16;

export interface ProofFile {
  readonly statement: Statement;
  readonly evidence: Evidence;
  readonly receipts: readonly Receipt[];
  /** Proof files of later statements about this entry; parse each with `parseProofFile`. */
  readonly later: readonly Uint8Array[];
  /** The segments that the content is made of, where it is a recording or a part of one. */
  readonly recording?: Recording | undefined;
  /** For a recording that is a video, or a clip of one: the marks of its frames. */
  readonly frames?: FrameTree | undefined;
  /** For a redacted file: the proof of the recording that parts of it are from. */
  readonly source?: SourceProof | undefined;
  /**
   * Names a feature of the statement, of the marks or of all receipts that this version does not know. A proof with
   * such a feature is never `verified`.
   */
  readonly unknownFeature?: UnknownFeature | undefined;
}

export interface SourceProof {
  /** The proof file, as `attestry clip` writes it for a part. */
  readonly bytes: Uint8Array;
  /**
   * The parsed form of `bytes`; it has no source of its own. It has `recording`, unless the redacted file has a recipe:
   * a recipe can apply to any signed file, not only to a recording.
   */
  readonly proof: ProofFile;
}

export interface ProofFileParts {
  readonly statement: Statement;
  readonly evidence: Evidence;
  /** Encoded receipts (`encodeReceipt`), in order of preference. */
  readonly receipts: readonly Uint8Array[];
  readonly later?: readonly Uint8Array[];
  readonly recording?: Recording | undefined;
  readonly frames?: FrameTree | undefined;
  readonly source?: Pick<SourceProof, "bytes"> | undefined;
}

export function encodeProofFile(input: ProofFileParts): Uint8Array {
  const unprotected: CborMap = encodeEvidence(input.evidence);
  if (input.statement.signedChain !== undefined) unprotected.delete(headerLabels.x5chain); // RFC 9052 §3: a label must not be in both headers
  // RFC 9942 §2: the label is left out when there is no receipt.
  if (input.receipts.length > 0) unprotected.set(headerLabels.receipts, [...input.receipts]);
  if (input.later !== undefined && input.later.length > 0) unprotected.set(headerLabels.later, [...input.later]);
  const { recording, frames } = input;
  if (recording !== undefined)
    unprotected.set(
      isWhole(recording) ? headerLabels.recordingMarks : headerLabels.recordingPart,
      recordingToCbor(recording),
    );
  if (frames !== undefined)
    unprotected.set(frames.layout ? headerLabels.framesPart : headerLabels.frameMarks, framesToCbor(frames));
  if (input.source !== undefined) unprotected.set(headerLabels.source, input.source.bytes);
  return withUnprotected(input.statement, unprotected);
}

/** The proof file with that status proof in place of any that it has. @throws MALFORMED_PROOF_FILE */
export function withStatusProof(proof: Uint8Array, status: Uint8Array): Uint8Array {
  return withHeader(proof, headerLabels.status, status);
}

/** The proof file with the opening of its hidden claims, if one is given. @throws MALFORMED_PROOF_FILE */
export function withOpening(proof: Uint8Array, opening: Uint8Array | undefined): Uint8Array {
  return opening ? withHeader(proof, headerLabels.opening, opening) : proof;
}

function withHeader(proof: Uint8Array, label: number, value: Uint8Array): Uint8Array {
  const sign1 = readStatementEnvelope(proof, code);
  return withUnprotected(readStatement(sign1), new Map(sign1.unprotected).set(label, value));
}

/** The proof file with the mark that a folder's manifest lists its file. Undefined if it has that mark already. */
export function withListedMark({ statement, evidence }: ProofFile): Uint8Array | undefined {
  if (statement.isListed || evidence.isListed) return undefined;
  return withUnprotected(statement, new Map(statement.unprotected).set(headerLabels.listed, true));
}

/**
 * Reads a proof file; checks no signature. What a later version added to its signed parts is named in `unknownFeature`.
 * @throws MALFORMED_PROOF_FILE, MALFORMED_STATEMENT, MALFORMED_RECEIPT, MALFORMED_KEY, VERIFY_ALGORITHM, POLICY_TOO_LARGE
 */
export function parseProofFile(bytes: Uint8Array): ProofFile {
  const { proof, source } = parseWithoutSource(bytes);
  // If the proof has an unknown feature, claims may have been left out. It is then impossible to tell whether the
  // source belongs to the statement.
  if (source === undefined || proof.unknownFeature !== undefined) return proof;
  return { ...proof, source: parseSource(source, proof) };
}

function parseSource(bytes: Uint8Array, redactedProof: ProofFile): SourceProof {
  const ownRecording = redactedProof.recording;
  const { redaction, recipe } = redactedProof.statement;
  const { proof, source } = parseWithoutSource(bytes);
  if (ownRecording !== undefined || (proof.recording ?? recipe) === undefined || source !== undefined)
    throw new AttestryError(code, "A redacted file is made from one recording, and is none itself.");
  const { entry, subject } = proof.statement;
  const matchesRedaction = redaction && equalBytes(redaction.source, leafHash(entry)) && redaction.subject === subject;
  if (!(matchesRedaction ?? proof.frames === undefined))
    throw new AttestryError(code, "The recording beside it is not the one that the redacted file names.");
  return { bytes, proof };
}

/** Does not parse the source's proof, so that nesting cannot recurse without end. */
function parseWithoutSource(bytes: Uint8Array): { readonly proof: ProofFile; readonly source: Uint8Array | undefined } {
  if (bytes.length > maxProofFileLength) throw new AttestryError(code, "The file is too large for a proof file.");
  const sign1 = readStatementEnvelope(bytes, code);
  if (findDamagedLabel(sign1.unprotected) !== undefined) throw new AttestryError(code, "It has an unknown header.");
  const statement = readStatement(sign1);
  const chain = statement.key.kind === "x5t" ? statement.signedChain : undefined;
  const evidence: Evidence = { ...parseEvidence(sign1.unprotected), ...(chain && { chain }) };
  if (evidence.checkpointAfter !== undefined && statement.after === undefined)
    throw new AttestryError(code, "It has the note of a quoted checkpoint, and the statement quotes none.");
  const source = sign1.unprotected.get(headerLabels.source);
  const marks = readRecording(sign1, statement);
  const hasUnreadMarks = marks.unknownFeature !== undefined;
  const recording = hasUnreadMarks ? undefined : checkHardwareAttestation(marks.value, evidence);
  const { receipts, unknownFeature: unknownReceipts } = readReceipts(sign1);
  const unknownFeature = statement.unknownFeature ?? marks.unknownFeature ?? unknownReceipts;
  const proof = {
    statement: evidence.opening ? openClaims(statement, evidence.opening) : statement,
    evidence,
    receipts,
    later: readByteStrings(sign1, headerLabels.later, "The later statements", maxLaterStatements),
    recording,
    frames: hasUnreadMarks ? undefined : readFrames(sign1, statement, recording),
    ...(unknownFeature && { unknownFeature }),
  };
  return { proof, source: source === undefined ? undefined : asBytes(source, "The source's proof", code) };
}

/**
 * Returns the receipts of known kinds. Receipts of unknown kinds are skipped; they are reported in `unknownFeature`
 * only if no receipt is of a known kind.
 * @throws as `parseProofFile`
 */
export function readReceipts(sign1: Sign1): Pick<ProofFile, "receipts" | "unknownFeature"> {
  const encoded = readByteStrings(sign1, headerLabels.receipts, "The receipts", maxReceipts);
  const receipts = encoded.flatMap((bytes) => readReceipt(bytes) ?? []);
  if (receipts.length > 0 || encoded.length === 0) return { receipts };
  return { receipts, unknownFeature: { format: "receipt", reason: "Its kind of tree or its algorithm is unknown." } };
}

function readByteStrings({ unprotected }: Sign1, key: CborKey, description: string, maxItems: number): Uint8Array[] {
  if (!unprotected.has(key)) return [];
  const list = asArray(unprotected.get(key), description, code);
  if (list.length === 0 || list.length > maxItems)
    throw new AttestryError(code, `${description}: there must be 1 to ${maxItems}, or no such header.`);
  return list.map((item) => asBytes(item, description, code));
}

/** Checks the attached hardware evidence against its hash in the recording's start mark, to detect any change. */
function checkHardwareAttestation(recording: Recording | undefined, { hardware }: Evidence): Recording | undefined {
  if (hardware === undefined) return recording;
  if (recording === undefined || !isEvidenceNamed(hardware, startOf(recording).evidence))
    throw new AttestryError(code, "The hardware evidence beside it is not the one that the recording names.");
  return recording;
}

function readRecording(
  { unprotected }: Sign1,
  { recording: head, after }: Statement,
): Interpretation<Recording | undefined> {
  const isExcerpt = unprotected.has(headerLabels.recordingPart);
  if (!isExcerpt && !unprotected.has(headerLabels.recordingMarks)) return { value: undefined };
  if (head === undefined)
    throw new AttestryError(code, "It has the segments of a recording, and the statement is of none.");
  const marks = readMarks(unprotected.get(isExcerpt ? headerLabels.recordingPart : headerLabels.recordingMarks), head);
  if (marks.unknownFeature !== undefined) return marks;
  const recording = marks.value;
  if (isWhole(recording) === isExcerpt || (isExcerpt && unprotected.has(headerLabels.recordingMarks)))
    throw new AttestryError(code, "It has a whole recording's segments where a part's belong, or the other way round.");
  if (!equalBytes(encodeCbor(encodeQuoted(startOf(recording).after)), encodeCbor(encodeQuoted(after))))
    throw new AttestryError(code, "The recording's start quotes another checkpoint than the statement.");
  return marks;
}

/**
 * Reads the marks of a video's frames. The proof of a clip must have only the recording's start mark, so that the clip
 * is never mistaken for the whole recording.
 */
function readFrames(
  { unprotected }: Sign1,
  { frames: head }: Statement,
  recording: Recording | undefined,
): FrameTree | undefined {
  const isClip = unprotected.has(headerLabels.framesPart);
  if (!isClip && !unprotected.has(headerLabels.frameMarks)) return undefined;
  const matchesRecording =
    recording && (isClip ? recording.marks.length === 1 && recording.size > 1 : isWhole(recording));
  if (head === undefined || !matchesRecording || (isClip && unprotected.has(headerLabels.frameMarks)))
    throw new AttestryError(code, "It has the marks of frames that do not belong to its recording.");
  return framesFromCbor(unprotected.get(isClip ? headerLabels.framesPart : headerLabels.frameMarks), head, isClip);
}

function encodeQuoted(after: QuotedCheckpoint | undefined): CborValue {
  return after === undefined ? null : quotedCheckpointToCbor(after);
}

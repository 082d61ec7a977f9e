/**
 * Parses and checks a notary's response to a batch of statements, and builds proof files from it. The parts that the
 * receipts of one tree share, above all its signatures, are checked and encoded once; each entry's inclusion proof is
 * checked separately.
 */
import { equalBytes } from "../bytes.ts";
import {
  asArray,
  asBytes,
  asInteger,
  asMap,
  asText,
  type CborMap,
  type CborValue,
  CborWriter,
  decodeCbor,
  encodeCbor,
} from "../cose/cbor.ts";
import { keyThumbprint } from "../cose/cose-key.ts";
import type { Sign1 } from "../cose/sign1.ts";
import { type PublicKey, verifySignature } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { createInclusionChecker } from "../merkle/check-proof.ts";
import { leafHash } from "../merkle/hash.ts";
import { parseCheckpoint } from "../note/checkpoint.ts";
import { checkNote, parseNote } from "../note/note.ts";
import type { QuotedCheckpoint } from "../note/quoted-checkpoint.ts";
import { parseVerifierKey } from "../note/vkey.ts";
import {
  createProofFileWriter,
  type ReceiptEncoder,
  receiptEncoder,
  type WriteProofFile,
} from "../statement/batch-encoders.ts";
import { parseReceipt, type Receipt, receiptToBeSigned } from "../statement/receipt.ts";
import { parseStatementEnvelope } from "../statement/signed-header.ts";
import { statementFromSign1 } from "../statement/statement.ts";
import { parseEvidence } from "../statement/statement-evidence.ts";
import { isErrorCode } from "./http.ts";

/** The result for one statement: registered, or refused with its own error. */
export type Registration =
  { readonly index: number; readonly isNew: boolean; readonly proof: Uint8Array } | { readonly error: AttestryError };

/** The keys of a log, as its notary publishes them. */
export interface PublishedLogKeys {
  readonly receiptKey: PublicKey;
  readonly verifierKeys: readonly string[];
  readonly keyChanges?: readonly Uint8Array[] | undefined;
}

/** A checkpoint with the note that it was read from. */
export interface CheckpointWithNote {
  readonly checkpoint: QuotedCheckpoint;
  readonly note: Uint8Array;
}

const errorCode = "MALFORMED_RECEIPT";

/** @throws MALFORMED_NOTE, MALFORMED_CHECKPOINT; VERIFY_SIGNATURE, VERIFY_UNTRUSTED, VERIFY_CHECKPOINT unless all the log's keys signed it */
export async function readCheckpoint(
  bytes: Uint8Array,
  { verifierKeys }: Pick<PublishedLogKeys, "verifierKeys">,
): Promise<CheckpointWithNote> {
  const note = parseNote(bytes);
  const { origin, size, rootHash } = parseCheckpoint(note.text);
  const { verified } = await checkNote(note, verifierKeys.map(parseVerifierKey));
  if (verified.length !== verifierKeys.length || verified.some(({ name }) => name !== origin))
    throw new AttestryError("VERIFY_CHECKPOINT", "The notary's checkpoint lacks a signature of its log.");
  return { checkpoint: { origin, size, rootHash }, note: bytes };
}

/**
 * The result for each statement, in order. Each proof was checked to be of its statement, in a tree that `keys` signed.
 * @param quotableCheckpoint the checkpoint that statements may quote; its note goes into their proofs
 * @throws MALFORMED_*, VERIFY_*
 */
export async function readRegistrationResponse(
  response: Uint8Array,
  statements: readonly Uint8Array[],
  keys: PublishedLogKeys,
  quotableCheckpoint: CheckpointWithNote | undefined,
): Promise<Registration[]> {
  const body = asMap(decodeCbor(response, { code: errorCode }), "The server's answer", errorCode);
  const checkpoints = asArray(body.get("checkpoints"), "The checkpoints", errorCode);
  const results = asArray(body.get("entries"), "The entries", errorCode);
  if (results.length !== statements.length)
    throw new AttestryError(errorCode, "The server did not answer for every statement.");
  const buildProof = createProofBuilder(quotableCheckpoint);
  const registrations: Registration[] = [];
  let tree: CheckedTree | undefined;
  for (const [statementIndex, result] of results.entries()) {
    const map = asMap(result, "A registration", errorCode);
    if (map.has("error")) {
      registrations.push({ error: readError(asMap(map.get("error"), "An error", errorCode)) });
      continue;
    }
    const receipt = parseReceipt(asBytes(map.get("receipt"), "The receipt", errorCode));
    const checkpointIndex = asInteger(map.get("checkpoint"), "The checkpoint's position", errorCode);
    if (tree === undefined || !belongsToTree(receipt, checkpointIndex, tree))
      tree = await checkTree(
        receipt,
        checkpointIndex,
        asBytes(checkpoints[checkpointIndex], "The checkpoint", errorCode),
        keys,
      );
    const proof = buildProof(statements[statementIndex] ?? new Uint8Array(), receipt, tree);
    registrations.push({ index: asIndex(map.get("index"), receipt), isNew: map.get("isNew") === true, proof });
  }
  return registrations;
}

/** A tree with valid signatures, as receipts name it. */
interface CheckedTree {
  /** Index of its checkpoint in the answer. */
  readonly checkpointIndex: number;
  readonly firstReceipt: Receipt;
  readonly checkInclusion: ReturnType<typeof createInclusionChecker>;
  readonly encoder: ReceiptEncoder;
}

function belongsToTree(
  receipt: Receipt,
  checkpointIndex: number,
  { checkpointIndex: treeCheckpointIndex, firstReceipt }: CheckedTree,
): boolean {
  return (
    checkpointIndex === treeCheckpointIndex &&
    receipt.size === firstReceipt.size &&
    equalBytes(receipt.protectedBytes, firstReceipt.protectedBytes) &&
    equalBytes(receipt.signature, firstReceipt.signature) &&
    hasNoEvidence(receipt) &&
    hasNoEvidence(firstReceipt)
  );
}

function hasNoEvidence({ evidence }: Receipt): boolean {
  return Object.keys(evidence).length === 0;
}

/** Checks what the receipts of a tree share: the checkpoint, and the receipt key's signature over its root. */
async function checkTree(
  receipt: Receipt,
  checkpointIndex: number,
  note: Uint8Array,
  keys: PublishedLogKeys,
): Promise<CheckedTree> {
  const { protectedBytes, signature, size, claims, algorithm, evidence } = receipt;
  const { receiptKey } = keys;
  const { checkpoint } = await readCheckpoint(note, keys);
  if (checkpoint.size !== size || checkpoint.origin !== claims.iss) throw new AttestryError("VERIFY_CHECKPOINT");
  if (claims.kid !== undefined && !equalBytes(claims.kid, keyThumbprint(receiptKey)))
    throw new AttestryError(
      "VERIFY_KEY_MISMATCH",
      "The receipt names another key than the one that the notary publishes.",
    );
  const message = receiptToBeSigned(protectedBytes, checkpoint.rootHash);
  if (algorithm !== receiptKey.algorithm || !(await verifySignature(receiptKey, message, signature)))
    throw new AttestryError("VERIFY_SIGNATURE", "The receipt is not signed by the log's receipt key.");
  const sharedFields = { protectedBytes, signature, size, ...evidence, checkpoint: note, ...keys };
  return {
    checkpointIndex,
    firstReceipt: receipt,
    checkInclusion: createInclusionChecker(size, checkpoint.rootHash),
    encoder: receiptEncoder(sharedFields),
  };
}

/**
 * Returns a function that checks an entry's inclusion and makes its proof file. One signer's statements have the same
 * evidence attached, so it is encoded again only when it changes.
 */
function createProofBuilder(
  quotableCheckpoint: CheckpointWithNote | undefined,
): (statement: Uint8Array, receipt: Receipt, tree: CheckedTree) => Uint8Array {
  // Proof files share large buffers: allocating one for each would take longer than filling it.
  let writer = new CborWriter(sharedBufferBytes);
  let cached:
    | { readonly unprotectedBytes: Uint8Array; readonly quotesCheckpoint: boolean; readonly write: WriteProofFile }
    | undefined;
  const writerFor = ({ unprotected }: Sign1, quotesCheckpoint: boolean): WriteProofFile => {
    const unprotectedBytes = encodeCbor(unprotected);
    if (
      cached === undefined ||
      cached.quotesCheckpoint !== quotesCheckpoint ||
      !equalBytes(cached.unprotectedBytes, unprotectedBytes)
    ) {
      const evidence = {
        ...parseEvidence(unprotected),
        ...(quotesCheckpoint && quotableCheckpoint && { checkpointAfter: quotableCheckpoint.note }),
      };
      cached = { unprotectedBytes, quotesCheckpoint, write: createProofFileWriter(evidence) };
    }
    return cached.write;
  };
  return (statement, { index, path }, { checkInclusion: checkEntryInclusion, encoder }) => {
    const sign1 = parseStatementEnvelope(statement);
    const { entry, after } = statementFromSign1(sign1);
    checkEntryInclusion({ index, leafHash: leafHash(entry), path });
    const write = writerFor(
      sign1,
      quotableCheckpoint !== undefined && isSameTree(after, quotableCheckpoint.checkpoint),
    );
    const start = writer.length;
    write(writer, sign1, () => encoder.write(writer, index, path));
    const proof = writer.written().subarray(start);
    if (writer.length > sharedBufferBytes - 2 * proof.length) writer = new CborWriter(sharedBufferBytes);
    return proof;
  };
}

/** The size of a shared buffer in bytes: about forty typical proof files. */
const sharedBufferBytes = 256 * 1024;

function isSameTree(quoted: QuotedCheckpoint | undefined, { origin, size, rootHash }: QuotedCheckpoint): boolean {
  return quoted?.origin === origin && quoted.size === size && equalBytes(quoted.rootHash, rootHash);
}

function asIndex(value: CborValue | undefined, receipt: Receipt): number {
  const index = asInteger(value, "The index", errorCode);
  if (index !== receipt.index)
    throw new AttestryError(errorCode, "The receipt is not of the index that the notary names.");
  return index;
}

function readError(map: CborMap): AttestryError {
  const name = map.get("code");
  return new AttestryError(
    isErrorCode(name) ? name : "MALFORMED_REQUEST",
    asText(map.get("detail"), "The error's detail", errorCode),
  );
}

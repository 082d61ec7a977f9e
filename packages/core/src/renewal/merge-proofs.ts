/** Merges an old proof file into a fresh one of the same entry, so that no evidence is lost. */

import { encodeHex, equalBytes } from "../bytes.ts";
import { decodeCbor } from "../cose/cbor.ts";
import { AttestryError } from "../errors.ts";
import { ifValid } from "../fallback.ts";
import { parseNote } from "../note/note.ts";
import { encodeProofFile, type ProofFile, parseProofFile } from "../statement/proof-file.ts";
import { listInheritedReceipts, type Receipt, withTreeEvidence } from "../statement/receipt.ts";
import { maxRenewals } from "./renewal-rule.ts";

/** The most receipts and later statements in a proof file. */
const maxItems = 16;

/** Both proofs must be for the same entry, and consistent. In the result, the fresh proof's parts come first. */
export function mergeProofs(oldProof: ProofFile, freshProof: ProofFile): Uint8Array {
  const freshEvidence = new Set(freshProof.receipts.flatMap(evidenceOf));
  const keptReceipts = oldProof.receipts.filter(
    (receipt) =>
      evidenceOf(receipt).some((piece) => !freshEvidence.has(piece)) || isEarliestReceipt(receipt, freshProof.receipts),
  );
  const freshEntries = new Set([...freshProof.later.map(entryOf), undefined]);
  const keptLaterProofs = oldProof.later.filter((proof) => !freshEntries.has(entryOf(proof)));
  return encodeProofFile({
    statement: freshProof.statement,
    evidence: {
      ...oldProof.evidence,
      ...freshProof.evidence,
      renewals: mergeRenewals(oldProof, freshProof),
      laterUnknown: undefined,
    },
    receipts: [...freshProof.receipts, ...keptReceipts]
      .slice(0, maxItems)
      .map((receipt) => withTreeEvidence(receipt, {})),
    later: [...freshProof.later, ...keptLaterProofs].slice(0, maxItems),
    recording: oldProof.recording, // from the old proof, since the notary has only the statement
    frames: oldProof.frames,
    source: oldProof.source,
  });
}

/**
 * Whether the fresh proof has anything that the old one lacks. The log's own signatures do not count, since they may
 * differ each time.
 */
export function hasNewEvidence(freshProof: ProofFile, oldProof: ProofFile): boolean {
  const oldEvidence = new Set(allEvidenceOf(oldProof));
  if (freshProof.evidence.checkpointAfter !== undefined && oldProof.evidence.checkpointAfter === undefined) return true;
  if (
    hasNewerKeys(freshProof, oldProof) ||
    findNewRenewals(freshProof.evidence.renewals, oldProof.evidence.renewals).length > 0
  )
    return true;
  if (freshProof.receipts.some((receipt) => isEarliestReceipt(receipt, oldProof.receipts))) return true;
  return allEvidenceOf(freshProof).some((piece) => !oldEvidence.has(piece));
}

/** A later statement has evidence of its own. For example, a revocation is anchored after it first appears. */
function allEvidenceOf({ receipts, later }: ProofFile): (string | undefined)[] {
  const laterEvidence = later.flatMap((proof) => {
    const entry = entryOf(proof);
    const pieces = ifValid(() => parseProofFile(proof).receipts.flatMap(evidenceOf)) ?? [];
    return [entry, ...pieces.map((piece) => `${entry} ${piece}`)];
  });
  return [...receipts.flatMap(evidenceOf), ...laterEvidence];
}

function mergeRenewals(oldProof: ProofFile, freshProof: ProofFile): Uint8Array[] {
  const added = findNewRenewals(freshProof.evidence.renewals, oldProof.evidence.renewals);
  const renewals = [...added, ...findNewRenewals(oldProof.evidence.renewals, added)];
  if (renewals.flatMap(flattenRenewal).length <= maxRenewals) return renewals;
  throw new AttestryError(
    "POLICY_TOO_LARGE",
    `The proof stays as it is: it would have more than ${maxRenewals} renewals.`,
  );
}

/** The renewals that are neither among the known ones nor nested in one of them. */
function findNewRenewals(
  renewals: readonly Uint8Array[] = [],
  knownRenewals: readonly Uint8Array[] = [],
): Uint8Array[] {
  const allKnown = knownRenewals.flatMap(flattenRenewal);
  return renewals.filter((renewal) => !allKnown.some((knownRenewal) => equalBytes(renewal, knownRenewal)));
}

function flattenRenewal(renewal: Uint8Array): Uint8Array[] {
  const [covered] = decodeCbor(renewal) as [Uint8Array];
  return [renewal, ...(parseProofFile(covered).evidence.renewals ?? []).flatMap(flattenRenewal)];
}

/** Whether the log's keys were replaced after the old proof was made and before the fresh one. */
export function hasNewerKeys(freshProof: ProofFile, oldProof: ProofFile): boolean {
  const isSameLog = ({ claims }: Receipt): boolean => claims.iss === freshProof.receipts[0]?.claims.iss;
  const countKeyChanges = ({ receipts }: ProofFile): number =>
    Math.max(0, ...receipts.filter(isSameLog).map(({ evidence }) => evidence.keyChanges?.length ?? 0));
  return countKeyChanges(freshProof) > countKeyChanges(oldProof);
}

/**
 * Lists a receipt's evidence from other parties (anchors, time stamps, cosignatures) as strings that can be compared.
 */
function evidenceOf(receipt: Receipt): string[] {
  const { evidence, claims } = receipt;
  const { anchors = [], timeStamps = [], checkpoint } = evidence;
  const signatures = checkpoint === undefined ? [] : parseNote(checkpoint).signatures;
  const cosignatures = signatures.filter(({ name }) => name !== claims.iss);
  return [
    ...[...anchors, ...timeStamps].map(encodeHex),
    ...cosignatures.map(({ name, keyId, signature }) => `${name} ${encodeHex(keyId)} ${encodeHex(signature)}`),
    ...listInheritedReceipts(receipt).flatMap(evidenceOf),
  ];
}

/** Whether this receipt has an earlier time, by the log's own clock, than all the other receipts of the same log. */
function isEarliestReceipt({ claims }: Receipt, receipts: readonly Receipt[]): boolean {
  const { iss, iat = Number.POSITIVE_INFINITY } = claims;
  return receipts.every(
    (receipt) => receipt.claims.iss !== iss || iat < (receipt.claims.iat ?? Number.POSITIVE_INFINITY),
  );
}

/** The proof's log entry in hexadecimal; undefined if the proof cannot be parsed, so that it is ignored. */
function entryOf(proof: Uint8Array): string | undefined {
  return ifValid(() => encodeHex(parseProofFile(proof).statement.entry));
}

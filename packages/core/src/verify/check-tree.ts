/**
 * Is the entry in the log's tree, and who vouches for that tree? Checks, for one receipt, that the inclusion proof
 * leads to a root, the log signed that root (receipt), the log's checkpoint names the same root and size, the log is a
 * trusted one, and enough trusted witnesses have cosigned.
 */

import { encodeHex, equalBytes } from "../bytes.ts";
import { keyThumbprint } from "../cose/cose-key.ts";
import { AttestryError, type ErrorCode, isAttestryError } from "../errors.ts";
import { isInUse } from "../log-keys/pins.ts";
import type { Cosignature, Note } from "../note/note.ts";
import { parseVerifierKey, type VerifierKey } from "../note/vkey.ts";
import { describeGroup, groupOf, satisfies } from "../note/witness-quorum.ts";
import { type Receipt, receiptRoot, receiptToBeSigned } from "../statement/receipt.ts";
import type { Trust, TrustedLog } from "../trust/trust-file.ts";
import { unsupportedError } from "../unknown-feature.ts";
import { type AnchorsFinding, checkReceiptAnchors } from "./check-anchors.ts";
import { checkRetiredKeys, unconfirmedKeysError } from "./check-retired-keys.ts";
import { independenceOf } from "./confirmations.ts";
import { type CheckFinding, runCheck, trustMathematics } from "./run-check.ts";
import { noCache, type VerifyCache } from "./verify-cache.ts";
import type { Check, TimeBound } from "./verify-report.ts";

export interface TreeFinding {
  readonly receipt: Receipt;
  readonly origin: string;
  readonly checks: readonly Check[];
  /** Whether the entry is in the tree of a trusted log, with or without cosignatures. */
  readonly isIncluded: boolean;
  /** Whether the required witnesses have also cosigned the tree, so that the log can no longer drop the entry. */
  readonly isWitnessed: boolean;
  /** Anchors and time stamps of the receipt's checkpoint. */
  readonly anchorChecks: readonly Check[];
  /** Times by which trusted witnesses, ledgers and authorities saw the entry's tree; empty unless `isIncluded`. */
  readonly confirmedTimes: readonly TimeBound[];
  /** The time by which the entry was in the tree according to the log's own clock. */
  readonly logTime: TimeBound | undefined;
}

/** Checks one receipt for the entry with that leaf hash. A bad receipt gives failed checks, never an exception. */
export async function checkTree(
  receipt: Receipt,
  leafHash: Uint8Array,
  trust: Trust,
  cache: VerifyCache = noCache,
): Promise<TreeFinding> {
  const origin = receipt.claims.iss ?? "";
  const witnessTimes: TimeBound[] = [];
  let root: Uint8Array | undefined;
  const inclusionCheck = await runCheck("inclusion", trustMathematics, () => {
    root = receiptRoot(receipt, leafHash);
    const { index, size } = receipt;
    return { detail: `It is entry ${index} of a tree of ${size}.`, trust: trustMathematics, facts: { index, size } };
  });
  const note = readNote(receipt, cache);
  const log = findTrustedLog(receipt, note, trust);
  // Signature checks are the slow part, so they run concurrently.
  const [receiptCheck, checkpointCheck, witnessCheck] = await Promise.all([
    runCheck("receipt", trustMathematics, () => checkReceiptSignature(receipt, root, cache)),
    runCheck("checkpoint", trustMathematics, () => checkCheckpoint(receipt, note, root, log, cache)),
    runCheck("witnesses", "the trust file", () => checkWitnesses(note, trust, witnessTimes, cache)),
  ]);
  // A thief with the log's keys can sign a genuine tree again with another time, so the log's clock does not count if
  // its keys were stolen.
  const logTime = log?.stolenSince === undefined ? logTimeOf(receipt, origin) : undefined;
  const anchors = root === undefined ? noAnchors : await checkReceiptAnchors(receipt, root, trust, logTime?.time);
  const times = [...witnessTimes, ...anchors.timeBounds];
  const logCheck = await runCheck("log", "nothing", () => checkLog(receipt, log, times));
  const checks = [inclusionCheck, receiptCheck, checkpointCheck, logCheck, witnessCheck];
  const hasPassed = (check: Check): boolean => check.status === "pass";
  const isIncluded = checks.every((check) => hasPassed(check) || check.name === "witnesses");
  return {
    receipt,
    origin,
    checks,
    isIncluded,
    isWitnessed: checks.every(hasPassed),
    anchorChecks: anchors.checks,
    confirmedTimes: isIncluded ? times : [],
    logTime: isIncluded ? logTime : undefined,
  };
}

export function logTimeOf({ claims }: Receipt, origin: string): TimeBound | undefined {
  if (claims.iat === undefined) return undefined;
  const basis = `the own clock of the log ${origin}`;
  return { time: claims.iat, basis, source: "log", names: [origin], independent: false };
}

const noAnchors: AnchorsFinding = { checks: [], timeBounds: [] };

async function checkReceiptSignature(
  receipt: Receipt,
  root: Uint8Array | undefined,
  cache: VerifyCache,
): Promise<CheckFinding> {
  if (root === undefined)
    return unknownFinding("Without a valid inclusion proof, there is no root that could be signed.");
  const key = receipt.evidence.receiptKey;
  if (key === undefined) return unknownFinding("The log's receipt key is not attached to the receipt.");
  const thumbprint = keyThumbprint(key);
  if (receipt.claims.kid !== undefined && !equalBytes(receipt.claims.kid, thumbprint)) {
    const data = { named: encodeHex(receipt.claims.kid), found: encodeHex(thumbprint) };
    throw new AttestryError("VERIFY_KEY_MISMATCH", "The attached log key is not the one that the receipt names.", {
      data,
    });
  }
  if (key.algorithm !== receipt.algorithm) throw new AttestryError("VERIFY_ALGORITHM");
  const message = receiptToBeSigned(receipt.protectedBytes, root);
  if (!(await cache.verifyHead(key, message, receipt.signature))) {
    // A wrong path or leaf leads to another root, which the log never signed: the check cannot distinguish the two.
    const data = { root: encodeHex(root), index: receipt.index, size: receipt.size };
    throw new AttestryError("VERIFY_INCLUSION", "The log did not sign the root that the entry and its path lead to.", {
      data,
    });
  }
  if (receipt.unknownFeature !== undefined) throw unsupportedError(receipt.unknownFeature);
  return { detail: "The log signed the root that the entry's path leads to.", trust: trustMathematics };
}

/**
 * Parses the checkpoint attached to the receipt. A parse error is returned, so that the `checkpoint` check reports it.
 */
function readNote(receipt: Receipt, cache: VerifyCache): Note | AttestryError | undefined {
  if (receipt.evidence.checkpoint === undefined) return undefined;
  try {
    return cache.parseNote(receipt.evidence.checkpoint);
  } catch (error) {
    if (error instanceof AttestryError) return error;
    throw error;
  }
}

async function checkCheckpoint(
  receipt: Receipt,
  note: Note | AttestryError | undefined,
  root: Uint8Array | undefined,
  log: TrustedLog | undefined,
  cache: VerifyCache,
): Promise<CheckFinding> {
  if (note instanceof AttestryError) throw note;
  if (note === undefined)
    return unknownFinding(
      "No checkpoint is attached, so the tree's size is not proven. Ask the notary for the proof again.",
    );
  const checkpoint = cache.checkpointOf(note);
  const matchesReceipt = checkpoint.size === receipt.size && checkpoint.origin === receipt.claims.iss;
  if (!matchesReceipt || (root !== undefined && !equalBytes(root, checkpoint.rootHash))) {
    const data = {
      checkpoint: note.text,
      receipt: { origin: receipt.claims.iss, size: receipt.size, root: root && encodeHex(root) },
    };
    throw new AttestryError("VERIFY_CHECKPOINT", undefined, { data });
  }
  if (log?.stolenSince !== undefined && !hasReceiptKey(log, receipt)) throw unconfirmedKeysError(log);
  const keys = log?.verifierKeys ?? (receipt.evidence.verifierKeys ?? []).map(parseVerifierKey);
  if (keys.length === 0) return unknownFinding("The log's checkpoint keys are not known.");
  const { verified } = await cache.checkNote(note, keys).catch(rethrowSignatureErrorAs("VERIFY_CHECKPOINT"));
  const unsignedKeys = keys.filter(({ text }) => !verified.some((key) => key.text === text));
  if (unsignedKeys.length > 0) {
    const data = { missing: unsignedKeys.map((key) => key.text) };
    throw new AttestryError("VERIFY_CHECKPOINT", "A signature of the log is missing on the checkpoint.", { data });
  }
  if (root === undefined) return unknownFinding("The checkpoint is signed, but the entry does not lead to it.");
  const algorithms = verified.map((key) => key.publicKey.algorithm).join(" and ");
  return { detail: `The log signed the checkpoint of the same tree (${algorithms}).`, trust: trustMathematics };
}

/**
 * The generation of the log's keys that signed the receipt and its checkpoint. If none did, the closest match, so that
 * the checks can report how the receipt differs from it.
 */
function findTrustedLog(
  receipt: Receipt,
  note: Note | AttestryError | undefined,
  trust: Trust,
): TrustedLog | undefined {
  const generations = trust.logs.filter((log) => log.origin === receipt.claims.iss);
  // If the same keys are listed twice, the listing that marks them as replaced or stolen takes precedence.
  const matchingLogs = generations
    .filter((log) => hasReceiptKey(log, receipt))
    .sort((a, b) => Number(isInUse(a)) - Number(isInUse(b)));
  const hasSignedNote = ({ verifierKeys }: TrustedLog): boolean =>
    findNamedSigners(note, verifierKeys).length === verifierKeys.length;
  return matchingLogs.find(hasSignedNote) ?? matchingLogs[0] ?? generations.find(isInUse) ?? generations[0];
}

/** Whether the key that is attached to the receipt is one of this log. */
export function hasReceiptKey(log: TrustedLog, { evidence }: Receipt): boolean {
  const thumbprint = evidence.receiptKey && keyThumbprint(evidence.receiptKey);
  return thumbprint !== undefined && log.receiptKeys.some((key) => equalBytes(key, thumbprint));
}

function checkLog(receipt: Receipt, log: TrustedLog | undefined, times: readonly TimeBound[]): CheckFinding {
  const data = { origin: receipt.claims.iss, verifierKeys: receipt.evidence.verifierKeys };
  if (log === undefined) {
    throw new AttestryError("VERIFY_UNTRUSTED", `Nothing vouches for the log ${receipt.claims.iss ?? "(no name)"}.`, {
      data,
    });
  }
  if (!hasReceiptKey(log, receipt)) {
    const message = `The receipt's key is not one that ${log.basis} names for the log ${log.origin}.`;
    throw new AttestryError("VERIFY_UNTRUSTED", message, { data });
  }
  const facts = log.isNamedByProof ? { facts: { by: "proof" } } : {};
  return { detail: `The log is ${log.origin}.${checkRetiredKeys(receipt, log, times)}`, trust: log.basis, ...facts };
}

/** @param times gets the times that the cosignatures prove */
export async function checkWitnesses(
  note: Note | AttestryError | undefined,
  trust: Trust,
  times: TimeBound[],
  cache: VerifyCache,
): Promise<CheckFinding> {
  const { witnesses, quorum } = trust;
  if (witnesses.length === 0 && quorum === 0)
    return { detail: "No witness is required.", trust: "the log alone: no witness is named", facts: { quorum } };
  const signingWitnesses = findNamedSigners(note, witnesses);
  if (note === undefined || note instanceof AttestryError || signingWitnesses.length === 0)
    return toQuorumFinding([], trust);
  const { verified, cosignatures } = await cache
    .checkNote(note, signingWitnesses)
    .catch(rethrowSignatureErrorAs("VERIFY_COSIGNATURE"));
  times.push(...quorumTimeBoundsOf(cosignatures, trust));
  return toQuorumFinding(verified, trust);
}

/**
 * The time at which the quorum of cosignatures was complete. Fewer witnesses than the quorum are not trusted, so they
 * cannot establish an earlier time. Another organization that cosigned after that gives a later time of its own.
 */
function quorumTimeBoundsOf(cosignatures: readonly Cosignature[], trust: Trust): TimeBound[] {
  const sortedCosignatures = cosignatures.toSorted((a, b) => a.timestamp - b.timestamp);
  const keys = sortedCosignatures.map(({ key }) => key);
  const lastNeededIndex = keys.findIndex((_, index) => satisfies(keys.slice(0, index + 1), groupOf(trust)));
  if (lastNeededIndex === -1) return [];
  const bounds = sortedCosignatures.map(({ timestamp: time }, index): TimeBound => {
    const names = [...new Set(keys.slice(0, index + 1).map(({ name }) => name))];
    const basis = `the witness${names.length > 1 ? "es" : ""} ${names.join(", ")}`;
    return { time, basis, source: "witnesses", names, ...independenceOf(trust, names) };
  });
  return bounds.slice(lastNeededIndex);
}

/**
 * Returns an error handler that rethrows a note's signature failure under `code`, which says whose signature failed.
 */
export function rethrowSignatureErrorAs(code: ErrorCode): (error: unknown) => never {
  return (error) => {
    if (!isAttestryError(error) || error.code !== "VERIFY_SIGNATURE") throw error;
    throw new AttestryError(code, error.message, { data: error.data });
  };
}

/** The keys that the note's signature lines name. The signatures are not verified here. */
export function findNamedSigners(note: Note | AttestryError | undefined, keys: readonly VerifierKey[]): VerifierKey[] {
  if (note === undefined || note instanceof AttestryError) return [];
  return keys.filter(({ name, keyId }) =>
    note.signatures.some((line) => line.name === name && equalBytes(line.keyId, keyId)),
  );
}

function toQuorumFinding(keys: readonly VerifierKey[], trust: Trust): CheckFinding {
  const { quorum, witnessGroup } = trust;
  const names = [...new Set(keys.map(({ name }) => name))];
  const detail = `Cosigned by ${names.join(", ") || "nobody"}; ${witnessGroup ? describeGroup(witnessGroup) : quorum} required.`;
  if (!satisfies(keys, groupOf(trust))) {
    if (witnessGroup !== undefined) return unknownFinding(`A cosignature is still missing. ${detail}`);
    return unknownFinding(
      `${names.length} of the ${quorum} witnesses that the trust file asks for have cosigned so far.`,
    );
  }
  return {
    detail,
    trust: "the trust file's witnesses",
    facts: { quorum },
  };
}

export function unknownFinding(detail: string): CheckFinding {
  return { status: "unknown", detail, trust: "nothing yet" };
}

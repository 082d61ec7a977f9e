/** Adds a receipt's inherited evidence to what `checkTree` has found (docs/format/verification.md#inherited-evidence). */
import { equalBytes } from "../bytes.ts";
import { AttestryError } from "../errors.ts";
import { isInUse } from "../log-keys/pins.ts";
import type { Note } from "../note/note.ts";
import { listInheritedReceipts, type Receipt, receiptRoot } from "../statement/receipt.ts";
import type { Trust } from "../trust/trust-file.ts";
import { checkReceiptAnchors } from "./check-anchors.ts";
import { checkRetiredKeys } from "./check-retired-keys.ts";
import { checkWitnesses, findNamedSigners, hasReceiptKey, logTimeOf, type TreeFinding } from "./check-tree.ts";
import { type CheckFinding, runCheck, trustMathematics } from "./run-check.ts";
import { isFatalFailure } from "./verdict.ts";
import type { VerifyCache } from "./verify-cache.ts";
import type { Check, TimeBound } from "./verify-report.ts";

const hasPassed = ({ status }: Check): boolean => status === "pass";

/**
 * The finding stays about the successor if that is trusted. For a verifier who knows only a predecessor, it is about that
 * predecessor, as an old proof's would be.
 */
export async function addInheritedEvidence(
  tree: TreeFinding,
  leafHash: Uint8Array,
  trust: Trust,
  cache: VerifyCache,
): Promise<TreeFinding> {
  if (!tree.checks.some((check) => check.name === "receipt" && hasPassed(check))) return tree;
  if (tree.checks.some(isFatalFailure)) return tree;
  const root = receiptRoot(tree.receipt, leafHash);
  const predecessors = await Promise.all(
    listInheritedReceipts(tree.receipt).map((receipt) => checkPredecessor(receipt, { tree, root, trust, cache })),
  );
  const failure = predecessors.flatMap(({ checks }) => checks).find(isFatalFailure);
  if (failure !== undefined)
    return { ...tree, checks: replaceChecks(tree, [failure]), isIncluded: false, isWitnessed: false };
  const all = [tree, ...predecessors];
  return {
    ...chooseFinding(tree, predecessors, trust),
    anchorChecks: all.flatMap(({ anchorChecks }) => anchorChecks),
    confirmedTimes: all.flatMap(({ confirmedTimes }) => confirmedTimes),
  };
}

function chooseFinding(tree: TreeFinding, predecessors: readonly TreeFinding[], trust: Trust): TreeFinding {
  if (!isNamed(tree.origin, trust))
    return (
      predecessors.find(({ isWitnessed }) => isWitnessed) ?? predecessors.find(({ isIncluded }) => isIncluded) ?? tree
    );
  if (!tree.isIncluded || tree.isWitnessed) return tree;
  const witnessCheck = predecessors
    .flatMap(({ origin, checks }) => (isNamed(origin, trust) ? checks : []))
    .find((check) => check.name === "witnesses" && hasPassed(check));
  return witnessCheck === undefined
    ? tree
    : { ...tree, checks: replaceChecks(tree, [witnessCheck]), isWitnessed: true };
}

interface Successor {
  readonly tree: TreeFinding;
  readonly root: Uint8Array;
  readonly trust: Trust;
  readonly cache: VerifyCache;
}

async function checkPredecessor(receipt: Receipt, successor: Successor): Promise<TreeFinding> {
  const { tree, root, trust, cache } = successor;
  const origin = receipt.claims.iss ?? "";
  const note = cache.parseNote(receipt.evidence.checkpoint as Uint8Array); // it was parsed with the receipt
  const checkpointCheck = await runCheck("checkpoint", trustMathematics, () => {
    const { size, rootHash } = cache.checkpointOf(note);
    if (size !== receipt.size || !equalBytes(rootHash, root))
      throw new AttestryError("VERIFY_CHECKPOINT", "An inherited checkpoint is of another tree than its receipt.");
    return { detail: `The checkpoint of ${origin} is of the same tree.`, trust: trustMathematics };
  });
  const logTime = tree.logTime ?? findLogTime(tree.receipt, origin, trust);
  const times: TimeBound[] = [];
  const witnessCheck = await runCheck("witnesses", "the trust file", () => checkWitnesses(note, trust, times, cache));
  const anchors = await checkReceiptAnchors(receipt, root, trust, logTime?.time);
  times.push(...anchors.timeBounds);
  const logCheck = await runCheck("log", "nothing", () => checkSigningLog(receipt, note, times, successor));
  const isIncluded = hasPassed(checkpointCheck) && hasPassed(logCheck);
  // A witness or a ledger vouches for one history under each name, so another name could hide a second history. A time
  // stamp says only when the tree existed.
  const counts = ({ source }: TimeBound): boolean =>
    isNamed(origin, trust) || (tree.isIncluded && source === "authority");
  return {
    receipt,
    origin,
    checks: replaceChecks(tree, [checkpointCheck, logCheck, witnessCheck]),
    isIncluded,
    isWitnessed: isIncluded && hasPassed(witnessCheck),
    anchorChecks: anchors.checks,
    confirmedTimes: times.filter(counts),
    logTime,
  };
}

/** @throws VERIFY_UNTRUSTED, VERIFY_SIGNATURE */
async function checkSigningLog(
  receipt: Receipt,
  note: Note,
  times: readonly TimeBound[],
  { trust, cache }: Successor,
): Promise<CheckFinding> {
  const [log] = trust.logs
    .filter(({ origin }) => origin === receipt.claims.iss)
    .filter(({ verifierKeys }) => findNamedSigners(note, verifierKeys).length === verifierKeys.length)
    .sort((a, b) => Number(isInUse(a)) - Number(isInUse(b)));
  if (log === undefined || log.isNamedByProof) throw new AttestryError("VERIFY_UNTRUSTED");
  await cache.checkNote(note, log.verifierKeys);
  return { detail: `The log is ${log.origin}.${checkRetiredKeys(receipt, log, times)}`, trust: log.basis };
}

/** A successor keeps its predecessor's times. They count for the predecessor if its key in use has signed them. */
function findLogTime(receipt: Receipt, origin: string, { logs }: Trust): TimeBound | undefined {
  const signers = logs.filter((log) => log.origin === origin && hasReceiptKey(log, receipt));
  return signers.length > 0 && signers.every(isInUse) ? logTimeOf(receipt, origin) : undefined;
}

function isNamed(origin: string, { logs, predecessors = [] }: Trust): boolean {
  return predecessors.includes(origin) || logs.some((log) => log.origin === origin);
}

function replaceChecks({ checks }: TreeFinding, replacements: readonly Check[]): Check[] {
  return checks.map((check) => replacements.find(({ name }) => name === check.name) ?? check);
}

/**
 * Which ledgers and time stamp authorities vouch for the tree, and since when? Each anchor proof and each RFC 3161
 * token beside a receipt is checked against the receipt's own checkpoint. A damaged one makes the proof invalid; a
 * valid one that is not trusted is reported and proves nothing.
 */
import {
  checkAnchor,
  describeAttesters,
  describeLedger,
  describeNeededTrust,
  describePosition,
  isSameLedger,
  laterAnchorKind,
  ledgerFacts,
  positionFacts,
} from "../anchor/anchor.ts";
import type { AnchorFinding, TrustedLedger } from "../anchor/trusted-ledger.ts";
import { encodeHex, encodeUtf8 } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { isAttestryError } from "../errors.ts";
import { encodeCheckpoint } from "../note/checkpoint.ts";
import type { Receipt } from "../statement/receipt.ts";
import type { Trust } from "../trust/trust-file.ts";
import { independenceOf } from "./confirmations.ts";
import { type CheckFinding, formatIsoTime, runCheck } from "./run-check.ts";
import type { Check, TimeBound } from "./verify-report.ts";

export interface AnchorsFinding {
  readonly checks: readonly Check[];
  readonly timeBounds: readonly TimeBound[];
}

/**
 * Checks every anchor and token beside a receipt whose inclusion proof leads to `root`.
 * @param logTime the tree's time by the log's own clock, if that clock counts
 */
export async function checkReceiptAnchors(
  receipt: Receipt,
  root: Uint8Array,
  trust: Trust,
  logTime?: number,
): Promise<AnchorsFinding> {
  const timeBounds: TimeBound[] = [];
  const { anchors = [], timeStamps = [] } = receipt.evidence;
  const checks = await Promise.all([
    ...anchors.map((bytes) =>
      runCheck("anchors", "nothing", () => checkReceiptAnchor(bytes, receipt, root, trust, timeBounds, logTime)),
    ),
    ...timeStamps.map((token) =>
      runCheck("time_stamps", "nothing", () => checkTimeStampToken(token, receipt, root, trust, timeBounds)),
    ),
  ]);
  return { checks, timeBounds };
}

async function checkReceiptAnchor(
  bytes: Uint8Array,
  receipt: Receipt,
  root: Uint8Array,
  trust: Trust,
  times: TimeBound[],
  logTime: number | undefined,
): Promise<CheckFinding> {
  const checkpoint = { origin: receipt.claims.iss ?? "", size: receipt.size, rootHash: root };
  const finding = await checkAnchor(bytes, checkpoint, trust.ledgers).catch((error) =>
    toUnknownAnchorFinding(error, bytes),
  );
  if ("status" in finding) return finding;
  const { ledger, finality, time } = finding;
  const isTrustedLedger = trust.ledgers.includes(ledger);
  // Corda's notary attests the end of a time window, which may still be in the future.
  const timeText = `${ledger.kind === "corda" ? ", no later than" : " of"} ${formatIsoTime(time)}`;
  const location = `Anchored on ${describeLedger(ledger)}, ${describePosition(finding)}${timeText}`;
  const facts = {
    ...(isTrustedLedger ? { ledger: ledger.name } : {}),
    ...ledgerFacts(ledger),
    ...positionFacts(finding),
    time,
  };
  if (finality === "unproven") {
    const blockHash = ledger.kind === "evm" ? `0x${encodeHex(finding.blockHash)}` : undefined;
    const nodeHint = blockHash === undefined ? "" : ` Or ask a node of your choice whether that block is ${blockHash}.`;
    return {
      status: "unknown",
      detail: `${location}. ${describeMissingTrust(ledger, trust)}${nodeHint}`,
      trust: "nothing",
      facts: { ...facts, ...(blockHash !== undefined && { blockHash }) },
    };
  }
  const basis = describeAttesters(finding);
  const source = { source: "ledger", names: [ledger.name] } as const;
  const bound = { time, basis: `${basis} (${ledger.basis})`, ...source, ...independenceOfAnchor(finding, trust) };
  // The agency may once have been a ledger's only member. Whoever has the agency's keys can then make a chain with any
  // time. So a time from such a chain is worth no more than the log's own clock.
  if (bound.independent || !("mayHaveChanged" in ledger)) times.push(bound);
  else if (logTime !== undefined) times.push({ ...bound, time: Math.max(time, logTime) });
  return { detail: `${location}.`, trust: `${basis}, named by ${ledger.basis}`, facts };
}

function describeMissingTrust(ledger: TrustedLedger, { ledgers }: Trust): string {
  if (ledgers.some((listed) => "mayHaveChanged" in listed && isSameLedger(listed, ledger)))
    return "The anchor is consistent, but too few of those whom the trust file names have signed it. If the ledger's members have changed, get the agency's newest trust file.";
  const isListed = ledgers.includes(ledger);
  const neededTrust = describeNeededTrust(ledger, isListed);
  return `The anchor is consistent; to trust it, a trust file must name ${neededTrust}.${isListed ? "" : describeLedgers(ledgers)}`;
}

export function independenceOfAnchor(
  { ledger, finality, signerIds = [] }: AnchorFinding,
  trust: Trust,
): ReturnType<typeof independenceOf> {
  if (ledger.kind !== "evm" || finality !== "pinned") return independenceOf(trust, signerIds);
  // A node can say that its chain has the block, but it cannot say who runs that chain. So a ledger that is known only
  // from a node is not taken to be independent by default.
  const runBy = trust.runBy ?? (ledger.isFromNode ? [] : undefined);
  return independenceOf({ runBy }, [`chain ${ledger.chainId}`]);
}

/**
 * Returns `unknown` for an anchor that may be valid, but that this version or runtime cannot check.
 * @throws any other error
 */
function toUnknownAnchorFinding(error: unknown, bytes: Uint8Array): CheckFinding & { readonly status: "unknown" } {
  const kind = laterAnchorKind(bytes);
  if (kind !== undefined)
    return { status: "unknown", detail: `This version cannot check anchors of the kind "${kind}".`, trust: "nothing" };
  if (!isAttestryError(error) || error.data["reason"] !== "unsupported_algorithm") throw error;
  return { status: "unknown", detail: `The anchor cannot be checked here: ${error.message}`, trust: "nothing" };
}

/**
 * Lists the trusted ledgers for a message. A block does not name its chain, so the reader needs the list to notice an
 * anchor that is labelled with a wrong chain.
 */
function describeLedgers(ledgers: readonly TrustedLedger[]): string {
  const descriptions = new Set(ledgers.map(describeLedger));
  return descriptions.size === 0 ? "" : ` Trusted ledgers: ${[...descriptions].join("; ")}.`;
}

async function checkTimeStampToken(
  token: Uint8Array,
  receipt: Receipt,
  root: Uint8Array,
  trust: Trust,
  times: TimeBound[],
): Promise<CheckFinding> {
  const { checkTimeStamp } = await import("../timestamp/index.ts");
  const checkpoint = { origin: receipt.claims.iss ?? "", size: receipt.size, rootHash: root, extensions: [] };
  const imprint = { algorithm: "SHA-256", digest: sha256(encodeUtf8(encodeCheckpoint(checkpoint))) } as const;
  const roots = trust.timeStampRoots;
  const result = await checkTimeStamp({ token, imprint, roots }).catch((error: unknown) =>
    toUnknownStampFinding(error, roots),
  );
  if ("status" in result) return result;
  const { time, accuracy = 0, authority, root: rootName } = result;
  // The true time may be later than the stated time by up to the token's accuracy, so the upper bound adds it.
  times.push({
    time: time + Math.ceil(accuracy),
    basis: `the time stamp authority ${authority}`,
    source: "authority",
    names: [authority],
    ...independenceOf(trust, [rootName]),
  });
  const detail = `Time stamp of ${new Date(time * 1000).toISOString()} by ${authority}.`;
  return { detail, trust: "the trust file's time stamp roots", facts: { authority, time } };
}

/** Error reasons which mean that the token may be valid, but its certificate does not lead to a trusted root. */
const untrustedReasons: readonly unknown[] = ["untrusted_root", "stray_certificate"];
/** Error reasons which mean that the token may be valid, but this version or runtime cannot check it. */
const uncheckableReasons: readonly unknown[] = ["unsupported_algorithm", "name_constraints", "too_many_certificates"];

/**
 * Returns `unknownBase` for a token that may be valid but is untrusted or cannot be checked here. Even when no authority is
 * trusted, the token must be for this checkpoint.
 * @throws the error, if the token is invalid
 */
function toUnknownStampFinding(
  error: unknown,
  roots: Trust["timeStampRoots"],
): CheckFinding & { readonly status: "unknown" } {
  if (!isAttestryError(error) || error.code !== "VERIFY_TIME_STAMP") throw error;
  const { reason, misfit } = error.data;
  const unknownBase = { status: "unknown", trust: "nothing" } as const;
  if (uncheckableReasons.includes(reason) && misfit === undefined)
    return { ...unknownBase, detail: `The time stamp cannot be checked here: ${error.message}` };
  if (untrustedReasons.includes(reason) || (roots.length === 0 && reason !== "imprint"))
    return { ...unknownBase, detail: "The time stamp is not trusted; a trust file must name its root." };
  throw error;
}

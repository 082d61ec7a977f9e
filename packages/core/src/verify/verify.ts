/**
 * `verify()`: the only place that turns checks into a verdict. It reads top to bottom as the policy; unknown never
 * becomes a pass, and an unreachable server never looks like a forgery.
 */

import { type AttestryError, isAttestryError } from "../errors.ts";
import { followKeys, readProofKeys, withAllThefts } from "../log-keys/follow.ts";
import { leafHash } from "../merkle/hash.ts";
import type { SegmentsReport } from "../recording/differences.ts";
import { type ProofFile, parseProofFile } from "../statement/proof-file.ts";
import type { Relation } from "../statement/statement.ts";
import type { Trust } from "../trust.ts";
import { checkContent, checkOriginalSegments } from "./content.ts";
import { examineIssuer, examineSignature } from "./issuer.ts";
import { examineLater, type LaterStatus } from "./later.ts";
import { clocksDiffer, examineNotBefore } from "./not-before.ts";
import type { ProofState, RenewalContext } from "./renewal.ts";
import type { Check, CheckName, LaterStatement, RecordStatusReport, Report, TimeBound, Verdict } from "./report.ts";
import { type Source, sourceCheck } from "./source.ts";
import type { RecordQuestion } from "./status.ts";
import { isoTime, mathematics, step } from "./step.ts";
import { summarise, summariseUnreadable } from "./summary.ts";
import { examineTree, missing, type TreeFinding } from "./tree.ts";
import { gradeOf } from "./vouched.ts";

export interface VerifyOptions {
  /** The proof file's bytes. */
  readonly proof: Uint8Array;
  /** SHA-256 of the file: 32 bytes. Left out when there is no file to compare; the verdict is then at best `incomplete`. */
  readonly digest?: Uint8Array | undefined;
  /**
   * For a part of a recording, whose own hash was never signed: the result of `compareRecording`. For a redacted file:
   * the result of `compareRedacted`.
   */
  readonly segments?: SegmentsReport | undefined;
  /** Hashes the file with another algorithm. Needed if the trust file requires a renewal that covers the content. */
  readonly rehash?: RenewalContext["rehash"];
  readonly trust: Trust;
  /** Proof files of later statements about the entry, in addition to those in the proof. */
  readonly later?: readonly Uint8Array[] | undefined;
  /**
   * Later statements from another log that also has the entry. One that cannot be proven makes the verdict
   * `incomplete`.
   */
  readonly laterElsewhere?: readonly Uint8Array[] | undefined;
  /** Who was asked for later statements: "the notary at https://… , at tree size 12". Left out when nobody was. */
  readonly askedForLater?: string | undefined;
  /** A status proof of the entry, in addition to one in the proof. */
  readonly status?: Uint8Array | undefined;
  /** Whole seconds since 1970, for the age of status proofs. Default: this machine's clock. */
  readonly now?: number | undefined;
  /** For a redacted file: later statements and the status proof of the recording that it was made from. */
  readonly source?: Pick<VerifyOptions, Since> | undefined;
}

/** The options that describe what happened after the registration. */
export type Since = "later" | "laterElsewhere" | "askedForLater" | "status";

export interface RecordStatusOptions extends RecordQuestion, Pick<VerifyOptions, "trust" | "now"> {
  /** The status proof's bytes. */
  readonly proof: Uint8Array;
}

/** Checks whose failure makes the proof invalid, regardless of the trust file. */
const hard: readonly CheckName[] = [
  "format",
  "issuer_key",
  "signature",
  "inclusion",
  "receipt",
  "checkpoint",
  "witnesses",
  "time",
  "not_before",
  "anchors",
  "time_stamps",
  "register",
  "source",
  "status",
];
/**
 * Failures of those checks that only mean that no trusted party vouches for the proof, for example because a key has
 * changed since. They give `untrusted`, not `invalid`.
 */
const unvouched: readonly string[] = [
  "VERIFY_UNTRUSTED",
  "VERIFY_ANCHOR_LEDGER",
  "VERIFY_ANCHOR_HEADER",
  "VERIFY_ANCHOR_SEALS",
  "VERIFY_ANCHOR_MEMBERS",
];
/** Checks that may be `unknown` without making the verdict incomplete; the report still lists them. */
const optional: readonly CheckName[] = ["not_before", "anchors", "time_stamps", "later"];

/**
 * Verifies a proof file, and the file's content where its digest is given, with no network. Bad input is a verdict, never an
 * exception.
 *
 * @example
 * const report = await verify({ proof, digest, trust: parseTrustFile(text) });
 * if (report.verdict === "verified") console.log(report.statement?.issuer);
 */
export async function verify(options: VerifyOptions): Promise<Report> {
  let states: ProofState[];
  try {
    states = await statesOf(parseProofFile(options.proof), options);
  } catch (error) {
    // An error thrown by `rehash`, such as an unreadable file, says nothing about the proof and is rethrown.
    if (isAttestryError(error) && !/^(USAGE|CONFLICT|UNAVAILABLE|NOT_FOUND)/.test(error.code)) return unreadable(error);
    throw error;
  }
  const [present, ...renewed] = (await Promise.all(states.map((state) => verifyState(state, options)))) as [
    Report,
    ...Report[],
  ];
  if (present.verdict === "invalid") return present;
  const isDecided = ({ verdict }: Report): boolean => verdict !== "incomplete" && verdict !== "untrusted";
  return [...renewed, present].find(isDecided) ?? renewed[0] ?? present;
}

/**
 * Verifies that a register has no such record, or no step of it after `lastEntry`, with no network. Bad input is a
 * verdict, never an exception.
 */
export async function verifyRecordStatus(options: RecordStatusOptions): Promise<RecordStatusReport> {
  const { asOf, examineRecord } = await import("./status.ts");
  const check = await examineRecord(options.proof, options, withAllThefts(options.trust), options.now ?? clock());
  const verdict = check.name === "later" ? "superseded" : verdictOf([check], [], false, undefined);
  const currentAsOf = asOf(check);
  return { verdict, summary: check.detail, checks: [check], ...(currentAsOf !== undefined && { currentAsOf }) };
}

function clock(): number {
  return Math.floor(Date.now() / 1000);
}

/**
 * The proof as it is now, then the earlier states that its renewals cover. Each comes with the trust that results from
 * following the changes of log keys that it contains.
 */
async function statesOf(proof: ProofFile, options: VerifyOptions): Promise<ProofState[]> {
  const isPlain = proof.evidence.renewals === undefined && !options.trust.renewals?.length;
  const states = isPlain
    ? [{ proof, trust: options.trust, checks: [] }]
    : await (await import("./renewal.ts")).examineRenewals(proof, options);
  return Promise.all(
    states.map(async (state) => ({
      ...state,
      trust: (await readProofKeys(state.proof)).reduce(followKeys, state.trust),
    })),
  );
}

async function verifyState({ proof, trust, checks: renewals }: ProofState, given: VerifyOptions): Promise<Report> {
  const options = { ...given, trust, renewals };
  const content = await step("content", mathematics, () => checkContent(proof, options));
  if (proof.source === undefined) return conclude(proof, content, options);
  // The original recording's segments are looked up in the redacted file, so this is done only if that file is the one
  // that was signed.
  const isSame = content.status === "pass";
  const original = isSame ? await step("content", mathematics, () => checkOriginalSegments(options.segments)) : content;
  const source = await conclude(proof.source.proof, original, { ...options.source, trust, now: options.now });
  return conclude(proof, content, options, { report: source, isSame });
}

/**
 * Runs the remaining checks and builds the report.
 * @param source for a redacted file, the result for the recording that it was made from
 */
async function conclude(
  proof: ProofFile,
  content: Check,
  options: Pick<VerifyOptions, "trust" | "now" | Since> & {
    readonly renewals?: readonly Check[];
  },
  source?: Source,
): Promise<Report> {
  const { trust } = options;
  const core = await examineProof(proof, trust);
  const candidates = {
    carried: proof.later,
    given: options.later ?? [],
    elsewhere: options.laterElsewhere ?? [],
    asked: options.askedForLater,
  };
  const earlier = { statement: proof.statement, origin: core.tree?.origin, trust };
  const verifyOther = (candidate: ProofFile): Promise<LaterStatus> => verifyOtherProof(candidate, trust);
  const { checks: since, later: own, isOpen } = await examineLater(earlier, candidates, verifyOther);
  const later = [...own, ...(source?.report.later ?? [])];
  // Checks that few proofs need are imported on demand, here and below.
  const register =
    proof.statement.extract === undefined
      ? []
      : await (await import("./register.ts")).examineRegister(proof, core.tree?.origin, verifyOther, trust.registers);
  const proofs = { carried: proof.evidence.status, given: options.status };
  const status =
    later.length > 0 || (proofs.carried ?? proofs.given ?? trust.maxStatusAge) === undefined
      ? []
      : [
          await (await import("./status.ts")).examineStatus(
            { ...earlier, trust: withAllThefts(trust) },
            proofs,
            options.now ?? clock(),
          ),
        ];
  const checks = [
    content,
    ...core.checks,
    ...(options.renewals ?? []),
    ...register,
    ...(source ? sourceCheck(source, problemOf(source.report)) : []),
    ...status,
    ...since,
  ];
  const verdict = verdictOf(checks, later, isOpen, proof.statement.relation);
  return {
    ...describe(proof, core),
    verdict,
    summary: summarise(verdict, problemOf({ verdict, checks }) ?? checks.at(-1), { checks, later, proof, source }),
    vouchedBy: gradeOf(core.checks, core.notAfter),
    checks,
    later,
    ...(["verified", "incomplete"].includes(verdict) &&
      !isOpen &&
      proof.statement.relation?.kind !== "revokes" &&
      currencyOf(status, source)),
    ...(source && { source: source.report }),
  };
}

/** A redacted file is no more current than the recording that it was made from. */
function currencyOf([status]: readonly Check[], source: Source | undefined): Pick<Report, "currentAsOf"> {
  const times = [status?.facts?.["asOf"], ...(source ? [source.report.currentAsOf] : [])];
  return times.every((time) => typeof time === "number") ? { currentAsOf: Math.min(...times) } : {};
}

/** The first check that prevents a better verdict. */
function problemOf({ verdict, checks }: Pick<Report, "verdict" | "checks">): Check | undefined {
  return checks.find(verdict === "invalid" ? isBroken : verdict === "untrusted" ? isUnvouched : isOpen);
}

interface Examined {
  readonly checks: readonly Check[];
  readonly tree: TreeFinding | undefined;
  /** By the log's own clock. */
  readonly registered: TimeBound | undefined;
  readonly notAfter: TimeBound | undefined;
  readonly notBefore: TimeBound | undefined;
}

/**
 * Runs the checks of signature, log, issuer, time, hardware evidence and anchors. None needs the file or later
 * statements.
 */
async function examineProof(proof: ProofFile, given: Trust): Promise<Examined> {
  // A later statement, or the source of a redacted file, may use newer log keys than the proof that contains it.
  const trust = (await readProofKeys(proof).catch(() => [])).reduce(followKeys, withAllThefts(given));
  const target = leafHash(proof.statement.entry);
  // Signature checks are the slow part, so the issuer's and the log's run concurrently.
  const [{ issuerKey, signature, key }, ...trees] = await Promise.all([
    examineSignature(proof),
    ...proof.receipts.map((receipt) => examineTree(receipt, target, trust)),
  ]);
  const tree = worstBroken(trees) ?? trees.find(({ sound }) => sound) ?? trees.find((one) => one.included) ?? trees[0];
  const said = earliest(trees, tree);
  const { checks: since, notBefore, notAfter } = await examineNotBefore(proof, trust, said);
  const treeChecks = tree?.checks ?? [
    await step("inclusion", "nothing", () => missing("The proof holds no receipt: it is not in a log yet.")),
  ];
  const issuer = await examineIssuer(proof, trust, tree, notAfter, key);
  const { issuedAt } = proof.statement;
  const clockOff =
    issuedAt === undefined || isWithin(issuedAt, notBefore, notAfter)
      ? ""
      : ` The time that the signer claims, ${isoTime(issuedAt)}, is wrong: it is outside the proven bounds.`;
  const time = await step("time", "nothing", () => {
    if (said === undefined) return missing("No trusted time covers the entry.");
    if (notAfter === undefined)
      return missing("Two logs' clocks contradict each other. A witness, a ledger or a time stamp can settle it.");
    const facts = { time: notAfter.time, source: notAfter.source };
    return { detail: `It existed by ${isoTime(notAfter.time)}.${clockOff}`, trust: notAfter.basis, facts };
  });
  const anchors = trees.flatMap(({ anchorChecks }) => anchorChecks);
  // Each check is listed after those that it depends on, because the summary shows the first problem.
  const hardware =
    proof.statement.recording === undefined
      ? []
      : await (await import("./evidence.ts")).examineEvidence(proof, trust, notAfter, key);
  const checks = [issuerKey, signature, ...treeChecks, issuer, time, ...since, ...hardware, ...anchors];
  return { checks, tree, registered: ownTime(trees, tree), notAfter, notBefore };
}

/**
 * Verifies the proof of a later statement or a register step. Checks that are optional for the main statement are
 * optional here too.
 */
async function verifyOtherProof(later: ProofFile, trust: Trust): Promise<LaterStatus> {
  const { checks, tree } = await examineProof(later, trust);
  const lacking = checks.filter(
    (check) => isOpen(check) || (check.status === "fail" && !optional.includes(check.name)),
  );
  const failed = lacking.filter(({ status }) => status === "fail");
  const common = { origin: tree?.origin, index: tree?.receipt.index ?? -1, broken: checks.find(isBroken) };
  const detail = (failed[0] ?? lacking[0])?.detail ?? "";
  if (lacking.length === 0) return { status: "proven", detail, ...common };
  // A statement signed with log keys that were stolen may be genuine, so it is reported as open, not as forged.
  if (failed[0]?.evidence?.["stolenSince"] !== undefined && !common.broken)
    return { status: "open", detail, ...common };
  if (tree?.included !== true || failed.some(isRefuting)) return { status: "refuted", detail, ...common };
  return { status: failed.length === 0 ? "open" : "unvouched", detail, ...common };
}

/** Every failed check refutes the statement, except one: that no trusted party confirms who owns the issuer's key. */
function isRefuting({ name, code }: Check): boolean {
  return name !== "issuer" || code === "VERIFY_ISSUER";
}

/** One invalid receipt makes the file invalid, even beside a valid one: somebody tampered with it. */
function worstBroken(trees: readonly TreeFinding[]): TreeFinding | undefined {
  return trees.find(({ checks }) => checks.some(isBroken));
}

/**
 * The earliest independent time from any receipt. If there is none, the earliest time on the clock of the log that the
 * verdict is about.
 */
function earliest(trees: readonly TreeFinding[], tree: TreeFinding | undefined): TimeBound | undefined {
  const [first] = trees.flatMap(({ times }) => times).sort(byTime);
  return first ?? ownTime(trees, tree);
}

function ownTime(trees: readonly TreeFinding[], tree: TreeFinding | undefined): TimeBound | undefined {
  return trees.flatMap(({ origin, ownClock }) => (origin === tree?.origin ? (ownClock ?? []) : [])).sort(byTime)[0];
}

function byTime(a: TimeBound, b: TimeBound): number {
  return a.time - b.time;
}

/** Whether the claimed time lies between the proven bounds, allowing for differences between clocks. */
function isWithin(claimed: number, notBefore: TimeBound | undefined, notAfter: TimeBound | undefined): boolean {
  const { time: earliest } = notBefore ?? { time: Number.NEGATIVE_INFINITY };
  const { time: latest } = notAfter ?? { time: Number.POSITIVE_INFINITY };
  return claimed >= earliest - clocksDiffer && claimed <= latest + clocksDiffer;
}

function verdictOf(
  checks: readonly Check[],
  later: readonly LaterStatement[],
  isLaterOpen: boolean,
  relation: Relation | undefined,
): Verdict {
  if (checks.some(isBroken)) return "invalid";
  if (checks.some(isUnvouched)) return "untrusted";
  if (checks.some(({ name, status }) => name === "content" && status === "fail")) return "altered";
  if (later.some(({ kind }) => kind === "revokes")) return "revoked";
  if (later.length > 0) return "superseded";
  if (isLaterOpen || checks.some(isOpen)) return "incomplete";
  // A revocation has the same content hash as the statement that it revokes, so its proof must not give `verified`.
  return relation?.kind === "revokes" ? "revoked" : "verified";
}

/** Whether the check makes the proof invalid, regardless of the trust file. */
function isBroken({ name, status, code }: Check): boolean {
  return status === "fail" && hard.includes(name) && !unvouched.includes(code ?? "");
}

/** Whether the check failed only because no trusted party vouches for the log, the issuer or a ledger's block. */
function isUnvouched(check: Check): boolean {
  const { name, status } = check;
  return status === "fail" && !isBroken(check) && name !== "content" && name !== "later";
}

/** Whether the verdict needs this check, and its result is unknown. */
export function isOpen({ name, status, facts }: Check): boolean {
  // Hardware evidence, renewals and status proofs are needed only where the trust file asks for them.
  const isUnasked = ["evidence", "renewal", "status"].includes(name) && facts?.["wanted"] === 0;
  return status === "unknown" && !optional.includes(name) && !isUnasked;
}

function describe(
  proof: ProofFile,
  { tree, registered, notAfter, notBefore }: Examined,
): Pick<Report, "statement" | "entry" | "registeredAt" | "notAfter" | "notBefore"> {
  const { issuer, subject, issuedAt, digest, contentType, relation, after, key, algorithm, entry } = proof.statement;
  return {
    statement: {
      issuer,
      subject,
      issuedAt,
      digest,
      keyThumbprint: key.thumbprint,
      algorithm,
      ...(contentType === undefined ? {} : { contentType }),
      ...(relation === undefined ? {} : { relation }),
      ...(after === undefined ? {} : { after }),
    },
    ...(tree && {
      entry: { origin: tree.origin, index: tree.receipt.index, treeSize: tree.receipt.size, leafHash: leafHash(entry) },
    }),
    ...(registered && { registeredAt: registered.time }),
    ...(notAfter && { notAfter }),
    ...(notBefore && { notBefore }),
  };
}

function unreadable(error: AttestryError): Report {
  const check: Check = {
    name: "format",
    status: "fail",
    detail: error.message,
    trust: mathematics,
    code: error.code,
    evidence: error.data,
  };
  return { verdict: "invalid", summary: summariseUnreadable(error), checks: [check], later: [] };
}

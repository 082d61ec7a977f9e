/**
 * Has a later statement superseded or revoked this one? A later statement counts only if its own proof verifies and its
 * issuer is entitled to supersede or revoke this one.
 */
import { encodeHex, equalBytes } from "../bytes.ts";
import { thumbprintUri } from "../cose/cose-key.ts";
import { isAttestryError } from "../errors.ts";
import { ifValid } from "../fallback.ts";
import { logsShareKeys } from "../log-keys/successor.ts";
import { leafHash } from "../merkle/hash.ts";
import { entryHashes } from "../statement/entry-hashes.ts";
import { type ProofFile, parseProofFile } from "../statement/proof-file.ts";
import { readStatementEnvelope } from "../statement/signed-header.ts";
import { outdatedContentType, standingMarksOf, toEndReason } from "../statement/standing-marks.ts";
import type { Statement } from "../statement/statement.ts";
import type { Trust } from "../trust/trust-file.ts";
import type { UnknownFeature } from "../unknown-feature.ts";
import { toUnsupportedCheck, trustMathematics } from "./run-check.ts";
import type { Check, LaterStatement, Report } from "./verify-report.ts";

/** Describes the source that was asked for later statements; undefined if none was asked. */
export type LaterStatementSource = string | undefined;

/**
 * The result of verifying a later statement's proof without its content (see `verify.ts`).
 * - `proven`: every required check passed
 * - `open`: it is in a trusted log, or signed with stolen keys of one; `detail` says what is missing
 * - `unvouched`: its issuer's key is not trusted
 * - `refuted`: it is invalid, or not in a trusted log
 */
export interface EntryVerification {
  readonly status: "proven" | "open" | "unvouched" | "refuted";
  readonly detail: string;
  /** The check that fails regardless of the trust file, if any. */
  readonly fatalCheck: Check | undefined;
  /** The needed check that only a newer verifier can make, if any. */
  readonly unsupportedCheck?: Check | undefined;
  readonly origin: string | undefined;
  readonly index: number;
}

/**
 * The statement being verified, which later statements may refer to, and the trust settings that say who may revoke it.
 */
export interface TargetStatementContext {
  readonly statement: Statement;
  /** The name of the log that the verdict is about; undefined if there is none. */
  readonly origin: string | undefined;
  readonly trust: Trust;
}

export interface LaterFinding {
  readonly checks: readonly Check[];
  readonly laterStatements: readonly LaterStatement[];
  /** Whether there is a later statement that is not proven yet, but would count if it were. */
  readonly hasUnproven: boolean;
}

interface LaterCandidate {
  readonly statement: LaterStatement;
  /** Leaf hash of its entry, in hexadecimal. */
  readonly leafHashHex: string;
  readonly verification: EntryVerification;
}

/**
 * The result for one later proof: a candidate or the reason why it is ignored, and the failed check if it is invalid.
 */
interface CandidateResult {
  readonly result: LaterCandidate | string;
  /** Set if it may bear on the statement in a way that this version cannot tell. */
  readonly unknownFeature?: UnknownFeature | undefined;
  readonly failure?: { readonly code?: string; readonly detail: string } | undefined;
}

/**
 * Where a later statement's proof came from.
 * - `carried`: from inside the proof file; if it is invalid, the whole file is invalid
 * - `given`: from the log's notary or from the user
 * - `elsewhere`: from another log that also has the entry
 */
type ProofOrigin = "carried" | "given" | "elsewhere";

export async function checkLaterStatements(
  target: TargetStatementContext,
  { queriedSource, ...proofs }: Record<ProofOrigin, readonly Uint8Array[]> & { queriedSource: LaterStatementSource },
  verifyLater: (proof: ProofFile) => Promise<EntryVerification>,
): Promise<LaterFinding> {
  const checkFrom = (from: ProofOrigin): Promise<CandidateResult[]> =>
    Promise.all(proofs[from].map((bytes) => checkCandidate(bytes, { ...target, from }, verifyLater)));
  const carriedResults = await checkFrom("carried");
  const givenResults = await checkFrom("given");
  const allResults = [...carriedResults, ...givenResults, ...(await checkFrom("elsewhere"))];
  const results = allResults.map(({ result }) => result);
  const [unknownFeature] = allResults.flatMap((result) => result.unknownFeature ?? []);
  const ignoredReasons = results.filter((result) => typeof result === "string");
  const candidates = results.filter((result) => typeof result !== "string");
  const provenCandidates = candidates.filter(({ verification }) => verification.status === "proven");
  // The same statement may have come both in the proof file and from the notary.
  const statementsByEntry = new Map(provenCandidates.map(({ leafHashHex, statement }) => [leafHashHex, statement]));
  const laterStatements = withoutRepeatedRevocations([...statementsByEntry.values()]);
  const unproven = candidates.find(({ verification }) => verification.status !== "proven");
  // If the notary's answer contains an invalid statement, it does not show that there is no later statement.
  const isAnswered = unknownFeature === undefined && givenResults.every(({ failure }) => failure === undefined);
  const answeringSource = isAnswered ? queriedSource : undefined;
  const carriedFailure = carriedResults.find(({ failure }) => failure !== undefined)?.failure;
  const check = {
    ...buildLaterCheck(laterStatements, unproven, ignoredReasons, answeringSource),
    ...(proofs.elsewhere.length > 0 && { trust: "the proof file, and another log that has the entry" }),
  };
  return {
    checks: [
      check,
      ...(unknownFeature === undefined ? [] : [toUnsupportedCheck("format", unknownFeature)]),
      ...(carriedFailure === undefined ? [] : [toFormatFailure(carriedFailure)]),
    ],
    laterStatements,
    hasUnproven: (unproven ?? unknownFeature) !== undefined,
  };
}

/**
 * One revocation of a sealed PDF can take two statements, of which the first has the hash of the unsealed original
 * (`findOriginalRevocation`). The last one stands for both.
 */
function withoutRepeatedRevocations(statements: readonly LaterStatement[]): LaterStatement[] {
  const isRepeated = ({ kind, issuer, reason, index }: LaterStatement): boolean =>
    statements.some(
      (other) => other.index > index && other.kind === kind && other.issuer === issuer && other.reason === reason,
    );
  return statements.filter((statement) => statement.kind !== "revokes" || !isRepeated(statement));
}

/**
 * Updates the report on a proof that contains no later statements, after `source` has answered that it has none
 * either. No other check depends on that answer, so none is repeated.
 */
export function withNoLaterStatements(report: Report, source: LaterStatementSource): Report {
  if (source === undefined) return report;
  const updatedCheck = buildLaterCheck([], undefined, [], source);
  return { ...report, checks: report.checks.map((check) => (check.name === "later" ? updatedCheck : check)) };
}

function toFormatFailure({ code, detail }: NonNullable<CandidateResult["failure"]>): Check {
  const message = `A later statement in the proof file is not valid: ${detail} Get the proof again.`;
  return {
    name: "format",
    status: "fail",
    detail: message,
    trust: trustMathematics,
    ...(code === undefined ? {} : { code }),
  };
}

/** Returns the statement if it counts or may count once proven; otherwise the reason why it is ignored. */
async function checkCandidate(
  bytes: Uint8Array,
  target: TargetStatementContext & { readonly from: ProofOrigin },
  verifyLater: (proof: ProofFile) => Promise<EntryVerification>,
): Promise<CandidateResult> {
  let candidate: ProofFile;
  try {
    candidate = parseProofFile(bytes);
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    const result = "one cannot be read";
    // A source that was asked says that this statement is about the entry. Ignoring it could hide a revocation.
    const isStatement = ifValid(() => readStatementEnvelope(bytes)) !== undefined;
    if (isStatement && target.from !== "carried")
      return { result, unknownFeature: { format: "later statement", reason: error.message } };
    const { checkUnreadableEntry } = await import("./check-unreadable-entry.ts");
    const checks = await checkUnreadableEntry({ proof: bytes, trust: target.trust }, error.message);
    if (checks !== undefined) return { result, unknownFeature: { format: "later statement", reason: error.message } };
    return { result, failure: { code: error.code, detail: "it cannot be read." } };
  }
  const verification = await verifyLater(candidate);
  const { statement } = candidate;
  const result = classifyCandidate(statement, verification, target);
  const { unsupportedCheck, fatalCheck, status } = verification;
  // If the later statement's relation cannot be read, the statement may still be about this entry, with a kind of
  // relation that only a newer version knows.
  const mayCount =
    statement.unknownFeature !== undefined && statement.relation === undefined
      ? isEntitled(statement, target)
      : typeof result !== "string";
  if (unsupportedCheck === undefined || status === "refuted" || !mayCount) return { result, failure: fatalCheck };
  const reason = String(unsupportedCheck.evidence?.["reason"]);
  return { result: "one is too new for this version", unknownFeature: { format: "later statement", reason } };
}

function isEntitled({ issuer }: Statement, { statement, trust }: TargetStatementContext): boolean {
  return issuer === statement.issuer || trust.revokers.includes(issuer);
}

function classifyCandidate(
  candidate: Statement,
  verification: EntryVerification,
  target: TargetStatementContext & { readonly from: ProofOrigin },
): LaterCandidate | string {
  const { relation, issuer, issuedAt, entry } = candidate;
  if (
    relation === undefined ||
    issuedAt === undefined ||
    !entryHashes(target.statement).some((hash) => equalBytes(hash, relation.target))
  )
    return "one is about another entry";
  if (!isEntitled(candidate, target))
    return `one is by ${issuer}, who is neither the issuer nor named for this in the trust file`;
  const { kind, reason } = relation;
  const statement = { kind, issuer, reason, issuedAt, index: verification.index, ...endingFieldOf(candidate) };
  const result = { statement, leafHashHex: encodeHex(leafHash(entry)), verification };
  if (target.from === "elsewhere" && verification.fatalCheck === undefined) {
    if (verification.status !== "refuted" && isSameIssuer(candidate, verification, target)) return result;
    const detail = `Nothing confirms that the log ${verification.origin} succeeds ${target.origin}. Ask the agency for its newest trust file.`;
    return { ...result, verification: { ...verification, status: "open", detail } };
  }
  // A proof file must prove the later statements that it contains, so a refuted one in it is not ignored: it keeps the
  // verdict from being `verified`.
  if (verification.status === "refuted") return target.from === "carried" ? result : `one by ${issuer} is not proven`;
  // Without a receipt that can be read, its log is unknown, and may be the entry's own.
  if (verification.origin !== undefined && !isSameIssuer(candidate, verification, target))
    return `one is in the log ${verification.origin}, which cannot identify ${issuer} for ${target.origin}`;
  return result;
}

/**
 * Says why a register ended its paper. If the statement has no mark of force, its relation gives the reason: a register
 * supersedes a paper whose record has changed, and revokes a paper whose record has expired.
 */
function endingFieldOf(statement: Statement): Pick<LaterStatement, "ending"> {
  if (statement.contentType !== outdatedContentType) return {};
  const { force, order } = standingMarksOf(statement);
  const unmarkedReason = statement.relation?.kind === "revokes" ? "expired" : "replaced";
  const reason = force === undefined ? unmarkedReason : toEndReason(force);
  return { ending: { reason, ...(order !== undefined && { instrument: order }) } };
}

/**
 * Whether the later statement's issuer name means the same party as in the earlier statement's log. If only enrollment
 * identifies an issuer, another log may have enrolled somebody else under that name.
 */
function isSameIssuer(
  { issuer, key }: Statement,
  { origin, status }: EntryVerification,
  target: TargetStatementContext,
): boolean {
  if (origin === target.origin || logsShareKeys(target.trust, origin, target.origin)) return true;
  const isNamedByKey = thumbprintUri(key.thumbprint) === issuer;
  return status !== "unvouched" && (isNamedByKey || !target.trust.acceptEnrolled);
}

function buildLaterCheck(
  [first]: readonly LaterStatement[],
  unproven: LaterCandidate | undefined,
  ignoredReasons: readonly string[],
  source: LaterStatementSource,
): Check {
  const name = "later";
  const remark = ignoredReasons.length === 0 ? "" : ` Not counted: ${ignoredReasons.join("; ")}.`;
  const trust = source ?? "the proof file alone";
  const describeStatement = ({ kind, issuer, reason }: LaterStatement): string =>
    `${issuer} ${kind === "revokes" ? "revoked" : "superseded"} it: ${reason}.`;
  if (first !== undefined) return { name, status: "fail", detail: `${describeStatement(first)}${remark}`, trust };
  if (unproven !== undefined) {
    const detail = `${describeStatement(unproven.statement)} That is not proven yet: ${unproven.verification.detail}${remark}`;
    return { name, status: "unknown", detail, trust };
  }
  if (source !== undefined)
    return { name, status: "pass", detail: `No later statement replaces or revokes it.${remark}`, trust };
  const detail = `No one was asked whether it was replaced or revoked since.${remark}`;
  return { name, status: "unknown", detail, trust };
}

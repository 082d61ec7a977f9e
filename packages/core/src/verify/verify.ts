/** `verify()`: `buildReport` and `checkProof` run the checks in order, and `verdictOf` says what their results mean. */

import { type AttestryError, isAttestryError } from "../errors.ts";
import { fallbackIf } from "../fallback.ts";
import { followKeys, propagateKeyThefts, readProofKeys } from "../log-keys/follow-keys.ts";
import { leafHash } from "../merkle/hash.ts";
import { groupOf, listCountedKeys } from "../note/witness-quorum.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import type { Trust } from "../trust/trust-file.ts";
import { isUnsupported } from "../unknown-feature.ts";
import { checkAuthority, resolveOperators, withNotaryKeysAsRevokers } from "./check-authority.ts";
import { checkContent, checkOriginalSegments } from "./check-content.ts";
import { checkIssuerSignature, runIssuerCheck } from "./check-issuer.ts";
import { checkLaterStatements, type EntryVerification } from "./check-later-statements.ts";
import { checkNotBefore } from "./check-not-before.ts";
import type { RegisterFinding } from "./check-register.ts";
import type { SourceResult } from "./check-source.ts";
import { checkTime, earliestLogTime, earliestTime } from "./check-time.ts";
import { checkTree, unknownFinding } from "./check-tree.ts";
import { findLateConfirmation, listConfirmations } from "./confirmations.ts";
import type { ProofVersion } from "./find-trusted-versions.ts";
import { followProofKeys } from "./follow-proof-keys.ts";
import { issuedByOf } from "./issued-by.ts";
import { buildReportDetails, type ProofFindings, paperRecordOf } from "./report-details.ts";
import { needsNewerVerifier, runCheck, toUnsupportedCheck, trustMathematics } from "./run-check.ts";
import { findBlockingCheck, isFatalFailure, isUnresolved, optionalChecks, verdictOf, withStrike } from "./verdict.ts";
import { summarizeUnreadable, summarizeVerdict } from "./verdict-summary.ts";
import { noCache, type VerifyCache } from "./verify-cache.ts";
import type { PostRegistrationOption, RecordStatusOptions, VerifyOptions } from "./verify-options.ts";
import type { Check, LateConfirmation, RecordStatusReport, Report } from "./verify-report.ts";
import { determineVouchedBy } from "./vouched-by.ts";

/**
 * Verifies a proof file, and the file's content if its digest is given. Works offline. Bad input gives a verdict, never
 * an exception.
 *
 * @example
 * const report = await verify({ proof, digest, trust: parseTrustFile(text) });
 * if (report.verdict === "verified") console.log(report.statement?.issuer);
 */
export async function verify(options: VerifyOptions): Promise<Report> {
  let versions: ProofVersion[];
  try {
    versions = await findProofVersions((options.cache ?? noCache).parseProofFile(options.proof), options);
  } catch (error) {
    // An error thrown by `rehash`, such as an unreadable file, says nothing about the proof and is rethrown.
    if (!isAttestryError(error) || /^(USAGE|CONFLICT|UNAVAILABLE|NOT_FOUND)/.test(error.code)) throw error;
    const checks = await (await import("./check-unreadable-entry.ts")).checkUnreadableEntry(options, error.message);
    return checks === undefined ? toUnreadableReport(error) : toTooNewReport(checks);
  }
  const [currentReport, ...renewedReports] = (await Promise.all(
    versions.map((version) => verifyVersion(version, options)),
  )) as [Report, ...Report[]];
  if (currentReport.verdict === "invalid") return currentReport;
  const isDecided = ({ verdict }: Report): boolean => verdict !== "incomplete" && verdict !== "untrusted";
  return [...renewedReports, currentReport].find(isDecided) ?? renewedReports[0] ?? currentReport;
}

/**
 * Verifies offline that a register has no such record, or no step of it after `lastEntry`. Bad input gives a verdict,
 * never an exception.
 */
export async function verifyRecordStatus(options: RecordStatusOptions): Promise<RecordStatusReport> {
  const { currentAsOfTime, checkRecordStatus } = await import("./check-status.ts");
  const check = await checkRecordStatus(
    options.proof,
    options,
    propagateKeyThefts(options.trust),
    options.now ?? nowSeconds(),
  );
  const verdict = check.name === "later" ? "superseded" : verdictOf([check], [], false, undefined);
  const currentAsOf = currentAsOfTime(check);
  return { verdict, summary: check.detail, checks: [check], ...(currentAsOf !== undefined && { currentAsOf }) };
}

/**
 * Returns the versions of the proof to verify: the current one, then the earlier ones that its renewals cover. Each
 * comes with the trust settings that result from following the log's key changes in that version.
 */
async function findProofVersions(proof: ProofFile, options: VerifyOptions): Promise<ProofVersion[]> {
  const hasNoRenewals = proof.evidence.renewals === undefined && !options.trust.renewals?.length;
  const versions = hasNoRenewals
    ? [{ proof, trust: options.trust, renewalChecks: [] }]
    : await (await import("./find-trusted-versions.ts")).findTrustedVersions(proof, options);
  return Promise.all(
    versions.map(async (version) => ({
      ...version,
      trust: await readProofKeys(version.proof).then(
        (histories) => histories.reduce(followKeys, version.trust),
        fallbackIf(isUnsupported, version.trust), // `checkProof` follows such changes, and reports them
      ),
    })),
  );
}

async function verifyVersion({ proof, trust, renewalChecks }: ProofVersion, input: VerifyOptions): Promise<Report> {
  const options = { ...input, trust, renewalChecks };
  const contentCheck = await runCheck("content", trustMathematics, () => checkContent(proof, options));
  if (proof.source === undefined) return buildReport(proof, contentCheck, options);
  // The original recording's segments are looked up in the redacted file, so this is done only if that file is the one
  // that was signed.
  const isSignedFile = contentCheck.status === "pass";
  const originalCheck = isSignedFile
    ? await runCheck("content", trustMathematics, () => checkOriginalSegments(options.segments, proof.statement))
    : contentCheck;
  const source = await buildReport(proof.source.proof, originalCheck, { ...options.source, trust, now: options.now });
  return buildReport(proof, contentCheck, options, { report: source, isSignedFile });
}

/**
 * Runs the remaining checks and builds the report.
 * @param source for a redacted file, the result for the recording that it was made from
 */
async function buildReport(
  proof: ProofFile,
  contentCheck: Check,
  options: Pick<VerifyOptions, "trust" | "now" | "cache" | "isOfEntry" | PostRegistrationOption> & {
    readonly renewalChecks?: readonly Check[];
  },
  source?: SourceResult,
): Promise<Report> {
  const { trust } = options;
  const findings = await checkProof(proof, trust, options.cache);
  const { tree, operators: knownOperators } = findings;
  const candidates = {
    carried: proof.later,
    given: options.later ?? [],
    elsewhere: options.laterElsewhere ?? [],
    queriedSource: options.askedForLater,
  };
  const target = {
    statement: proof.statement,
    origin: tree?.origin,
    trust: withNotaryKeysAsRevokers(trust, proof.statement, knownOperators.keyLists),
  };
  const verifyOther = (candidate: ProofFile): Promise<EntryVerification> => verifyOtherProof(candidate, trust);
  const {
    checks: laterChecks,
    laterStatements: ownLater,
    hasUnproven: hasUnprovenLater,
  } = await checkLaterStatements(target, candidates, verifyOther);
  const laterStatements = [...ownLater, ...(source?.report.later ?? [])];
  const place = { origin: tree?.origin, index: tree?.receipt.index ?? -1 };
  // Checks that few proofs need are imported on demand, here and below.
  const {
    checks: registerChecks,
    record: shownRecord,
    confirmation,
  }: RegisterFinding = proof.statement.extract === undefined ||
  (options.isOfEntry && proof.evidence.history === undefined)
    ? { checks: [] }
    : await (await import("./check-register.ts")).checkRegister(proof, place, verifyOther, trust);
  const statusProofs = { embeddedProof: proof.evidence.status, fetchedProof: options.status };
  const statusFinding =
    laterStatements.length > 0 ||
    (statusProofs.embeddedProof ?? statusProofs.fetchedProof ?? trust.maxStatusAge) === undefined
      ? undefined
      : await (await import("./check-status.ts")).checkStatus(
          { ...target, trust: propagateKeyThefts(target.trust) },
          statusProofs,
          options.now ?? nowSeconds(),
        );
  const statusChecks = statusFinding === undefined ? [] : [statusFinding.check];
  const statedKeyLists = (statusFinding?.notaryKeyLists ?? []).map((keys) => ({ keys, by: "log" }) as const);
  const operators = { ...knownOperators, keyLists: [...knownOperators.keyLists, ...statedKeyLists] };
  const hasHistory = registerChecks[0]?.status === "pass";
  const checks = [
    contentCheck,
    ...findings.checks,
    ...(options.renewalChecks ?? []),
    ...registerChecks,
    ...(await checkAuthority(proof.statement, { tree, trust, operators, hasHistory })),
    ...(source ? (await import("./check-source.ts")).toSourceCheck(source, findBlockingCheck(source.report)) : []),
    ...statusChecks,
    ...laterChecks,
  ];
  const checkedVerdict = verdictOf(checks, laterStatements, hasUnprovenLater, proof.statement.relation);
  const vouchedBy = determineVouchedBy(findings.checks, findings.notAfter, proof.statement.request !== undefined);
  const origin = tree?.isIncluded && checkedVerdict !== "invalid" ? tree.origin : undefined;
  const issuedBy = issuedByOf(proof.statement, { checks, signer: vouchedBy.signer, origin }, operators);
  const record = issuedBy && paperRecordOf(proof.statement, shownRecord);
  const verdict = withStrike(checkedVerdict, issuedBy?.voidedBy !== undefined || record?.force === "void");
  return {
    ...buildReportDetails(proof, findings),
    ...(confirmation && { confirmedBy: [...findings.confirmations, confirmation] }),
    verdict,
    summary: summarizeVerdict(verdict, findBlockingCheck({ verdict, checks }) ?? checks.at(-1), {
      checks,
      laterStatements,
      proof,
      source,
      issuedBy,
    }),
    vouchedBy,
    ...(issuedBy && { issuedBy }),
    ...(record && { record }),
    checks,
    later: laterStatements,
    ...(["verified", "incomplete"].includes(verdict) &&
      !hasUnprovenLater &&
      proof.statement.relation?.kind !== "revokes" &&
      currentAsOfField(statusChecks, source)),
    ...(source && { source: source.report }),
  };
}

/** The report's `currentAsOf`. For a redacted file, it is the earlier of the file's own time and its recording's. */
function currentAsOfField([status]: readonly Check[], source: SourceResult | undefined): Pick<Report, "currentAsOf"> {
  const times = [status?.facts?.["asOf"], ...(source ? [source.report.currentAsOf] : [])];
  return times.every((time) => typeof time === "number") ? { currentAsOf: Math.min(...times) } : {};
}

/**
 * Runs the checks of signature, log, issuer, time, hardware evidence and anchors. None needs the file or later
 * statements.
 */
async function checkProof(proof: ProofFile, initialTrust: Trust, cache: VerifyCache = noCache): Promise<ProofFindings> {
  // A later statement, or the source of a redacted file, may use newer log keys than the proof that contains it.
  const { trust, checks: keyChangeChecks } = await followProofKeys(proof, propagateKeyThefts(initialTrust));
  const entryHash = leafHash(proof.statement.entry);
  // Signature checks are the slow part, so the issuer's and the log's run concurrently.
  const [{ issuerKeyCheck, signatureCheck, key }, ...trees] = await Promise.all([
    checkIssuerSignature(proof, cache),
    ...proof.receipts.map(async (receipt) => {
      const found = await checkTree(receipt, entryHash, trust, cache);
      if (receipt.evidence.inherited === undefined) return found;
      return (await import("./check-inherited.ts")).addInheritedEvidence(found, entryHash, trust, cache);
    }),
  ]);
  // One invalid receipt makes the file invalid, even beside a valid one: somebody tampered with it.
  const brokenTree = trees.find(({ checks }) => checks.some(isFatalFailure));
  const tree =
    brokenTree ??
    trees.find(({ isWitnessed }) => isWitnessed) ??
    trees.find((candidate) => candidate.isIncluded) ??
    trees[0];
  const earliest = earliestTime(trees, tree);
  const { checks: notBeforeChecks, notBefore, notAfter } = await checkNotBefore(proof, trust, earliest, cache);
  const treeChecks = tree?.checks ?? [
    await runCheck("inclusion", "nothing", () => unknownFinding("The proof has no receipt: it is not in a log yet.")),
  ];
  const issuerCheck = await runIssuerCheck(proof, trust, tree, notAfter, key);
  const timeCheck = await checkTime(proof.statement.issuedAt, { earliest, notBefore, notAfter });
  const anchors = trees.flatMap(({ anchorChecks }) => anchorChecks);
  // Each check is listed after those that it depends on, because the summary shows the first problem.
  const attestationChecks =
    proof.statement.recording === undefined
      ? []
      : await (await import("./check-attestation.ts")).checkAttestation(proof, trust, notAfter, key);
  const { operators, formatChecks } = await resolveOperators(proof, tree, trust);
  const formatFailures = [
    ...keyChangeChecks,
    ...formatChecks,
    ...checkUnknownFeature(proof, signatureCheck.status === "pass" || tree?.isIncluded === true),
  ].filter(({ status }) => status !== "pass");
  const checks = [
    ...formatFailures,
    issuerKeyCheck,
    signatureCheck,
    ...treeChecks,
    issuerCheck,
    timeCheck,
    ...notBeforeChecks,
    ...attestationChecks,
    ...anchors,
  ];
  const confirmations = listConfirmations(trees.flatMap(({ confirmedTimes }) => confirmedTimes));
  const registrationTime = earliestLogTime(trees, tree);
  const late = findLateConfirmation([proof.statement.issuedAt, registrationTime?.time], notAfter);
  const lateConfirmation = late && trust.quorum > 1 ? await addTimelyWitnesses(late, proof, initialTrust, cache) : late;
  return { checks, tree, operators, registrationTime, notAfter, notBefore, confirmations, lateConfirmation };
}

/** A witness that joined later completes the quorum late for all earlier entries. The others tell which are backdated. */
async function addTimelyWitnesses(
  late: LateConfirmation,
  proof: ProofFile,
  trust: Trust,
  cache: VerifyCache,
): Promise<LateConfirmation> {
  const witnesses = listCountedKeys(groupOf(trust), trust.witnesses);
  const alone = await checkProof(proof, { ...trust, witnesses, quorum: 1, witnessGroup: undefined }, cache);
  const timelyWitnesses = alone.lateConfirmation ? undefined : alone.notAfter?.organizations;
  return timelyWitnesses ? { ...late, timelyWitnesses } : late;
}

/** @param isProven whether the issuer's signature or a trusted log shows that the statement is as it was signed */
function checkUnknownFeature({ unknownFeature }: ProofFile, isProven: boolean): Check[] {
  if (unknownFeature === undefined) return [];
  if (isProven) return [toUnsupportedCheck("format", unknownFeature)];
  const detail = `Nothing proves the statement, and this version cannot read the ${unknownFeature.format}. Get the proof again.`;
  return [{ name: "format", status: "fail", detail, trust: trustMathematics, code: "MALFORMED_STATEMENT" }];
}

/**
 * Verifies the proof of a later statement or a register step. Checks that are optional for the main statement are
 * optional here too.
 */
async function verifyOtherProof(otherProof: ProofFile, trust: Trust): Promise<EntryVerification> {
  const { checks, tree } = await checkProof(otherProof, trust);
  const unmetChecks = checks.filter(
    (check) => isUnresolved(check) || (check.status === "fail" && !optionalChecks.includes(check.name)),
  );
  const failedChecks = unmetChecks.filter(({ status }) => status === "fail");
  const common = {
    origin: tree?.origin,
    index: tree?.receipt.index ?? -1,
    fatalCheck: checks.find(isFatalFailure),
    unsupportedCheck: unmetChecks.find(needsNewerVerifier),
  };
  const detail = (failedChecks[0] ?? unmetChecks[0])?.detail ?? "";
  if (unmetChecks.length === 0) return { status: "proven", detail, ...common };
  // A statement signed with log keys that were stolen may be genuine, so it is reported as open, not as forged.
  if (failedChecks[0]?.evidence?.["stolenSince"] !== undefined && !common.fatalCheck)
    return { status: "open", detail, ...common };
  // A receipt that is too new leaves the inclusion open.
  if (failedChecks.length === 0 && common.unsupportedCheck !== undefined) return { status: "open", detail, ...common };
  if (tree?.isIncluded !== true || failedChecks.some(isRefuting)) return { status: "refuted", detail, ...common };
  return { status: failedChecks.length === 0 ? "open" : "unvouched", detail, ...common };
}

/**
 * Whether a failed check refutes the statement. All do, unless the failure is only that no trusted party confirms who
 * owns the issuer's key.
 */
function isRefuting({ name, code }: Check): boolean {
  return name !== "issuer" || code === "VERIFY_ISSUER";
}

function toTooNewReport(checks: readonly Check[]): Report {
  const verdict = verdictOf(checks, [], false, undefined);
  const problem =
    verdict === "altered" ? checks.find(({ name }) => name === "content") : findBlockingCheck({ verdict, checks });
  return { verdict, summary: problem?.detail ?? "", checks, later: [] };
}

function toUnreadableReport(error: AttestryError): Report {
  const check: Check = {
    name: "format",
    status: "fail",
    detail: error.message,
    trust: trustMathematics,
    code: error.code,
    evidence: error.data,
  };
  return { verdict: "invalid", summary: summarizeUnreadable(error), checks: [check], later: [] };
}

function nowSeconds(): number {
  return Math.floor(Date.now() / 1000);
}

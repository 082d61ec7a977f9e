/** Turns the result of `judgeContent` into a report: a summary sentence, and warnings. */

import type { SegmentsReport } from "../../recording/segment-differences.ts";
import { defaultSubject } from "../../statement/statement.ts";
import { formatZonedTime } from "../../text/time-zone.ts";
import { describeIssuer } from "../../verify/issued-by.ts";
import type { Check, Report, Verdict } from "../../verify/verify-report.ts";
import type { ConnectResult, NotaryWarning } from "../check-notary.ts";
import type { JudgedContent, JudgeResult } from "../judge/judge-types.ts";
import type { Answer } from "../judge/reliance.ts";
import type { Standing } from "../judge/standing-types.ts";
import type { Pin } from "../known-logs.ts";
import { maxLookedUp } from "../look-up.ts";
import { ancillaryNote, describeClaims, describeSteps } from "./describe-claims.ts";
import { describeLedgerAnswer, describeLesserClaim, describeUnchecked } from "./describe-notes.ts";
import { describeAttachments, describeCopies } from "./describe-related.ts";
import { describeCoverage, describeRecipe, describeRedacted, describeSegments } from "./describe-segments.ts";
import { describeStanding } from "./describe-standing.ts";
import { withUnreadReason } from "./describe-unread.ts";
import type { FileReport } from "./file-report.ts";
import { describeMirrorAge } from "./mirror-age.ts";

export interface ReportContext {
  /** The notary that was asked. */
  readonly connection: ConnectResult | undefined;
  /** Where the given proof came from. */
  readonly proofSource?: string | undefined;
  /** Where a proof was expected, if not beside the file. */
  readonly expectedProofPath?: string | undefined;
  /** The warning when a log's keys are not the pinned ones, with a hint on what to do. */
  describeChangedKeys?(pin: Pin): string;
}

export function describeResult(result: JudgedContent, context: ReportContext): FileReport {
  const { connection } = context;
  const findings = withUnreadReason(withUnsignedSearch(describeFindings(result, context), result), result);
  const report = withNotes(withCopiesAndAttachments(findings, result, context), result);
  const mirrorAsOf = connection !== undefined && "status" in connection ? connection.mirror?.asOf : undefined;
  if (mirrorAsOf === undefined) return report;
  return {
    ...report,
    mirrorAsOf,
    summary: `${report.summary.replace(/[^.!?]$/, "$&.")} ${describeMirrorAge(mirrorAsOf)}`,
  };
}

function withNotes(report: FileReport, result: JudgeResult): FileReport {
  const { lesserClaims, unchecked } = result;
  const sentences = [...describeLedgerAnswer(result), ...describeUnchecked(result)];
  return {
    ...report,
    ...(sentences.length > 0 && { summary: [report.summary.replace(/[^.!?]$/, "$&."), ...sentences].join(" ") }),
    ...(unchecked && { unchecked }),
    ...(lesserClaims && { lesserClaims, warnings: [...report.warnings, ...lesserClaims.map(describeLesserClaim)] }),
  };
}

/** If the file itself has an entry, attachments without one are not mentioned. */
function withCopiesAndAttachments(
  report: FileReport,
  { copyOf, attachments: allAttachments = [] }: JudgeResult,
  { connection }: ReportContext,
): FileReport {
  const summary = copyOf ? `${report.summary} ${describeCopies(copyOf, connection?.url)}` : report.summary;
  const baseReport = { ...report, summary, ...(copyOf && { copyOf }) };
  if ("refusal" in allAttachments)
    return {
      ...baseReport,
      warnings: [...baseReport.warnings, `Its attachments were not looked into. ${allAttachments.why}`],
    };
  const relevantAttachments = allAttachments.filter(
    ({ answer: result }) => report.statement === undefined || (result.report ?? result.copyOf),
  );
  const attachments = relevantAttachments.map(({ name, answer: result }) => ({
    name,
    ...describeResult(result, {
      connection,
      proofSource: result.proofFrom === "file" ? `${name}.proof` : undefined,
    }),
  }));
  const unopenedWarnings = allAttachments.flatMap(({ name, unopened }) =>
    unopened ? `Its attachment ${JSON.stringify(name)} was not looked into. ${unopened.why}` : [],
  );
  const warnings = [...baseReport.warnings, ...describeAttachments({ attachments }), ...unopenedWarnings];
  return { ...baseReport, ...(attachments.length > 0 && { attachments }), warnings };
}

function withUnsignedSearch(report: FileReport, { isSearchUnsigned }: JudgeResult): FileReport {
  if (!isSearchUnsigned) return report;
  const caveat =
    "The log did not sign the search that found this entry, so an earlier one of the same content, perhaps revoked, may be left out. The file's own proof settles that.";
  const summary = report.verdict === "verified" ? `${report.summary} ${caveat}` : report.summary;
  return { ...report, summary, unsignedSearch: true };
}

function describeFindings(
  result: JudgedContent,
  { connection, proofSource, expectedProofPath, ...formatters }: ReportContext,
): FileReport {
  const serverLabel = `the ${connection !== undefined && "status" in connection && connection.mirror ? "mirror" : "notary"} at ${connection?.url}`;
  const warnings = [
    ...result.warnings.map((warning) => describeWarning(warning, formatters)),
    ...otherEntryWarnings(result),
    ...sealWarnings(result),
  ];
  const { verdict, report, ended, ownEntry, revisionLength, segments, seals, credential, row, behindSteps } = result;
  const answer = { standing: result.standing, isReliable: result.isReliable, isGenuine: result.isGenuine };
  if (report === undefined) {
    const treeSize = connection !== undefined && "status" in connection ? connection.status.treeSize : 0;
    return {
      ...reportWithoutProof(result, serverLabel, treeSize, expectedProofPath),
      ...(behindSteps && { behindSteps }),
      ...answer,
      warnings,
    };
  }
  const checks = report.checks
    .map((check) =>
      check.name === "later" || check.name === "status" ? appendFailureReason(check, result.why) : check,
    )
    .map((check) =>
      check.name === "later" && result.gap ? { ...check, detail: `${check.detail} ${describeGap(result.gap)}` } : check,
    );
  const claimsText = describeClaims(
    appendSegmentsText(describeVerdict(result, report, serverLabel), verdict, segments, report),
    result,
  );
  const summary = withStandingText(claimsText, result);
  const proof = result.isProofInside ? "the file itself" : (proofSource ?? serverLabel);
  const findings = {
    revisionLength,
    segments,
    seals,
    ...(result.hasNewAnchor && { hasNewAnchor: result.hasNewAnchor }),
    ...(row && { row }),
    ...(credential && toCredentialReport(credential)),
  };
  const baseReport = {
    ...report,
    ...answer,
    summary,
    checks,
    proof,
    ended,
    ownEntry,
    ...findings,
    ...(behindSteps && { behindSteps, registeredBy: result.registeredBy }),
    warnings,
  };
  if (verdict !== "verified" || !isUnanswered(result, report)) return baseReport;
  const caveat = `It may have been revoked or replaced since. ${result.why ?? ""}`.trimEnd();
  return { ...baseReport, summary: `${summary} ${caveat}`, unanswered: true };
}

/** What speaks against a verified paper comes first. The sentence of a withdrawn one is its standing already. */
function withStandingText(summary: string, { verdict, standing, recordStanding, behindSteps }: JudgedContent): string {
  let text = verdict === "verified" ? describeStanding(standing) : undefined;
  if (text === undefined) return summary;
  if (recordStanding?.isAncillary && behindSteps === undefined) text = `${ancillaryNote} ${text}`;
  return standing.state === "ended" || standing.state === "disputed" ? `${text} ${summary}` : `${summary} ${text}`;
}

function toCredentialReport(credential: NonNullable<JudgeResult["credential"]>): Pick<FileReport, "credential"> {
  const { register, record, version, claims, hidden, binding } = credential;
  return { credential: { register, record, version, shown: claims, hidden, binding } };
}

function isUnanswered({ contact }: JudgeResult, { checks }: Report): boolean {
  return contact !== "not_asked" && checks.some(({ name, status }) => name === "later" && status === "unknown");
}

/** Adds to the summary which parts of a recording the file holds, or which parts differ. */
function appendSegmentsText(
  summary: string,
  verdict: Verdict,
  segments: SegmentsReport | undefined,
  { statement, source }: Report,
): string {
  if (verdict === "verified" && statement?.recipe !== undefined)
    return `${summary} ${describeRecipe(statement.recipe, segments)}`;
  if (segments === undefined) return summary;
  if (source !== undefined) {
    const name = source.statement?.subject ?? "it";
    const signer = statement?.issuer ?? "its signer";
    const showsRedaction = verdict === "verified" || (verdict === "incomplete" && segments.channels !== undefined);
    return showsRedaction
      ? `${summary} ${describeRedacted(segments, name, signer, statement?.redaction?.reason)}`
      : summary;
  }
  if (verdict === "verified")
    return `${summary} ${describeCoverage(segments, statement?.subject ?? "it", statement?.contentType)}`.trimEnd();
  const differences = verdict === "altered" ? describeSegments(segments) : undefined;
  if (differences === undefined) return summary;
  return `This is not ${segments.isRemux ? "the file that was" : "the recording as it was"} signed. ${differences}`;
}

function describeVerdict(
  { ended, ownEntry, outcome, revisionLength, seals, isTrackView, reason, standing }: JudgedContent,
  report: Report,
  serverLabel: string,
): string {
  const summary = describeWithdrawal(standing, report) ?? report.summary;
  if (isTrackView && outcome === "verified")
    return `This table or map follows exactly from the signed positions in the file beside it. Of that file: ${summary}`;
  if (isTrackView && reason?.name !== "content") return `Of the file that this table or map follows from: ${summary}`;
  const decidingSeal = seals?.find(({ decides }) => decides);
  if (decidingSeal?.isCertified) return `This PDF certifies entry ${report.entry?.index}. Of that entry: ${summary}`;
  if (decidingSeal !== undefined)
    return `This PDF ${decidingSeal.isNamed ? "is a copy of" : "contains"} ${describeSealedRecord(report)}. ${summary}`;
  if (revisionLength !== undefined)
    return `Something was added to this PDF after it was registered, which may change what it shows. Its first ${revisionLength} bytes are the registered revision: save them with --revision FILE, and read that.`;
  if (outcome === "other_file")
    return `The proof belongs to another file. This file has its own entry at ${serverLabel}: ${ownEntry}.`;
  if (ended === undefined || outcome !== "verified") return summary;
  return `${summary} The notary has not accepted its signer since ${formatZonedTime(ended.at)} (${ended.reason}); this was registered before, and stays good.`;
}

/** Why a register has ended its own paper. Undefined where the report's sentence has a signer's words, or the record. */
function describeWithdrawal(standing: Standing, { verdict, checks }: Report): string | undefined {
  if (standing.state !== "ended" || standing.note !== undefined || !["revoked", "superseded"].includes(verdict))
    return undefined;
  if (standing.reason !== "replaced") return describeStanding(standing);
  const isExtract = verdict === "superseded" && checks.some(({ name }) => name === "register");
  return isExtract ? undefined : `${describeStanding(standing)} Its record has changed since. Get a new one.`;
}

function describeSigner({ issuedBy, statement }: Report): string {
  if (issuedBy?.capacity === "copy") return `copied by ${issuedBy.name ?? `the notary ${issuedBy.origin}`}`;
  const description = issuedBy === undefined ? `Signed by ${statement?.issuer}` : describeIssuer(issuedBy);
  return description.charAt(0).toLowerCase() + description.slice(1);
}

function describeSealedRecord({ statement, entry }: Report): string {
  const hasRecordNumber = statement !== undefined && statement.subject !== defaultSubject(statement.digest);
  return hasRecordNumber ? `the sealed record ${statement.subject}` : `the sealed document of entry ${entry?.index}`;
}

/** The signer of a PDF vouches for what was appended to a sealed document; that document's own signer does not. */
function sealWarnings({ seals = [] }: JudgeResult): string[] {
  return seals
    .filter(({ decides }) => !decides)
    .map(({ verdict, report }) =>
      report?.entry === undefined || verdict === "invalid" || verdict === "altered"
        ? "WARNING: this PDF contains an earlier seal that is damaged or forged."
        : `This PDF was made from ${describeSealedRecord(report)} (${verdict}), and has been changed since. Only that record, and not this file, was ${describeSigner(report)}.`,
    );
}

function appendFailureReason(check: Check, reason: string | undefined): Check {
  return check.status !== "unknown" || reason === undefined ? check : { ...check, detail: `${check.detail} ${reason}` };
}

type Findings = Omit<FileReport, "warnings" | keyof Answer>;

const inconclusiveNote = "This says nothing about the file.";
const emptyFileText = "This file is empty, as after a failed download. Download it again, or ask its sender for it.";
export const missingProofAdvice =
  "Ask the agency for the proof or original. Scans, photos and messenger copies never match: to compare one, scan its QR code or enter its number on the agency's site.";

function reportWithoutProof(
  { verdict, outcome, reason, obstacle, why, isEmpty, isSearchUnsigned, behindSteps = [] }: JudgeResult,
  serverLabel: string,
  treeSize: number,
  expectedProofPath: string | undefined,
): Findings {
  const noProofText = `There is no proof ${expectedProofPath === undefined ? "beside the file" : `at ${expectedProofPath}`}`;
  const incompleteReport = (detail: string, trust = "nothing"): Findings =>
    noProofReport("incomplete", "unknown", detail, trust);
  if (isEmpty) return noProofReport(verdict, "fail", emptyFileText, "the file's size");
  if (reason?.status === "fail") return noProofReport(verdict, "fail", reason.detail, reason.trust);
  switch (obstacle) {
    case "not_asked":
      return incompleteReport(`${noProofText}, and no server was asked (--offline).`);
    case "other_keys":
      return incompleteReport(
        `${noProofText}, and ${serverLabel} shows other keys than the trusted ones. ${inconclusiveNote}`,
      );
    case "behind":
      return incompleteReport(
        `${noProofText}, and ${serverLabel} has no such entry, but its copy of the log may be old. ${why} ${inconclusiveNote}`,
      );
    case "too_many": {
      const tooManyText = `${serverLabel} has more than ${maxLookedUp} entries of this content, too many to search for the first`;
      return incompleteReport(`${tooManyText}. Verify it with a proof file.`, serverLabel);
    }
    case "damaged_copy":
      return incompleteReport(
        `${serverLabel} has this content, but its copy of the proof is not valid: ${why} ${inconclusiveNote}`,
      );
    case "indexing":
      return incompleteReport(
        `${noProofText}, and ${serverLabel} cannot tell yet whether its registers have this document. Try again in a few minutes.`,
      );
    case "step_unproven":
      return incompleteReport(
        `${describeSteps(behindSteps)} That is the word of ${serverLabel}: the proof shows the whole change, which is not public. A party gets it with --key, the agency with --token-file.`,
        serverLabel,
      );
    case "needs_source":
      return incompleteReport(
        "This is a track's table or map. It is checked against the signed file whose name lacks its last extension. Put that file and its proof beside it.",
      );
    case "needs_content":
      return incompleteReport(
        "This proof covers a part of its file, as that of a credential or a clip does, so the file's hash cannot show whether it matches.",
      );
    default:
  }
  if (outcome !== "not_found")
    return incompleteReport(`${noProofText}, and none could be fetched: ${why} ${inconclusiveNote}`);
  const noEntryText = `${expectedProofPath === undefined ? "" : `${noProofText}, and `}${serverLabel} ${isSearchUnsigned ? "lists" : "has"} no entry with this hash (log size ${treeSize})`;
  const causes = "it was never registered there, or was changed, however slightly";
  const meaning = isSearchUnsigned
    ? `That is the server's word, which the log did not sign. Do not rely on the file yet: the server left its entry out, or ${causes}`
    : `Do not rely on it yet: ${causes}`;
  return noProofReport("not_found", "fail", `${noEntryText}. ${meaning}. ${missingProofAdvice}`, serverLabel);
}

function noProofReport(verdict: Verdict, status: Check["status"], detail: string, trust: string): Findings {
  const summary = detail.charAt(0).toUpperCase() + detail.slice(1);
  return { verdict, summary, checks: [{ name: "proof", status, detail: summary, trust }], later: [] };
}

function describeGap({ time, missingEntries, isRepeated }: NonNullable<JudgeResult["gap"]>): string {
  const loss = missingEntries === undefined ? "may have lost entries" : `lost entries (at least ${missingEntries})`;
  const repetition = isRepeated ? "has confirmed" : "has not yet confirmed";
  return `The notary ${loss} in a restore, and began a successor log at ${time}. The agency ${repetition} that it repeated the lost actions.`;
}

export function describeWarning(
  warning: NotaryWarning,
  { describeChangedKeys }: Pick<ReportContext, "describeChangedKeys">,
): string {
  switch (warning.kind) {
    case "keys_changed":
      return (
        describeChangedKeys?.(warning.pin) ??
        `WARNING: the keys of the log ${warning.pin.origin} are not the pinned ones.`
      );
    case "log_changed": {
      const { url, pin, origin } = warning;
      return `WARNING: ${url} served the log ${pin.origin}, and now serves ${origin}, with other keys. Unless you have started a new server there, ask the agency why, and use its trust file.`;
    }
    case "entry_lost": {
      const fact = `entry ${warning.index} of this log is proven, but the notary at ${warning.url} no longer has it`;
      return `WARNING: ${fact}: the log was rewritten, or restored from an old copy. Keep the proof: it is the evidence.`;
    }
    case "not_noted":
      return `The log's keys could not be pinned. ${warning.detail}`;
    default:
      return warning.detail;
  }
}

/** Warnings about other entries of the same content, which somebody could present in place of this one. */
function otherEntryWarnings({ report, others, withdrawn }: JudgeResult): string[] {
  const warnings = withdrawn.map(({ entry, verdict, later }) => {
    if ((entry?.index ?? 0) < (report?.entry?.index ?? 0)) {
      const fact = `the issuer ${verdict === "revoked" ? "revoked" : "replaced"} an earlier registration of this content, entry ${entry?.index}`;
      return `WARNING: ${fact} (${later[0]?.reason ?? ""}). The verdict is about a later registration.`;
    }
    const fact = `the same issuer registered this content again, as entry ${entry?.index}, and that is ${verdict}`;
    return `WARNING: ${fact}: ${later[0]?.reason ?? ""}. Ask the issuer whether this record is affected too.`;
  });
  if (others.length === 0) return warnings;
  const names = [...others.slice(0, 5), ...(others.length > 5 ? [`${others.length - 5} more`] : [])].join(", ");
  const fact = `the same content was also registered by ${names}, and that is still valid`;
  return [
    `WARNING: ${fact}. The verdict is about the first registration, by ${report?.statement?.issuer}.`,
    ...warnings,
  ];
}

/** Formats a verdict as text for a terminal. */
import { defaultSubject, encodeHex, type Verdict } from "@attestry/core";
import type { Ending, UnknownCause } from "@attestry/core/client/judge";
import { describeParticulars, missingProofAdvice } from "@attestry/core/internal/report";
import { formatUtcTime } from "../terminal/format-time.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { describeBasis, describeConfirmations, describeOtherParties } from "./describe-basis.ts";
import { describeFailedChecks, describeNextStep } from "./describe-failure.ts";
import { describeLedger } from "./describe-ledger.ts";
import { exitCodeOf, type FileReport, type Question } from "./judge-exhibit.ts";
import { listDifferences } from "./manifest-tracker.ts";

const verdictLabels: Readonly<Record<Verdict, string>> = {
  verified: "verified",
  altered: "ALTERED",
  not_found: "not found",
  incomplete: "cannot tell yet",
  superseded: "REPLACED",
  revoked: "REVOKED",
  issuer_revoked: "SIGNER NO LONGER ACCEPTED",
  untrusted: "NOT TRUSTED",
  invalid: "INVALID PROOF",
};

export const notCheckedLabel = "REVOCATION NOT CHECKED";

/** Somebody who passes `--offline` knows that nobody was asked, and an old status proof is shown with its time. */
const caveatLabels: { readonly [cause in UnknownCause]?: string } = {
  unanswered: notCheckedLabel,
  unvouched: "NOT KNOWN TO BE IN FORCE",
  other_notary: "NOT KNOWN TO BE IN FORCE",
  register: "NOT KNOWN TO BE IN FORCE",
  review: "NOT KNOWN TO BE IN FORCE",
  source: "NOT KNOWN TO BE IN FORCE",
  later_instruments: "NOT KNOWN TO BE IN FORCE",
  pending: "but NOT IN FORCE YET",
  attachment: "but A DOCUMENT INSIDE IS NOT IN FORCE",
};

/** Whether a notary was asked about revocations in vain, and no status proof that counts makes up for that. */
export function isRevocationUnchecked({ standing, unanswered }: FileReport): boolean {
  if (standing.state !== "unknown") return false;
  return standing.cause === "unanswered" || (standing.cause === "unvouched" && unanswered === true);
}

function caveatLabelOf(report: FileReport): string | undefined {
  const { standing } = report;
  if (standing.state !== "unknown") return undefined;
  return isRevocationUnchecked(report) ? notCheckedLabel : caveatLabels[standing.cause];
}

/** An extract whose list of instruments has changed has no later version, so it is not called replaced. */
export function nameEnding({ reason, changedInstruments }: Ending): string {
  return changedInstruments === undefined ? reason : "out of date";
}

/** A paper that has ended is named by the reason alone, whatever its verdict. */
function verdictLabelOf(report: FileReport, question: Question): string {
  const { verdict, standing, isGenuine, ownEntry, ownProof, segments } = report;
  if (verdict === "altered" && segments?.isRemux) return "ANOTHER CONTAINER";
  if ((ownEntry ?? ownProof) !== undefined) return "HAS ANOTHER PROOF";
  if (standing.state === "ended" || standing.state === "disputed") {
    const word = (standing.state === "ended" ? nameEnding(standing) : standing.state).toUpperCase();
    return isGenuine && (verdict === "verified" || question === "genuine") ? `genuine, but ${word}` : word;
  }
  if (standing.state === "unknown" && standing.cause === "stored") return "stored, not certified";
  const caveat = verdict === "verified" ? caveatLabelOf(report) : undefined;
  return caveat === undefined ? verdictLabels[verdict] : `${verdictLabels[verdict]}, ${caveat}`;
}

/** Only what is in force is green. Any other file that passes, such as one checked offline, has a yellow check mark. */
function appearanceOf(report: FileReport, question: Question): { color: "green" | "yellow" | "red"; symbol: string } {
  const { isReliable, standing } = report;
  const exitCode = exitCodeOf(report, question);
  if (exitCode === 0) return { color: isReliable && standing.state === "in_force" ? "green" : "yellow", symbol: "✓" };
  if (standing.state === "in_force" || standing.state === "disputed") return { color: "yellow", symbol: "!" };
  return exitCode === 3 ? { color: "yellow", symbol: "?" } : { color: "red", symbol: "✗" };
}

/** The verdict's own label would blame the content, when the file could not be read as a whole. */
function unreadLabelOf({ container, isCutShort }: FileReport): string | undefined {
  if (isCutShort) return "CUT SHORT";
  return container?.refusal === undefined ? undefined : "not opened";
}

const causeSentences: { readonly [cause in UnknownCause]?: string } = {
  not_asked: "No one was asked whether it is still in force.",
  stale: "It may have been revoked or replaced since.",
  row: "It shows only what the row held at the time of the scan.",
  later_instruments: "On record.",
  source: "No one has said whether the document behind it is still in force. Ask that document's notary.",
};

/** The standing, if the label does not say it. */
function standingSentenceOf(report: FileReport): string | undefined {
  const { verdict, standing, isReliable, asked, vouchedBy, currentAsOf, behindSteps, issuedBy } = report;
  if (verdict !== "verified" || standing.state === "ended" || standing.state === "disputed") return undefined;
  if (vouchedBy?.signer === "nobody") return "NOBODY VOUCHES FOR IT.";
  if (standing.state === "unknown")
    return causeSentences[standing.cause] ?? (isReliable && asked === undefined ? causeSentences.not_asked : undefined);
  if (!isReliable) return "The order is in force, but THIS COPY HAS A MISTAKE.";
  if (standing.state === "in_force" && standing.isOnRecord) return "On record.";
  if (currentAsOf !== undefined && report.unanswered) return "It was in force then.";
  const isFiled = behindSteps !== undefined || issuedBy?.capacity === "copy";
  return isFiled ? "It is in force, as far as its register shows." : "It is in force.";
}

/** Scripts read the words up to the first period, so the standing is a sentence of its own. */
function formatHeadline(file: string, report: FileReport, output: Output, question: Question): string {
  const { verdict, currentAsOf, vouchedBy } = report;
  const { color, symbol } = appearanceOf(report, question);
  const isCurrent = verdict === "verified" && currentAsOf !== undefined && vouchedBy?.signer !== "nobody";
  const asOf = isCurrent ? `, current as of ${formatUtcTime(currentAsOf)}` : "";
  const label = unreadLabelOf(report) ?? verdictLabelOf(report, question);
  const start = `${output.style([color, "bold"], `${symbol} ${sanitize(file)}: ${label}`)}${asOf}.`;
  return `${start} ${standingSentenceOf(report) ?? ""}`.trimEnd();
}

/** `hash` is for one of many files, `brief` for a single file, and `all` for `--verbose`. */
export type DetailLevel = "hash" | "brief" | "all";

export interface VerdictFormat {
  readonly level: DetailLevel;
  readonly question: Question;
}

type Row = readonly [name: string, text: string];

export function formatVerdictLines(file: string, report: FileReport, output: Output, format: VerdictFormat): string[] {
  const { level, question } = format;
  const headline = formatHeadline(file, report, output, question);
  const hasPassed = exitCodeOf(report, question) === 0;
  const nextStep = hasPassed ? undefined : describeNextStep(report);
  const lastLines = [
    ...formatDifferenceLines(report),
    ...(level === "all" || hasPassed ? [] : describeFailedChecks(report).map(formatDetailRow)),
    ...(nextStep === undefined ? [] : [formatDetailRow(["what to do", nextStep])]),
  ];

  if (level === "all")
    return [formatFirstLine(headline, report.summary, report), ...formatDetailLines(report, output), ...lastLines];
  if (level === "brief" && report.verdict === "verified") return [...formatBriefLines(headline, report), ...lastLines];

  // The row "what to do" replaces the long advice for a file without a proof.
  const summary = report.summary.replace(` ${missingProofAdvice}`, "");
  const details = level === "hash" ? formatHashLines(report) : identifyingRowsOf(report).map(formatDetailRow);
  return [formatFirstLine(headline, summary, report), ...details, ...lastLines];
}

function formatFirstLine(headline: string, summary: string, report: FileReport): string {
  const { verdict, vouchedBy } = report;
  const basis =
    verdict === "verified" && vouchedBy !== undefined
      ? ` ${describeBasis(vouchedBy, report)}`
      : describeOpenBasis(report);
  return `${headline} ${sanitize(summary + basis)}`;
}

/**
 * A negative verdict names the server that the trust file chose. It names the signer and the record only if the file
 * is genuine, because they would otherwise lend credit to a forgery.
 */
function identifyingRowsOf(report: FileReport): Row[] {
  const isGenuine = ["revoked", "superseded", "issuer_revoked"].includes(report.verdict);
  const names = isGenuine ? ["signed by", "record", "asked"] : ["asked"];
  return detailRowsOf(report).filter(([name]) => names.includes(name));
}

/** While a verdict is open, only what outsiders say tells a genuine old paper from a backdated one. */
function describeOpenBasis(report: FileReport): string {
  const { verdict, checks, notAfter } = report;
  const isUnchanged = checks.some(({ name, status }) => name === "content" && status === "pass");
  const isLogOpen = checks.some(({ name, status }) => (name === "log" || name === "witnesses") && status !== "pass");
  if (verdict !== "incomplete" && verdict !== "untrusted") return "";
  return isUnchanged && isLogOpen && notAfter?.independent ? ["", ...describeConfirmations(report)].join(" ") : "";
}

/** The rows that say who signed what, and when. */
const briefRowNames = ["signed by", "record", "existed by", "ledger", "original from", "camera's own", "asked"];

/** The headline and the rows "ledger" and "who else" say what these checks have left open. */
const summarizedCheckNames = ["later", "anchors", "time_stamps"];

function formatBriefLines(headline: string, report: FileReport): string[] {
  const { issuerText, rest } = describeParticulars(report);
  // The first line names the agency, and says why a paper has ended, as for a negative verdict.
  const hasEnded = ["ended", "disputed"].includes(report.standing.state);
  const firstLine = `${headline} ${sanitize(hasEnded ? issuerText + rest : issuerText)}`.trimEnd();
  const rows = detailRowsOf(report).filter(([name]) => briefRowNames.includes(name));
  if (report.vouchedBy !== undefined) rows.push(["who else", describeOtherParties(report.vouchedBy, report)]);
  // An anchor that gave the verdict its time is worth keeping in the proof.
  if (report.hasNewAnchor && report.notAfter?.source !== "log") rows.push(newAnchorRow);
  const openChecks = report.checks.filter(
    ({ name, status }) => status !== "pass" && !summarizedCheckNames.includes(name),
  );
  return [
    firstLine,
    ...(hasEnded || rest === "" ? [] : [`  ${sanitize(rest)}`]),
    ...rows.map(formatDetailRow),
    ...openChecks.map(({ detail }) => formatDetailRow(["left open", detail])),
  ];
}

/** The entry's details, and the checks with what each relies on. */
function formatDetailLines(report: FileReport, output: Output): string[] {
  const commonLines = [
    ...formatHashLines(report),
    formatDetailRow(["checked at", formatUtcTime(Math.floor(Date.now() / 1000))]),
  ];
  if (report.checks.length <= 1) return commonLines;
  return [...detailRowsOf(report).map(formatDetailRow), ...commonLines, "", ...formatCheckLines(report.checks, output)];
}

function formatCheckLines(checks: FileReport["checks"], output: Output): string[] {
  return checks.map(({ name, status, detail, trust }) => {
    const symbol = {
      pass: output.style("green", "✓"),
      fail: output.style("red", "✗"),
      unknown: output.style("yellow", "?"),
    }[status];
    return `  ${symbol} ${name.padEnd(11)} ${sanitize(detail)} ${output.style("dim", `[${sanitize(trust)}]`)}`;
  });
}

/** Shows the file's hash, because the file's name does not identify the content that the verdict is about. */
function formatHashLines({ hash }: FileReport): string[] {
  return hash === undefined ? [] : [formatDetailRow(["SHA-256", encodeHex(hash)])];
}

/** For a manifest: a line for each file in which the folder differs from the manifest. */
function formatDifferenceLines({ manifest }: FileReport): string[] {
  return manifest === undefined ? [] : listDifferences(manifest).map(formatDetailRow);
}

function formatDetailRow([name, text]: Row): string {
  return `  ${name.padEnd(14)}${sanitize(text)}`;
}

const newAnchorRow: Row = ["anchor from", "the notary. To keep it in the proof, run: attestry proof refresh FILE"];

function detailRowsOf(report: FileReport): Row[] {
  const { statement, issuedBy, entry, notAfter, notBefore, source, proof, camera } = report;
  const rows: Row[] = [];
  if (statement !== undefined && report.behindSteps === undefined) {
    const name = issuedBy?.role === "notary" ? (issuedBy.name ?? `the notary ${issuedBy.origin}`) : statement.issuer;
    rows.push(["signed by", issuedBy?.isKeyHeld ? `the notary for ${name}` : name]);
    if (statement.subject !== defaultSubject(statement.digest)) rows.push(["record", statement.subject]);
    if (statement.issuedAt !== undefined)
      rows.push(["signed at", `${formatUtcTime(statement.issuedAt)}, by the signer's own clock`]);
  }
  if (notAfter !== undefined) {
    const caution = notAfter.independent ? "" : " (no independent witness of the time)";
    const ownClock = report.vouchedBy?.time === "nobody" ? "the clock of an unknown notary" : "the notary's own clock";
    const clock = notAfter.source === "log" ? ownClock : `${notAfter.basis}${caution}`;
    const name = statement?.relation?.kind === "revokes" ? "revoked as of" : "existed by";
    rows.push([name, `${formatUtcTime(notAfter.time)}, by ${clock}`]);
  }
  if (report.verdict === "verified" && entry !== undefined) rows.push(["ledger", describeLedger(report)]);
  if (notBefore !== undefined && statement?.after !== undefined) {
    const { size, origin } = statement.after;
    const reason = `because it quotes tree size ${size} of the log ${origin} (by that log's clock)`;
    rows.push(["signed after", `${formatUtcTime(notBefore.time)}, ${reason}`]);
  }
  if (entry !== undefined) rows.push(["entry", `${entry.index} of the log ${entry.origin}`]);
  if (source?.statement !== undefined) {
    const { issuer, subject } = source.statement;
    const timeSuffix = source.notAfter === undefined ? "" : `, which existed by ${formatUtcTime(source.notAfter.time)}`;
    rows.push(["original from", `${subject}, signed by ${issuer}${timeSuffix}`]);
  }
  if (camera !== undefined) rows.push(["camera's own", `${camera.standard}: ${camera.detail}`]);
  if (proof !== undefined) rows.push(["proof from", proof]);
  if (report.asked?.source === "trust_file") rows.push(["asked", `${report.asked.url}, which the trust file names`]);
  if (report.hasNewAnchor) rows.push(newAnchorRow);
  return rows;
}

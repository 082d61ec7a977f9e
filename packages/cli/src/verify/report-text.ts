/** Formats a verdict as text for a terminal. */
import { defaultSubject, encodeHex, type Verdict, type VouchedBy } from "@attestry/core";
import type { UnknownCause } from "@attestry/core/client/judge";
import { formatIsoTime } from "@attestry/core/internal/report";
import { type Output, sanitize } from "../terminal/output.ts";
import type { FileReport } from "./judge-exhibit.ts";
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

const signerBasisTexts: Readonly<Record<VouchedBy["signer"], string>> = {
  trust_file: "your trust file vouches for the signer",
  authority: "an authority that the notary accepts certifies the signer",
  log: "the notary alone vouches for the signer",
  nobody: "nobody vouches for the signer (the proof itself names its log's keys)",
};
const timeBasisTexts: Readonly<Record<VouchedBy["time"], string>> = {
  witnesses: "witnesses for the time",
  ledger: "a ledger for the time",
  authority: "a time stamp authority for the time",
  log: "the log's own clock for the time",
  nobody: "nobody for the time",
};

/** The basis of a positive verdict: who vouches for the signer, who for the time, and who else confirms the record. */
function describeBasis(
  { signer, time }: VouchedBy,
  { notAfter, confirmedBy = [], lateConfirmation }: FileReport,
): string {
  const basis = `${signerBasisTexts[signer]}, ${timeBasisTexts[time]}.`.replace(/^./, (first) => first.toUpperCase());
  if (notAfter?.independent === false && notAfter.source !== "log" && confirmedBy.length === 0)
    return `${basis} Nothing shows that anybody but the agency confirms it.`;
  const confirmations = confirmedBy.map(({ organizations, since, isTimeOnly, isOfRecord }) => {
    const names = new Intl.ListFormat("en").format(organizations);
    if (isOfRecord)
      return `Also confirmed by ${names}, since ${formatUtcTime(since)}: that the register's ledger has this version of the record.`;
    return isTimeOnly
      ? `The time stamp of ${names} confirms only a time: it existed by ${formatUtcTime(since)}.`
      : `Also confirmed by ${names}, since ${formatUtcTime(since)}: the time, and that the log has one history.`;
  });
  if (lateConfirmation !== undefined)
    confirmations.push(
      `It is dated ${formatUtcTime(lateConfirmation.claimedAt)}, but the first outside time is ${formatUtcTime(lateConfirmation.confirmedAt)}.`,
    );
  return sanitize([basis, ...confirmations].join(" "));
}

export const notCheckedLabel = "REVOCATION NOT CHECKED";

/** Somebody who passes `--offline` knows that nobody was asked, and an old status proof is shown with its time. */
const caveatLabels: { readonly [cause in UnknownCause]?: string } = {
  unanswered: notCheckedLabel,
  register: "NOT KNOWN TO BE IN FORCE",
  source: "NOT KNOWN TO BE IN FORCE",
  pending: "but NOT IN FORCE YET",
  attachment: "but A DOCUMENT INSIDE IS NOT IN FORCE",
};

/** A paper that has ended is named by the reason alone, whatever its verdict. */
function verdictLabelOf({ verdict, standing, ownEntry, ownProof, segments }: FileReport): string {
  if (verdict === "altered" && segments?.isRemux) return "ANOTHER CONTAINER";
  if ((ownEntry ?? ownProof) !== undefined) return "HAS ANOTHER PROOF";
  if (standing.state === "ended" || standing.state === "disputed") {
    const word = (standing.state === "ended" ? standing.reason : standing.state).toUpperCase();
    return verdict === "verified" ? `genuine, but ${word}` : word;
  }
  const caveat = verdict === "verified" && standing.state === "unknown" ? caveatLabels[standing.cause] : undefined;
  return caveat === undefined ? verdictLabels[verdict] : `${verdictLabels[verdict]}, ${caveat}`;
}

/** Only what is in force is green. */
function appearanceOf({ verdict, standing, vouchedBy }: FileReport): {
  color: "green" | "yellow" | "red";
  symbol: string;
} {
  if (standing.state === "in_force") return { color: vouchedBy?.signer === "nobody" ? "yellow" : "green", symbol: "✓" };
  if (standing.state === "disputed") return { color: "yellow", symbol: "!" };
  if (standing.state === "unknown" && verdict === "verified")
    return { color: "yellow", symbol: caveatLabels[standing.cause] === undefined ? "✓" : "?" };
  return verdict === "incomplete" ? { color: "yellow", symbol: "?" } : { color: "red", symbol: "✗" };
}

/** The verdict's own label would blame the content, when the file could not be read as a whole. */
function unreadLabelOf({ container, isCutShort }: FileReport): string | undefined {
  if (isCutShort) return "CUT SHORT";
  return container?.refusal === undefined ? undefined : "not opened";
}

/** The verdict, its sentence and its basis, in one line. */
export function formatVerdictLine(file: string, report: FileReport, output: Output): string {
  const { verdict, vouchedBy, currentAsOf } = report;
  const { color, symbol } = appearanceOf(report);
  const basis = verdict === "verified" && vouchedBy !== undefined ? ` ${describeBasis(vouchedBy, report)}` : "";
  const asOf =
    verdict === "verified" && currentAsOf !== undefined ? `, current as of ${formatUtcTime(currentAsOf)}` : "";
  const label = unreadLabelOf(report) ?? verdictLabelOf(report);
  return `${output.style([color, "bold"], `${symbol} ${sanitize(file)}: ${label}`)}${asOf}. ${sanitize(report.summary)}${basis}`;
}

/** `hash` is for one of many files. `brief` is `all` for a file that is not verified, whose reader looks for the cause. */
export type DetailLevel = "hash" | "brief" | "all";

/** The rows that say who signed what, and when. The last asks the reader to act. */
const briefRowNames = ["signed by", "record", "existed by", "original from", "camera's own", "asked", "anchor from"];

/** The lines below the verdict: the entry's details, and checks with what each relies on. */
export function formatDetailLines(report: FileReport, output: Output, level: DetailLevel): string[] {
  if (level === "hash") return formatHashLines(report);
  if (level === "brief" && report.verdict === "verified") {
    const briefRows = detailRowsOf(report).filter(([name]) => briefRowNames.includes(name));
    const openChecks = report.checks.filter(({ status }) => status !== "pass");
    return [...briefRows.map(formatDetailRow), ...formatCheckLines(openChecks, output)];
  }
  const commonLines = [
    ...formatHashLines(report),
    formatDetailRow(["checked at", formatUtcTime(Math.floor(Date.now() / 1000))]),
  ];
  if (report.checks.length <= 1) return commonLines;
  const rows = [...detailRowsOf(report).map(formatDetailRow), ...commonLines];
  return [...rows, "", ...formatCheckLines(report.checks, output)];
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
export function formatDifferenceLines({ manifest }: FileReport): string[] {
  return manifest === undefined ? [] : listDifferences(manifest).map(formatDetailRow);
}

function formatDetailRow([name, text]: readonly [string, string]): string {
  return `  ${name.padEnd(14)}${sanitize(text)}`;
}

function detailRowsOf(report: FileReport): [string, string][] {
  const { statement, issuedBy, entry, notAfter, notBefore, source, proof, camera } = report;
  const rows: [string, string][] = [];
  if (statement !== undefined && report.behindSteps === undefined) {
    const name = issuedBy?.role === "notary" ? (issuedBy.name ?? `the notary ${issuedBy.origin}`) : statement.issuer;
    rows.push(["signed by", issuedBy?.isKeyHeld ? `the notary for ${name}` : name]);
    if (statement.subject !== defaultSubject(statement.digest)) rows.push(["record", statement.subject]);
    if (statement.issuedAt !== undefined)
      rows.push(["signed at", `${formatUtcTime(statement.issuedAt)}, by the signer's own clock`]);
  }
  if (notAfter !== undefined) {
    const caution = notAfter.independent ? "" : " (no independent witness of the time)";
    rows.push(["existed by", `${formatUtcTime(notAfter.time)}, by ${notAfter.basis}${caution}`]);
  }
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
  if (report.hasNewAnchor)
    rows.push(["anchor from", "the notary. To keep it in the proof, run: attestry proof refresh FILE"]);
  return rows;
}

/** Formats a time like "2026-11-22 10:41:03 UTC". */
export function formatUtcTime(seconds: number): string {
  return formatIsoTime(seconds).replace("T", " ").replace(".000Z", " UTC");
}

/**
 * The closing lines of a run of `verify`. Clerks copy these lines into case files, so the caveats are repeated there.
 */

import { describeMirrorAge } from "@attestry/core/internal/report";
import type { ExitCode } from "../command.ts";
import { formatUtcTime } from "../terminal/format-time.ts";
import { formatNumber } from "../terminal/progress.ts";
import type { FileReport, Question } from "./judge-exhibit.ts";
import { isRevocationUnchecked, nameEnding, notCheckedLabel } from "./report-text.ts";

export interface VerifySummary {
  /** @param report undefined for a file that could not be read */
  add(exit: ExitCode, report?: FileReport): void;
  fileCount(): number;
  /** The run's exit code. In order of precedence: a negative verdict, an unreadable file, an unknown result. */
  exitCode(): ExitCode;
  formatLines(): string[];
}

const labels = ["verified", "with a negative verdict", "that could not be read", "with an unknown result"];

/** @param hasTrustFile whether the logs' keys come from a trust file */
export function createVerifySummary(hasTrustFile: boolean, question: Question): VerifySummary {
  const countByExitCode: Record<ExitCode, number> = { 0: 0, 1: 0, 2: 0, 3: 0 };
  const caveats = new Map<string, number>();
  const trustFileUrls = new Set<string>();
  let unansweredCount = 0;
  let mirrorAsOf: number | undefined;
  const fileCount = (): number => Object.values(countByExitCode).reduce((sum, count) => sum + count);
  return {
    add(exit, report) {
      countByExitCode[exit]++;
      mirrorAsOf ??= report?.mirrorAsOf;
      if (report?.asked?.source === "trust_file") trustFileUrls.add(report.asked.url);
      if (report === undefined || (report.verdict !== "verified" && exit !== 0)) return;
      if (isRevocationUnchecked(report)) unansweredCount++;
      for (const caveat of caveatsOf(report, hasTrustFile)) caveats.set(caveat, (caveats.get(caveat) ?? 0) + 1);
    },
    fileCount,
    exitCode: () => ([1, 2, 3] as const).find((exit) => countByExitCode[exit] > 0) ?? 0,
    formatLines() {
      const uncheckedNote = unansweredCount === 0 ? "" : ` (${notCheckedLabel} for ${formatNumber(unansweredCount)})`;
      const parts = Object.values(countByExitCode).flatMap((count, exit) =>
        count === 0
          ? []
          : `${formatNumber(count)} ${labels[exit]}${exit === (question === "genuine" ? 0 : 3) ? uncheckedNote : ""}`,
      );
      return [
        ...(fileCount() > countByExitCode[2] ? [`Checked at ${formatUtcTime(Math.floor(Date.now() / 1000))}.`] : []),
        ...[...trustFileUrls].map((url) => `Asked ${url}, which the trust file names.`),
        ...(mirrorAsOf !== undefined && fileCount() > 1 ? [describeMirrorAge(mirrorAsOf)] : []),
        ...[...caveats].map(([caveat, count]) => `For ${formatNumber(count)} of the verified files, ${caveat}`),
        ...(fileCount() > 1 ? [`${formatNumber(fileCount())} files: ${parts.join(", ")}.`] : []),
      ];
    },
  };
}

function* caveatsOf(
  { vouchedBy, checks, currentAsOf, standing }: FileReport,
  hasTrustFile: boolean,
): Generator<string> {
  if (standing.state === "ended") yield `the document is NOT IN FORCE: it is ${nameEnding(standing)}.`;
  if (standing.state === "unknown" && standing.cause === "stored")
    yield "the proof shows that the file was stored, not that it was certified.";
  if (standing.state === "disputed") yield "the document is DISPUTED.";
  if (
    standing.state === "unknown" &&
    ["row", "other_notary", "register", "review", "later_instruments", "source", "pending", "attachment"].includes(
      standing.cause,
    )
  )
    yield "nothing shows that the document is in force.";
  if (vouchedBy?.signer === "nobody")
    yield "the log's keys came from the proofs themselves, and anyone can forge both. So these files do not count as in force. Use the agency's trust file (--trust).";
  else if (!hasTrustFile) yield "the log's keys are those pinned at first contact; no trust file confirms them.";
  if (!checks.some(({ name, status }) => name === "later" && status === "unknown")) return;
  const since = currentAsOf === undefined ? "since" : "since their status proofs";
  yield `no notary said whether they were replaced or revoked ${since}.`;
}

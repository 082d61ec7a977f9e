/** The output of `notarize` and `watch`: a line for each file, and a summary. */
import { type AttestryError, encodeHex } from "@attestry/core";
import type { ExitCode } from "../command.ts";
import type { FoundFile, WalkEvents } from "../files/walk-files.ts";
import { type Output, quotePath, sanitize } from "../terminal/output.ts";
import { formatNumber, type Progress } from "../terminal/progress.ts";
import { describeEntry, describeStillInForce } from "./end-entries.ts";
import type { FileOutcome } from "./file-outcome.ts";
import type { NotarizeEvents } from "./notarize-files.ts";

export interface RunSummary {
  readonly walkEvents: WalkEvents;
  readonly fileEvents: NotarizeEvents;
  /** Prints the summary and returns the exit code. */
  finish(stopError: AttestryError | undefined): ExitCode;
}

type OutcomeCounts = Record<FileOutcome["status"] | "skipped", number>;

export interface SummaryOptions {
  /** Whether every line is printed, and at once, because the run may never end. */
  readonly isLive?: boolean;
  /** Whether the user named the file itself. A withdrawn or erased file is an error then, and otherwise a warning. */
  isNamed?(path: string): boolean;
  /** Called for each file that makes the run fail, before the file's line is printed. */
  onFailure?(): void;
}

/** The most lines for each kind of result. Files that need attention are always shown, and JSON has every file. */
const maxLines = 20;

export function createRunSummary(
  output: Output,
  progress: Progress,
  getTarget: () => { readonly server: string; readonly origin: string },
  { isLive = false, isNamed, onFailure }: SummaryOptions = {},
): RunSummary {
  const counts: OutcomeCounts = {
    notarized: 0,
    already: 0,
    changed: 0,
    differs: 0,
    withdrawn: 0,
    erased: 0,
    failed: 0,
    left: 0,
    skipped: 0,
  };
  let exitCode: ExitCode = 0;
  const fail = (error: AttestryError): void => {
    exitCode = Math.max(exitCode, error.facts.exit) as ExitCode;
    onFailure?.();
  };
  const report = (kind: keyof OutcomeCounts, print: (text: string) => void, formatLine: () => string): void => {
    counts[kind]++;
    const limit = isLive || ["failed", "withdrawn", "erased"].includes(kind) ? Number.POSITIVE_INFINITY : maxLines;
    if (counts[kind] > limit + 1) return;
    progress.clear();
    print(counts[kind] === limit + 1 ? "  … and more like this" : formatLine());
  };
  const deferredMessages: string[] = []; // printed at the end, since one line among thousands would be overlooked
  const warnings: string[] = [];
  const onOutcome = ({ path }: FoundFile, outcome: FileOutcome): void => {
    progress.addFiles(1);
    output.printJson(toOutcomeJson(path, outcome));
    const formatLine = (): string => formatOutcome(path, outcome, output);
    if (outcome.status === "notarized" && outcome.wasWithdrawn)
      warnings.push(`${path} had been revoked or replaced, and --revive has put it back in force.`);
    if (outcome.status === "notarized" && outcome.wasErased)
      warnings.push(`The content of ${path} had been erased, and --revive has stored it again.`);
    if (outcome.status === "changed" && !isLive) {
      counts.changed++;
      deferredMessages.push(outcome.error.message);
      fail(outcome.error);
    } else if ("error" in outcome) {
      const isWarning = "digest" in outcome && !isNamed?.(path);
      if (!isWarning) fail(outcome.error);
      report(outcome.status, output.note, formatLine);
    } else report(outcome.status, output.line, formatLine);
  };
  let waitingReason: string | undefined;
  const onWaiting = ({ message }: AttestryError): void => {
    if (message === waitingReason) return;
    waitingReason = message;
    progress.clear();
    output.note(`! Trying again for about a minute. ${sanitize(message)}`);
  };
  return {
    walkEvents: {
      onProblem: (path, error) => onOutcome({ path, relativePath: path }, { status: "failed", error }),
      onSkipped: (path, reason) => report("skipped", output.note, () => `  ${sanitize(path)} is skipped: ${reason}`),
    },
    fileEvents: { onBytes: progress.addBytes, onOutcome, onWaiting },
    finish(stopError) {
      for (const message of deferredMessages) output.note(`${output.style("red", "✗")} ${sanitize(message)}`);
      for (const warning of warnings) output.note(`! ${sanitize(warning)}`);
      if (stopError !== undefined) {
        exitCode = stopError.facts.exit;
        // Suggest a retry only for temporary errors. For other errors, the message itself says what to do.
        const retryHint = stopError.facts.retry ? " Run the same command again for the remaining files." : "";
        output.note(`attestry: ${sanitize(stopError.message)}${retryHint}`);
      }
      const { origin, server } = getTarget();
      output.line(formatSummary(counts, `${origin} (${server})`));
      return exitCode;
    },
  };
}

function formatOutcome(path: string, outcome: FileOutcome, output: Output): string {
  const cross = output.style("red", "✗");
  switch (outcome.status) {
    case "notarized":
      return formatNotarized(path, outcome, output);
    case "withdrawn":
      return `${output.style("yellow", "!")} ${sanitize(`${path} is skipped. ${outcome.error.message}`)}`;
    case "erased":
      return `${output.style("yellow", "!")} ${sanitize(outcome.error.message)}`;
    case "already":
      return `  ${sanitize(path)} ${outcome.object === undefined ? "has its proof" : "is stored and has its proof"} already`;
    case "left":
      return `${cross} ${sanitize(path)} has no proof`;
    case "changed":
    case "differs":
    case "failed": {
      const { message, data } = outcome.error;
      return `${cross} ${sanitize(data["path"] === path ? message : `${path}: ${message}`)}`;
    }
  }
}

function formatNotarized(path: string, outcome: Extract<FileOutcome, { status: "notarized" }>, output: Output): string {
  const { proofPath, index, kept, object, wasDamaged, ended = [], stillInForce = [] } = outcome;
  const backupText = kept === undefined ? "" : `; its earlier proof is kept as ${kept}`;
  const storedText = object === undefined ? "" : `; stored as ${object}`;
  const damagedText = wasDamaged
    ? `. The earlier proof was damaged. To get the oldest entry: attestry find ${quotePath(path)} --save ${quotePath(proofPath)}`
    : "";
  const mainLine = `${output.style("green", "✓")} ${sanitize(`${path} → ${proofPath} (entry ${index})${storedText}${backupText}${damagedText}`)}`;

  const notes = [
    ended.length > 0 && `It replaces ${ended.toReversed().map(describeEntry).join(", ")}.`,
    describeStillInForce(stillInForce),
  ];
  return [mainLine, ...notes.flatMap((note) => (note ? `  ${sanitize(note)}` : []))].join("\n");
}

function toOutcomeJson(file: string, outcome: FileOutcome): object {
  if ("error" in outcome) {
    const { code, message } = outcome.error;
    const status = outcome.status === "differs" || outcome.status === "left" ? "failed" : outcome.status;
    return { file, status, error: { code, message } };
  }
  const { status, proofPath, digest, ...rest } = outcome;
  return { file, status, proof: proofPath, hash: encodeHex(digest), ...rest };
}

function formatSummary(counts: OutcomeCounts, notaryName: string): string {
  const missingCount = counts.failed + counts.left;
  if (Object.entries(counts).every(([kind, count]) => count === 0 || kind === "skipped"))
    return "There is no file to notarize.";
  const parts = [`${formatFileCount(counts.notarized)} notarized at ${notaryName}`];
  if (counts.already > 0) parts.push(`${formatFileCount(counts.already)} had a proof already`);
  if (counts.changed > 0)
    parts.push(
      `${formatFileCount(counts.changed)} changed since ${counts.changed === 1 ? "its proof" : "their proofs"}`,
    );
  if (counts.differs > 0) parts.push(`${formatFileCount(counts.differs)} with another proof`);
  if (counts.withdrawn > 0) parts.push(`${formatFileCount(counts.withdrawn)} skipped as revoked or replaced`);
  if (counts.erased > 0) parts.push(`${formatFileCount(counts.erased)} skipped as erased`);
  if (missingCount > 0) parts.push(`${formatFileCount(missingCount)} without a proof`);
  return `${parts.join("; ")}.`;
}

function formatFileCount(number: number): string {
  return `${formatNumber(number)} ${number === 1 ? "file" : "files"}`;
}

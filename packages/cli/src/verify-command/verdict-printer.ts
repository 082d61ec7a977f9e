/** Prints the verdicts and errors of a run of `attestry verify`, and counts them for its exit code. */
import { type AttestryError, isAttestryError } from "@attestry/core";
import { describeAttachments, reportToJson } from "@attestry/core/internal/report";
import type { HeldOutput } from "../terminal/check-marks.ts";
import { type Output, printError, sanitize } from "../terminal/output.ts";
import { exitCodeOf, type FileReport, type Question, type VerifyContext } from "../verify/judge-exhibit.ts";
import { type DetailLevel, formatVerdictLines, type VerdictFormat } from "../verify/report-text.ts";
import { createVerifySummary, type VerifySummary } from "../verify/verify-summary.ts";
import type { VerifyOptions } from "./verify-options.ts";

export interface VerdictPrinter {
  /** @param level how much to print without `--verbose` */
  printVerdict(file: string, result: FileReport | AttestryError, level?: DetailLevel): void;
  /** Explains, once for each newer trust file, that the given one is out of date. */
  printOutdatedTrust(): Promise<void>;
  readonly summary: VerifySummary;
}

export function createVerdictPrinter(
  options: Pick<VerifyOptions, "inForce" | "genuine" | "verbose" | "trust">,
  context: Pick<VerifyContext, "trust">,
  output: HeldOutput,
): VerdictPrinter {
  const question = questionOf(options);
  const summary = createVerifySummary(context.trust !== undefined, question);
  const outdatedByFingerprint = new Map<string, FileReport>();

  return {
    summary,
    printVerdict(file, result, level = "hash") {
      const exitCode = isAttestryError(result) ? result.facts.exit : exitCodeOf(result, question);
      if (exitCode !== 0) output.markFailed();

      if (isAttestryError(result)) {
        summary.add(exitCode);
        printFileError(file, result, output);
        return;
      }

      summary.add(exitCode, result);
      printReport(file, result, output, { level: options.verbose ? "all" : level, question });
      if (result.outdatedTrust) outdatedByFingerprint.set(result.outdatedTrust.fingerprint, result);
    },
    async printOutdatedTrust() {
      for (const report of outdatedByFingerprint.values()) {
        const { formatOutdatedTrust } = await import("../trust/outdated-trust.ts");
        for (const line of formatOutdatedTrust(report, options.trust ?? "")) output.line(sanitize(line));
      }
    },
  };
}

function questionOf({ genuine, inForce }: Pick<VerifyOptions, "genuine" | "inForce">): Question {
  if (genuine) return "genuine";
  return inForce ? "in_force" : "reliable";
}

function printFileError(file: string, error: AttestryError, output: Output): void {
  if (output.json) output.printJson({ file, error: { code: error.code, message: error.message } });
  else printError(error, output);
}

/** Warnings are printed for every verdict, and at every level of detail. */
function printReport(file: string, report: FileReport, output: Output, format: VerdictFormat): void {
  const attachmentLines = describeAttachments(report);
  const lines = [
    ...formatVerdictLines(file, report, output, format),
    ...attachmentLines.map((line) => `  ${sanitize(line)}`),
  ];
  output.line(lines.join("\n"));

  for (const warning of report.warnings.filter((text) => !attachmentLines.includes(text)))
    output.note(sanitize(warning));

  if (output.capturesValues) output.printJson(reportToJson(file, report));
}

/** Reports on the documents in a mail or ZIP archive that has no proof of its own. */
import { belowManifest } from "@attestry/core";
import type { JudgedDocument, JudgeResult } from "@attestry/core/client/judge";
import { findSignatureFault } from "@attestry/core/internal/judge";
import { createClipReportTracker } from "./clip-reports.ts";
import { buildReport, type FileReport, type VerifyContext } from "./judge-exhibit.ts";
import { describeFolder } from "./manifest-tracker.ts";
import { missingFileReport, missingManifestReport, removedManifestReason } from "./missing-files.ts";

type PathReport = FileReport & { readonly path: string };

/** Adds a report for each document to the container's own, or the reason why it was not opened. */
export async function addContentReports(
  containerReport: FileReport,
  path: string,
  { verdict, contents, skipped = [], containerSignatures: signatures = [] }: JudgeResult,
  context: VerifyContext,
): Promise<FileReport> {
  if (contents === undefined) return containerReport;
  const container = { file: path, skipped, signatures };
  if ("refusal" in contents) return { ...containerReport, container: { ...container, refusal: contents.refusal } };
  const check = findSignatureFault(signatures)?.check;
  const fault = check && { verdict, summary: check.detail, checks: [...containerReport.checks, check] };
  const report = { ...containerReport, ...fault, container };
  const [first, ...rest] = await Promise.all(contents.map((document) => describeDocument(document, path, context)));
  if (first === undefined) return report;
  // A container's own signature shows neither, since anybody can sign it again.
  const senderNote = `Nothing shows who sent them${hasManifestOfAll(contents) ? "" : ", or that none is missing"}.`;
  const note = `${path} has no proof of its own, so each document in it gets its own verdict. ${senderNote}`;
  return { ...report, contents: [{ ...first, warnings: [note, ...first.warnings] }, ...rest] };
}

function hasManifestOfAll(documents: readonly JudgedDocument[]): boolean {
  return documents.some(
    ({ name: manifest, found }) =>
      found?.answer.folder && documents.every(({ name }) => name === manifest || belowManifest(manifest, name)),
  );
}

/**
 * The reports that the command prints for a file. An opened container has one of its own only if a signature does not
 * hold. Otherwise its first document carries `container`, so that every line of JSON has a verdict that counts.
 */
export function listPrintedReports(path: string, { contents = [], ...report }: FileReport): PathReport[] {
  const [first, ...rest] = contents;
  const { container } = report;
  if (first === undefined || findSignatureFault(container?.signatures ?? [])) return [{ ...report, path }, ...contents];
  return [{ ...first, container }, ...rest];
}

/** An opened mail or archive has the answers of its documents, as the command's exit code has. */
export function withAnswersOfContents(path: string, report: FileReport): FileReport {
  if (report.contents === undefined) return report;

  const clipReports = createClipReportTracker([]);
  const documents = listPrintedReports(path, report).filter((document) => !clipReports.defer(document.path, document));
  const counted = [
    ...documents,
    ...clipReports.finish().flatMap(({ path, report, caveat }) => (caveat ? [] : { ...report, path })),
  ];
  const unreliable = counted.find(({ isReliable }) => !isReliable);

  return {
    ...report,
    summary:
      unreliable === undefined ? "You may rely on every document in it." : `${unreliable.path}: ${unreliable.summary}`,
    isReliable: unreliable === undefined,
    isGenuine: counted.every(({ isGenuine }) => isGenuine),
  };
}

async function describeDocument(
  { name, proof, found }: JudgedDocument,
  container: string,
  context: VerifyContext,
): Promise<PathReport> {
  const path = `${container}/${name}`;
  if (found === undefined)
    return { ...(proof ? missingFileReport(`${path}.proof`) : missingManifestReport(removedManifestReason)), path };
  const { answer, digest } = found;
  const report = await buildReport(answer, context, { proofSource: proof && `${path}.proof` });
  const documentReport = answer.folder === undefined ? report : describeFolder(report, answer.folder ?? undefined);
  return { ...documentReport, hash: digest, path };
}

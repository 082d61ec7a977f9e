/** A run of `attestry verify` over files and folders. */
import { basename } from "node:path";
import { AttestryError, isAttestryError, isProofFileName, manifestName } from "@attestry/core";
import { describeContainer, reportToJson } from "@attestry/core/internal/report";
import type { ExitCode } from "../command.ts";
import { reportUnmatchedExcludes } from "../files/unmatched-excludes.ts";
import { walkFiles } from "../files/walk-files.ts";
import { hashFiles } from "../notarize/hash-pool.ts";
import { proofPathFor } from "../notarize/sign-file.ts";
import { createRecordingChains, type RecordingChains } from "../recording/recording-chains.ts";
import { describePause } from "../recording/recording-pauses.ts";
import type { HeldOutput } from "../terminal/check-marks.ts";
import { quotePath, sanitize } from "../terminal/output.ts";
import { countTotalsInBackground, createProgress, type Progress } from "../terminal/progress.ts";
import { type ClipReportTracker, createClipReportTracker } from "../verify/clip-reports.ts";
import { listPrintedReports } from "../verify/container-reports.ts";
import type { FileReport, VerifyContext } from "../verify/judge-exhibit.ts";
import { createManifestTracker, type ManifestTracker } from "../verify/manifest-tracker.ts";
import { createMissingFileTracker, type MissingFileTracker } from "../verify/missing-files.ts";
import { saveRevision } from "../verify/save-revision.ts";
import { createVerdictPrinter, type VerdictPrinter } from "./verdict-printer.ts";
import { mergeGroups, verifyGroup } from "./verify-groups.ts";
import { isKind, isOneFile, type ProofLocator, type VerifyOptions } from "./verify-options.ts";

export interface VerifyRequest {
  readonly paths: readonly string[];
  readonly options: VerifyOptions;
  readonly locateProof: ProofLocator;
  readonly context: VerifyContext;
}

/** The trackers collect what can be judged only after the last file. */
interface Run extends VerifyRequest {
  readonly output: HeldOutput;
  readonly printer: VerdictPrinter;
  readonly progress: Progress;
  readonly isSingleFile: boolean;
  readonly proofsFolder: string | undefined;
  readonly skippedPaths: string[];
  readonly missingFiles: MissingFileTracker;
  readonly manifests: ManifestTracker;
  readonly clipReports: ClipReportTracker;
  readonly recordingChains: RecordingChains;
}

export async function verifyFiles(request: VerifyRequest, output: HeldOutput): Promise<ExitCode> {
  await reportUnmatchedExcludes(request.paths, request.options.exclude, output);
  const run = startRun(request, output);
  const { summary } = run.printer;

  let comparisonExitCode: ExitCode = 0;
  for await (const [path, report] of verifyEachFile(run)) {
    printFile(run, path, report);
    comparisonExitCode = await applySingleFileOptions(run, path, report);
  }

  await printFolderVerdicts(run);
  printRecordingGaps(run);
  if (summary.fileCount() === 0) throw nothingToVerifyError(run.skippedPaths[0]);

  await run.printer.printOutdatedTrust();
  if (!run.isSingleFile || summary.fileCount() > 1) for (const line of summary.formatLines()) output.line(line);

  return summary.exitCode() || comparisonExitCode;
}

function startRun(request: VerifyRequest, output: HeldOutput): Run {
  const { paths, options, context } = request;
  const { exclude } = options;
  const proofsFolder = isKind(options.proof, "folder") ? options.proof : undefined;
  const hasFolder = paths.some((path) => isKind(path, "folder"));

  const progress = createProgress("Verifying", !output.json);
  countTotalsInBackground(progress, walkFiles(paths, { onProblem() {}, onSkipped() {} }, undefined, exclude));

  return {
    ...request,
    output,
    printer: createVerdictPrinter(options, context, output),
    progress,
    isSingleFile: isOneFile(paths),
    proofsFolder,
    skippedPaths: [],
    missingFiles: createMissingFileTracker(hasFolder ? proofsFolder : undefined, exclude),
    manifests: createManifestTracker({
      paths,
      exclude,
      proofsFolder,
      requiresManifest: options.manifest === true,
      context,
    }),
    clipReports: createClipReportTracker(paths),
    recordingChains: createRecordingChains(),
  };
}

/** Gives the report on each file. For a file that cannot be read, it prints the error instead. */
async function* verifyEachFile(run: Run): AsyncGenerator<readonly [path: string, report: FileReport]> {
  const { progress, locateProof, context } = run;
  const { nonce, audience } = run.options;

  for await (const outcomes of mergeGroups(hashFiles(findFiles(run), progress.addBytes))) {
    for (const { file, digest } of outcomes) {
      run.missingFiles.addFile(proofPathFor(file), digest);
      run.manifests.addFile(file.path, digest);
    }

    for (const [{ path }, result] of await verifyGroup(outcomes, locateProof, context, { nonce, audience })) {
      progress.addFiles(1);
      progress.clear();
      if (isAttestryError(result)) run.printer.printVerdict(path, result);
      else yield [path, result];
    }
  }
  progress.finish();
}

function findFiles(run: Run): ReturnType<typeof walkFiles> {
  const events = {
    onProblem(path: string, error: AttestryError): void {
      run.progress.clear();
      run.printer.printVerdict(path, error);
    },
    onSkipped(path: string, reason: string): void {
      run.skippedPaths.push(path);
      run.progress.clear();
      if (!isProofFileName(path)) run.output.note(`  ${sanitize(path)} is skipped: ${reason}`);
    },
    onOrphanProof: run.missingFiles.addOrphanProof,
  };
  return walkFiles(run.paths, events, run.proofsFolder, run.options.exclude);
}

/** Prints the verdict on a file, or on each document in it. Manifests and custody reports wait for their folders. */
function printFile(run: Run, path: string, report: FileReport): void {
  const { output, manifests, clipReports, isSingleFile } = run;
  if (!isSingleFile && report.statement?.isRecording) run.recordingChains.add(path, report.proof);

  if (manifests.defer(path, report)) {
    clipReports.defer(path, report);
    return;
  }

  for (const { path: name, ...document } of listPrintedReports(path, report)) {
    const isInside = name !== path;
    if (isInside || report.contents === undefined) manifests.addDocument(name, document, isInside);
    if (clipReports.defer(name, document)) continue;
    run.printer.printVerdict(name, document, isSingleFile && !isInside ? "brief" : "hash");
  }

  if (report.container) for (const line of describeContainer(report.container)) output.line(sanitize(line));
  if (basename(path) === manifestName) output.note("To compare the files with this manifest, name its folder.");
}

/** Carries out `--revision` and `--original`. @returns the exit code of the comparison with the original */
async function applySingleFileOptions({ options, output }: Run, path: string, report: FileReport): Promise<ExitCode> {
  if (options.revision !== undefined) saveRevision(path, report, options.revision, output);

  if (options.original === undefined || report.verdict !== "verified") return 0;
  const { checkOriginal } = await import("../verify/check-original.ts");
  return checkOriginal(path, report.proof, options.original, output);
}

/** Prints the verdicts that depend on a whole folder: missing files, manifests, and custody reports. */
async function printFolderVerdicts({ missingFiles, manifests, clipReports, printer, output }: Run): Promise<void> {
  for (const { file, report } of missingFiles.listMissing()) printer.printVerdict(file, report);

  for (const [path, result] of await manifests.finish()) printer.printVerdict(path, result);

  for (const { path, report, caveat } of clipReports.finish()) {
    if (caveat === undefined) {
      printer.printVerdict(path, report);
    } else {
      output.line(sanitize(caveat));
      output.printJson({ ...reportToJson(path, report), isCounted: false });
    }
  }
}

function printRecordingGaps({ recordingChains, output }: Run): void {
  for (const file of recordingChains.findAfterGaps())
    output.note(`The recording that the device made before ${sanitize(file)} is not among these files.`);
  for (const pause of recordingChains.findPauses()) output.note(sanitize(describePause(pause)));
}

function nothingToVerifyError(skippedPath: string | undefined): AttestryError {
  if (skippedPath === undefined || !skippedPath.endsWith(".proof"))
    return new AttestryError("USAGE", "There is no file to verify.");
  const file = skippedPath.slice(0, -".proof".length);
  return new AttestryError("USAGE", `${skippedPath} is a proof. Name its file: attestry verify ${quotePath(file)}`);
}

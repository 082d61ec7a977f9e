/** `attestry verify`: checks files against their proofs, and says what each verdict rests on. */

import { existsSync, statSync } from "node:fs";
import { basename, resolve } from "node:path";
import { AttestryError, createVerifyCache, isAttestryError, isProofFileName, manifestName } from "@attestry/core";
import { maxEntryStates, reachNotary, reachNotaryForMany } from "@attestry/core/client/judge";
import { describeAttachments, describeContainer, reportToJson } from "@attestry/core/internal/report";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { asAttestryError } from "../file-errors.ts";
import { excludeFlag } from "../files/exclude.ts";
import { findProofInFolder, withExportedFallback } from "../files/read-proof.ts";
import { reportUnmatchedExcludes } from "../files/unmatched-excludes.ts";
import { type FoundFile, standardInput, walkFiles } from "../files/walk-files.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import { type HashedExhibit, type ProofLocation, verifyHashedFile } from "../library/verify-hashed-file.ts";
import { type HashOutcome, hashFiles } from "../notarize/hash-pool.ts";
import { proofPathFor } from "../notarize/sign-file.ts";
import { addOptions, type OptionsOf, repeated } from "../option-table.ts";
import { createRecordingChains } from "../recording/recording-chains.ts";
import { describePause } from "../recording/recording-pauses.ts";
import { dataFolder, nodeUrl, parseWholeNumber } from "../settings/cli-settings.ts";
import { loadPinStore } from "../settings/pin-store.ts";
import { type Output, printError, quotePath, sanitize } from "../terminal/output.ts";
import { countTotalsInBackground, createProgress } from "../terminal/progress.ts";
import { readTrustOptions } from "../trust/read-trust.ts";
import { chooseNotaries, withConnections } from "../verify/choose-notary.ts";
import { createClipReportTracker } from "../verify/clip-reports.ts";
import { listPrintedReports } from "../verify/container-reports.ts";
import { createFailFastFetch } from "../verify/fail-fast-fetch.ts";
import { exitCodeOf, type FileReport, type VerifyContext } from "../verify/judge-exhibit.ts";
import { createManifestTracker } from "../verify/manifest-tracker.ts";
import { createMissingFileTracker } from "../verify/missing-files.ts";
import { type DetailLevel, formatDifferenceLines, formatVerdictLines } from "../verify/report-text.ts";
import { saveRevision } from "../verify/save-revision.ts";
import { readStandardInput } from "../verify/standard-input.ts";
import { createVerifySummary } from "../verify/verify-summary.ts";

const flags = {
  "--in-force": "exit with 0 only if each file holds today: not ended, not disputed, and known to be so",
  "--proof <file>": "the proof file; for several files, the folder with their proofs",
  "--revision <file>": "if something was added to a PDF, save its registered revision there",
  "--original <file>": "for a redacted file: check that nothing else differs from this; needs ffmpeg",
  "--nonce <text>": "for a credential: the nonce that you asked its holder to sign",
  "--audience <name>": "for a credential: your name, as you asked its holder to sign it",
  "--manifest": "fail unless a signed list (attestry notarize --manifest) covers every file",
  ...excludeFlag,
  "--server <url>":
    "the notary to ask (default: $ATTESTRY_SERVER, the trust file's, the data folder's, or http://127.0.0.1:8080)",
  "--offline": "use no network at all",
  "--timeout <seconds>": { help: "how long to wait for each answer of the notary", defaultValue: "30" },
  "--trust <file>": "trust file: the logs, witnesses and issuers that you trust",
  "--policy <file>": "C2SP policy file: its witnesses and quorum replace the trust file's",
  "--ledger <url>": repeated(
    "ask this JSON-RPC node about EVM anchors, and whether an extract is current; may be repeated",
  ),
  "--key <file>": "for a paper of a closed record: ask as the party or official with this private key",
  "--token-file <file>": "for a paper of a closed record: ask with this registrar's or auditor's token",
  "--data <dir>": "folder with the pinned keys of known logs (default: $ATTESTRY_DATA or ~/.attestry)",
  "--verbose": "for a verified file, also print its hash, its entry and every check",
  "--json": "print one JSON object per file, each on its own line",
};

type Options = OptionsOf<typeof flags> & {
  /** Set if `server` was not named, but comes from the data folder, as `publicUrl` does. */
  readonly isFolderServer: boolean;
  readonly publicUrl?: string;
};

const notes: readonly string[] = [
  "A camera's ONVIF or Axis signature covers the first video track, but not sound or times. An Axis signature stays " +
    '"open" if it has the first format, or a hash other than SHA-256. AV1 is not read.',
  'C2PA is read in MP4, HEIC and JPEG. It stays "open" if it only extends an earlier signature, or hashes each ' +
    "fragment separately.",
  "For --original, use the version of ffmpeg that made the copy. Another version misses very faint changes, and " +
    "wrongly reports a copy with data tracks as different.",
  "--key and --token-file go only to a notary that you name, or to this machine's own: never to the trust file's.",
  "A file that was registered over 1,024 times needs its proof. Of a PDF without a proof, the last eight revisions " +
    "are looked up too.",
  'The unsigned custody report in a clip\'s folder does not affect the exit code. With --json it has "isCounted": false.',
  'With --json, a recording has "segments": what is missing, altered, moved, repeated or added, the gaps, and their ' +
    "unit; it may have isRemux and playback (docs/format/recording.md). A PDF with something appended has " +
    "revisionLength, the length of the registered part. One whose end is missing has isCutShort. A deed that was filed in a register has behindSteps and " +
    "registeredBy.",
];

export function configure(command: Command): void {
  command
    .description(
      "Verifies each file against its proof: FILE.proof beside it, the one named with --proof, the one inside a PDF, or the one that the " +
        "notary has for this content. A mail (.eml) or ZIP archive without a proof is looked into. In a folder, proofs without their files are reported too, and so is each difference from its manifest. Unless --offline is given, " +
        "the notary is also asked whether the record was superseded or revoked; if it cannot be reached, the verdict " +
        "is given without that and says so.\n\n" +
        "Without a trust file, a notary's keys are pinned at first contact, and a notary that you name vouches only for " +
        "its own papers. A proof of a notary that you have never reached can be verified, but is never in force.",
    )
    .argument("<path...>", 'files, folders, quoted globs, or "-" for standard input');
  addOptions(command, flags);
  addExamplesHelp(command, {
    "attestry verify deed.pdf --in-force": "before you rely on it: is it genuine, and does it hold today?",
    "attestry verify deed.pdf": "is it genuine? A true copy of a released mortgage passes too",
    "attestry verify deed.pdf --offline --trust court.json": "for a court's expert: no network, and agreed trust",
    "attestry verify declaration.pdf --key mother.pem": "a paper behind a step of a record that is not public",
    "attestry verify scans/ --proof proofs --in-force --json": "a whole folder; JSON for a script",
    "attestry verify release.mp4 --original cam-7.mp4": "makes the redaction again, and compares",
    "attestry verify - --proof deed.pdf.proof < deed.pdf": "from standard input",
  });
  addExitCodesHelp(
    command,
    "0 all verified · 1 a negative verdict; with --in-force also ended or disputed · 2 wrong usage or an unreadable file · 3 unknown",
  );
  addNotesHelp(command, notes);
  setAction(command, (context, options: Omit<Options, "isFolderServer">, paths: readonly string[]) =>
    verifyPaths(context, { ...options, isFolderServer: command.getOptionValueSource("server") === "config" }, paths),
  );
}

async function verifyPaths({ output }: CommandContext, options: Options, paths: readonly string[]): Promise<ExitCode> {
  if (options.offline && (options.server ?? options.ledger) !== undefined)
    throw new AttestryError("USAGE", "--offline uses no network, so it excludes --server and --ledger.");
  if (paths.includes(standardInput) && paths.length > 1)
    throw new AttestryError("USAGE", 'Standard input ("-") cannot be combined with other paths.');
  for (const name of ["revision", "original"] as const)
    if (options[name] !== undefined && (!isOneFile(paths) || paths[0] === standardInput))
      throw new AttestryError("USAGE", `--${name} accepts one file.`);
  if ((options.nonce ?? options.audience) !== undefined && !isOneFile(paths))
    throw new AttestryError("USAGE", "--nonce and --audience accept one file, a credential.");
  if (options.manifest && paths[0] === standardInput)
    throw new AttestryError("USAGE", "--manifest accepts folders, mails and ZIP archives.");
  const locateProof = createProofLocator(paths, options.proof);
  const verifyContext = await createVerifyContext(options, isOneFile(paths) ? reachNotary : reachNotaryForMany, output);
  if (verifyContext.notaries?.length === 1) verifyContext.notaries[0]?.reach(); // connects to the notary while the first file is hashed
  const cache = isOneFile(paths) ? undefined : createVerifyCache();
  if (paths[0] !== standardInput) return verifyFiles(paths, options, locateProof, { ...verifyContext, cache }, output);
  const input = { ...(await readStandardInput()), path: undefined, nonce: options.nonce, audience: options.audience };
  const report = await verifyHashedFile(input, locateProof(undefined), verifyContext);
  printReport(standardInput, report, output, options.verbose ? "all" : "brief");
  return exitCodeOf(report, options.inForce === true);
}

/** @throws USAGE when one proof is named for several files */
function createProofLocator(
  paths: readonly string[],
  proofOption: string | undefined,
): (file: FoundFile | undefined) => ProofLocation | undefined {
  if (proofOption === undefined || isKind(proofOption, "folder"))
    return (file) =>
      file && {
        path: withExportedFallback(findProofInFolder(proofOption, file, proofPathFor(file))),
        isRequired: false,
        folder: proofOption,
      };
  if (paths.length > 1 || isKind(paths[0], "folder")) {
    if (!existsSync(proofOption))
      throw new AttestryError("USAGE", `--proof: there is no folder ${resolve(proofOption)}.`);
    throw new AttestryError(
      "USAGE",
      "--proof names a single file's proof. For several files, name the folder with their proofs.",
    );
  }
  return () => ({ path: proofOption, isRequired: true });
}

function isKind(path: string | undefined, kind: "file" | "folder"): boolean {
  const stats = statSync(path ?? "", { throwIfNoEntry: false });
  return (kind === "file" ? stats?.isFile() : stats?.isDirectory()) ?? false;
}

function isOneFile(paths: readonly string[]): boolean {
  return paths.length === 1 && (paths[0] === standardInput || isKind(paths[0], "file"));
}

async function createVerifyContext(
  options: Options,
  contactNotary: typeof reachNotary,
  output: Output,
): Promise<VerifyContext> {
  const pins = loadPinStore(dataFolder(options.data));
  const trust = await readTrustOptions(options);
  if (options.offline) return { pins, trust };
  const urls = options.ledger?.map(nodeUrl);
  const ledgers = urls && (await import("@attestry/ledger/evm-node")).openLedgerNodes(urls);
  const timeoutSeconds = parseWholeNumber(options.timeout, "--timeout", 1, 3600);
  const hasCredentials = (options.key ?? options.tokenFile) !== undefined;
  const { server, isFolderServer, publicUrl } = options;
  const own = isFolderServer && server !== undefined ? { url: server, publicUrl } : undefined;
  const choices = chooseNotaries({ server: own ? undefined : server, trust, own, hasCredentials });
  const headers = hasCredentials
    ? await (await import("../register/party-session.ts")).createViewerHeaders(options, output)
    : {};
  const notaries = withConnections(choices, (url) => {
    const failFastFetch = createFailFastFetch(() => {
      if (!process.stderr.isTTY || output.json) return;
      process.stderr.write("\r\x1b[2K"); // clears the progress line
      output.note(`Waiting up to ${timeoutSeconds} s for the notary at ${url} …`);
    });
    return contactNotary({ url, timeout: timeoutSeconds * 1000, fetch: failFastFetch, viewer: async () => headers });
  });
  return { pins, trust, ledgers, notaries };
}

async function verifyFiles(
  paths: readonly string[],
  options: Options,
  locateProof: (file: FoundFile) => ProofLocation | undefined,
  verifyContext: VerifyContext,
  output: Output,
): Promise<ExitCode> {
  const {
    proof,
    exclude,
    revision: revisionPath,
    original: originalPath,
    manifest,
    nonce,
    audience,
    verbose,
  } = options;
  const mustBeInForce = options.inForce === true;
  await reportUnmatchedExcludes(paths, exclude, output);
  const isDetailed = isOneFile(paths);
  const levelOf = (isOnlyFile: boolean): DetailLevel => {
    if (verbose) return "all";
    return isOnlyFile ? "brief" : "hash";
  };
  const progress = createProgress("Verifying", !output.json);
  const summary = createVerifySummary(verifyContext.trust !== undefined, mustBeInForce);
  const outdatedByFingerprint = new Map<string, FileReport>();
  const count = (file: string, report: FileReport, level: DetailLevel): void => {
    printReport(file, report, output, level);
    summary.add(exitCodeOf(report, mustBeInForce), report);
    if (report.outdatedTrust) outdatedByFingerprint.set(report.outdatedTrust.fingerprint, report);
  };
  const skippedPaths: string[] = [];
  let comparisonExitCode: ExitCode = 0;
  const fail = (path: string, error: AttestryError): void => {
    progress.clear();
    summary.add(error.facts.exit);
    if (output.json) output.printJson({ file: path, error: { code: error.code, message: error.message } });
    else printError(error, output);
  };
  countTotalsInBackground(progress, walkFiles(paths, { onProblem() {}, onSkipped() {} }, undefined, exclude));
  const proofsFolder = isKind(proof, "folder") ? proof : undefined;
  const inventory = createMissingFileTracker(
    paths.some((path) => isKind(path, "folder")) ? proofsFolder : undefined,
    exclude,
  );
  const manifests = createManifestTracker({ paths, exclude, requiresManifest: manifest === true });
  const clipReports = createClipReportTracker(paths);
  const recordingChains = createRecordingChains();
  const events = {
    onProblem: fail,
    onSkipped(path: string, reason: string): void {
      skippedPaths.push(path);
      progress.clear();
      if (!isProofFileName(path)) output.note(`  ${sanitize(path)} is skipped: ${reason}`);
    },
    onOrphanProof: inventory.addOrphanProof,
  };
  for await (const outcomes of mergeGroups(
    hashFiles(walkFiles(paths, events, proofsFolder, exclude), progress.addBytes),
  )) {
    for (const { file, digest } of outcomes) {
      inventory.addFile(proofPathFor(file), digest);
      manifests.addFile(file.path, digest);
    }
    for (const [{ path }, report] of await verifyGroup(outcomes, locateProof, verifyContext, { nonce, audience })) {
      progress.addFiles(1);
      progress.clear();
      if (!isDetailed && !isAttestryError(report) && report.statement?.isRecording)
        recordingChains.add(path, report.proof);
      if (isAttestryError(report)) fail(path, report);
      else if (manifests.defer(path, report)) clipReports.defer(path, report);
      else {
        for (const { path: name, ...itemReport } of listPrintedReports(path, report)) {
          if (name !== path || report.contents === undefined) manifests.addDocument(name, name !== path);
          if (clipReports.defer(name, itemReport)) continue;
          count(name, itemReport, levelOf(isDetailed && name === path));
        }
        for (const line of report.container ? describeContainer(report.container) : []) output.line(sanitize(line));
        if (basename(path) === manifestName) output.note("To compare the files with this manifest, name its folder.");
        if (revisionPath !== undefined) saveRevision(path, report, revisionPath, output);
        if (originalPath !== undefined && report.verdict === "verified")
          comparisonExitCode = await (await import("../verify/check-original.ts")).checkOriginal(
            path,
            report.proof,
            originalPath,
            output,
          );
      }
    }
  }
  progress.finish();
  for (const { file, report } of inventory.listMissing()) count(file, report, levelOf(false));
  for (const [path, report] of await manifests.finish())
    if (isAttestryError(report)) fail(path, report);
    else count(path, report, levelOf(false));
  for (const { path, report, caveat } of clipReports.finish())
    if (caveat === undefined) count(path, report, levelOf(false));
    else {
      output.line(sanitize(caveat));
      output.printJson({ ...reportToJson(path, report), isCounted: false });
    }
  for (const file of recordingChains.findAfterGaps())
    output.note(`The recording that the device made before ${sanitize(file)} is not among these files.`);
  for (const pause of recordingChains.findPauses()) output.note(sanitize(describePause(pause)));
  if (summary.fileCount() === 0) throw nothingToVerifyError(skippedPaths[0]);
  for (const report of outdatedByFingerprint.values()) {
    const { formatOutdatedTrust } = await import("../trust/outdated-trust.ts");
    for (const line of formatOutdatedTrust(report, options.trust ?? "")) output.line(sanitize(line));
  }
  if (!isDetailed || summary.fileCount() > 1) for (const line of summary.formatLines()) output.line(line);
  return summary.exitCode() || comparisonExitCode;
}

/** Merges small groups of files that arrive within half a second, so that fewer requests go to the notary. */
async function* mergeGroups(groups: AsyncIterable<readonly HashOutcome[]>): AsyncGenerator<readonly HashOutcome[]> {
  const batch: HashOutcome[] = [];
  let batchStart = performance.now();
  for await (const group of groups) {
    if (batch.push(...group) < 8 * maxEntryStates && performance.now() - batchStart < 500) continue;
    yield batch.splice(0);
    batchStart = performance.now();
  }
  yield batch;
}

/** Verifies a group's files, several at a time, and returns the reports in the files' order. */
async function verifyGroup(
  outcomes: readonly HashOutcome[],
  locateProof: (file: FoundFile) => ProofLocation | undefined,
  verifyContext: VerifyContext,
  challenge: Pick<HashedExhibit, "nonce" | "audience">,
): Promise<readonly (readonly [FoundFile, FileReport | AttestryError])[]> {
  const results: (readonly [FoundFile, FileReport | AttestryError])[] = [];
  // Ledger nodes get a request for each file, so with them fewer files are verified at once.
  const concurrency = verifyContext.ledgers === undefined ? maxEntryStates : 16;
  const remaining = outcomes.entries();
  const verifyRemaining = async (): Promise<void> => {
    for (const [index, { file, digest, firstBytesHex, error }] of remaining) {
      const verification =
        digest &&
        verifyHashedFile(
          { ...challenge, path: file.path, digest, firstBytesHex },
          locateProof(file),
          verifyContext,
        ).catch(asAttestryError);
      results[index] = [file, (await verification) ?? asAttestryError(error)];
    }
  };
  await Promise.all(Array.from({ length: concurrency }, verifyRemaining));
  return results;
}

function printReport(file: string, report: FileReport, output: Output, level: DetailLevel): void {
  const attachmentLines = describeAttachments(report);
  output.line(
    [
      ...formatVerdictLines(file, report, output, level),
      ...formatDifferenceLines(report),
      ...attachmentLines.map((line) => `  ${sanitize(line)}`),
    ].join("\n"),
  );
  for (const warning of report.warnings.filter((text) => !attachmentLines.includes(text)))
    output.note(sanitize(warning));
  if (output.capturesValues) output.printJson(reportToJson(file, report));
}

function nothingToVerifyError(skippedPath: string | undefined): AttestryError {
  if (skippedPath === undefined || !skippedPath.endsWith(".proof"))
    return new AttestryError("USAGE", "There is no file to verify.");
  const file = skippedPath.slice(0, -".proof".length);
  return new AttestryError("USAGE", `${skippedPath} is a proof. Name its file: attestry verify ${quotePath(file)}`);
}

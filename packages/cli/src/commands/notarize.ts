/** `attestry notarize`: hashes and signs files, registers the statements, and writes each proof. */

import { basename, join } from "node:path";
import { AttestryError, manifestName, tidyText } from "@attestry/core";
import { parseScope } from "@attestry/core/internal/versions";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { checkWritable } from "../files/check-writable.ts";
import { excludeFlag } from "../files/exclude.ts";
import { hashStandardInput } from "../files/hash-file.ts";
import { reportUnmatchedExcludes } from "../files/unmatched-excludes.ts";
import { type FoundFile, standardInput, type WalkEvents, walkFiles } from "../files/walk-files.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { omitUndefined } from "../library/arguments.ts";
import { checkDeclarations } from "../notarize/check-declarations.ts";
import { revokerHelp } from "../notarize/check-may-revoke.ts";
import { checkClaimValues, connectIssuer } from "../notarize/connect-issuer.ts";
import type { FileEnding } from "../notarize/end-entries.ts";
import { withNotes, writeProof } from "../notarize/file-outcome.ts";
import { type NotarizeFilesOptions, notarizeFiles } from "../notarize/notarize-files.ts";
import { notarizePages } from "../notarize/pages.ts";
import { readEarlierFile } from "../notarize/read-earlier-file.ts";
import { registerFile } from "../notarize/register-file.ts";
import { createRunSummary, type RunSummary } from "../notarize/run-summary.ts";
import { storeFiles } from "../notarize/store-files.ts";
import { createUploadJournal } from "../notarize/upload-journal.ts";
import { addOptions, type OptionsOf, serverFlag } from "../option-table.ts";
import { requiredTokenOptions } from "../settings/administrator-token.ts";
import { dataFolder, serverUrl } from "../settings/cli-settings.ts";
import { addIdentityOptions, type IdentityOptions, isIdentityNamed, loadIdentity } from "../settings/identity.ts";
import { type HeldOutput, withCheckMarkRule } from "../terminal/check-marks.ts";
import { writeStdout } from "../terminal/output.ts";
import { countTotalsInBackground, createProgress } from "../terminal/progress.ts";

const flags = {
  ...serverFlag,
  "--data <dir>": "data folder with your key (default: $ATTESTRY_DATA or ~/.attestry)",
  "--out <dir>": "write the proofs into this folder instead, laid out like the files",
  "--subject <id>": {
    help: "number of the record that the file belongs to; no personal data (default: the file's hash)",
    parse: tidyText,
  },
  ...excludeFlag,
  "--manifest": `also notarize a list of the folder's files, ${manifestName}, so that verify notices a removed file`,
  "--list <file>": 'notarize the files of this table (CSV, .xlsx), with its columns "file" and "record"',
  "--columns <file,record>": "the names of those two columns, if the table has others",
  "--encoding <name>": "code page of a table that is not in Unicode, such as windows-1250",
  "--type <media-type>": "media type of the file (default: by its extension)",
  "--supersedes <proof>": "replace the file that this earlier proof covers; the record number is kept",
  "--all": "with --supersedes, also replace its earlier versions and its entries under other record numbers",
  "--only": "with --supersedes, replace only that proof's entry",
  "--trust <file>": `with --supersedes, ${revokerHelp}`,
  "--reason <text>": "why the earlier file or manifest is replaced; everyone who verifies it sees this",
  "--add-page": "add pages to an existing record",
  "--force": "register a file even if it has a proof; the record number is kept",
  "--revive": "put a revoked or replaced file back in force, or store an erased file again; name each file",
  "--store": "also store the files on the server, encrypted; resumes interrupted uploads",
  "--record-class <name>": "record class, which sets the retention of the stored files (attestry vault classes)",
  "--purpose <text>": "why the file is stored, for its chain of custody (default: storing)",
  "--token-file <file>":
    "file with your token, role creator (default: $ATTESTRY_TOKEN, or admin.token in the data folder)",
  "--json": "print one JSON object per file, each on its own line",
};

type Options = OptionsOf<typeof flags> & IdentityOptions;

const stdinProofName = "standard-input.proof";

const notes: readonly string[] = [
  "Folders are searched recursively. A file is skipped if it already has a proof, or if you have revoked or " +
    "replaced its content. A file that changed since its proof is reported, and is not notarized.",
  "Files with one record number are accepted together. A later file needs --add-page or --supersedes.",
  "An earlier proof is kept as FILE.proof.1, FILE.proof.2, and so on.",
  "In folders, symbolic links, proof files, .git, and temporary files of systems and office programs are skipped.",
  "In a BagIt bag, the proofs go into the folder attestry-proofs, so that the bag stays valid.",
  "After an interruption, run it again. A file may then be registered twice; both entries are valid.",
  "--list reads a table that is not in Unicode as Windows-1252.",
  "With --manifest, give a --reason if you removed or changed a file. --store does not store the manifest. To start " +
    "another case from a copy of the folder, first delete the copy's manifest and its proof.",
  'If a BagIt bag\'s own manifests list the proofs, update them after "proof refresh" or "renew".',
  "A card's PIN is tried only once. RSA keys cannot sign in registers.",
];

export function configure(command: Command): void {
  command
    .description(
      "Signs each file's hash with your key, registers the hash at the server, and writes the proof to FILE.proof. " +
        "The file itself stays on this machine, unless you add --store.",
    )
    .argument("[path...]", 'files, folders, quoted globs, or "-" for standard input');
  addOptions(command, flags);
  addIdentityOptions(command);
  addExamplesHelp(command, {
    "attestry notarize deed.pdf": "writes deed.pdf.proof",
    "attestry notarize case-1187/ --manifest": "with a signed list of its files",
    "attestry notarize --list scans/index.csv": "each file with its own record number",
    "attestry notarize scans/ 'video/*.mp4' --out proofs": "a whole folder and some videos; the proofs go to proofs/",
    "attestry notarize deed-2.pdf --supersedes deed.pdf.proof --reason 'boundary corrected'":
      "replaces an earlier record",
    "attestry notarize --store video/ --record-class bodycam --purpose 'case 2026-1187'":
      "also stores the files; run it again after an interruption",
    "attestry notarize - < deed.pdf > deed.pdf.proof": "from standard input; the proof goes to standard output",
  });
  addNotesHelp(command, notes);
  setAction(command, ({ output }, options: Options, paths: readonly string[]) =>
    withCheckMarkRule(output, (heldOutput) => notarize(heldOutput, options, paths)),
  );
}

async function notarize(output: HeldOutput, options: Options, paths: readonly string[]): Promise<ExitCode> {
  checkUsage(options, paths, output.json);
  checkDeclarations(options, paths);
  checkClaimValues(options);
  const listedFiles =
    options.list === undefined
      ? undefined
      : await (await import("../notarize/read-file-list.ts")).readFileList(options.list, options);
  const manifestModule = options.manifest ? await import("../notarize/notarize-manifest.ts") : undefined;
  manifestModule?.checkManifestFolder(paths[0] ?? "");
  if (paths[0] === standardInput && options.out !== undefined) checkWritable(join(options.out, stdinProofName));
  await reportUnmatchedExcludes(paths, options.exclude, output);
  const replaces = await readReplacedFile(options, paths);

  const server = serverUrl(options.server);
  const dataDir = dataFolder(options.data);
  let origin = "";
  const tokenOptions = options.store ? requiredTokenOptions(options, "a token with the role creator") : undefined;
  const connection = connectIssuer({ server, data: dataDir, tokenOptions }, options, (notary) =>
    loadIdentity(options, { dataDir, server, notary }, output),
  ).then((connected) => {
    origin = connected.origin;
    return connected;
  });
  const { out, subject, type: contentType, force, revive, addPage } = options;
  const isListed = options.manifest || undefined;
  const claims = omitUndefined({ out, subject, contentType, force, revive, addPage, replaces, isListed });
  const notarizeOptions = { ...claims, connection, isIssuerNamed: isIdentityNamed(options) };

  const progress = createProgress(options.store ? "Storing" : "Notarizing", !output.json);
  const isNamed = (path: string): boolean =>
    listedFiles !== undefined || replaces !== undefined || paths.includes(path);
  const summary = createRunSummary(output, progress, () => ({ server, origin }), {
    isNamed,
    onFailure: output.markFailed,
  });
  if (paths[0] === standardInput) return notarizeStandardInput(notarizeOptions, summary);

  async function* walk(events: WalkEvents, onManifest: (file: FoundFile) => void): AsyncGenerator<FoundFile> {
    for await (const file of listedFiles ?? walkFiles(paths, events, options.out, options.exclude))
      if (basename(file.path) === manifestName) onManifest(file);
      else yield file;
  }
  countTotalsInBackground(
    progress,
    walk({ onProblem() {}, onSkipped() {} }, () => {}),
  );
  const manifest = manifestModule?.startManifest(paths[0] ?? "", summary);
  const events = manifest ?? summary;
  const skipManifest = ({ path }: FoundFile): void =>
    events.walkEvents.onSkipped(path, "it is a manifest; --manifest updates it");
  const files = walk(events.walkEvents, manifest?.addManifest ?? skipManifest);
  const { recordClass, purpose = "storing" } = options;
  const journal = createUploadJournal(dataDir, server);
  const runFiles = listedFiles === undefined ? notarizePages : (await import("../notarize/list-pages.ts")).notarizeRows;
  const runOptions = { ...notarizeOptions, server, data: dataDir };
  const stopError = options.store
    ? await runFiles(
        storeFiles,
        files,
        { ...runOptions, journal, purpose, ...(recordClass && { recordClass }) },
        events.fileEvents,
      )
    : await runFiles(notarizeFiles, files, runOptions, events.fileEvents);
  await manifest?.finish({ ...runOptions, reason: options.reason, exclude: options.exclude });
  progress.finish();
  return summary.finish(stopError);
}

function checkUsage(options: Options, paths: readonly string[], isJson: boolean): void {
  const failUsage = (message: string): never => {
    throw new AttestryError("USAGE", message);
  };
  if (options.list === undefined) {
    if (paths.length === 0) failUsage("Name the files or folders to notarize, or a table of them with --list.");
    if ((options.columns ?? options.encoding) !== undefined) failUsage("--columns and --encoding require --list.");
  } else if ((paths[0] ?? options.subject ?? options.exclude) !== undefined)
    failUsage("--list names the files and their record numbers, so it excludes paths, --subject and --exclude.");
  if (paths.includes(standardInput) && paths.length > 1)
    failUsage('Standard input ("-") cannot be combined with other paths.');
  if (paths[0] === standardInput && options.out === undefined && (isJson || process.stdout.isTTY)) {
    failUsage(
      "The proof of standard input goes to standard output: redirect it to a file (> NAME.proof), or use --out DIR.",
    );
  }
  if (!options.store && (options.recordClass ?? options.purpose ?? options.tokenFile) !== undefined)
    failUsage("--record-class, --purpose and --token-file require --store.");
  if (options.store && paths.includes(standardInput))
    failUsage("--store requires files, since it may have to read them again.");
  if (options.manifest && (paths.length !== 1 || options.supersedes !== undefined))
    failUsage("--manifest accepts one folder, and excludes --list and --supersedes.");
  if (!options.manifest && (options.supersedes === undefined) !== (options.reason === undefined))
    failUsage("--supersedes and --reason require each other.");
  if (options.addPage && options.supersedes !== undefined) failUsage("--add-page and --supersedes exclude each other.");
  if (options.trust !== undefined && options.supersedes === undefined) failUsage("--trust requires --supersedes.");
  if ((options.all || options.only) && options.supersedes === undefined)
    failUsage("--all and --only require --supersedes.");
}

/** @throws USAGE unless the paths name exactly one file, since an entry has only one successor */
async function readReplacedFile(options: Options, paths: readonly string[]): Promise<FileEnding | undefined> {
  const { supersedes, reason = "", trust, out, exclude } = options;
  if (supersedes === undefined) return undefined;

  const ignore = { onProblem() {}, onSkipped() {} }; // the run itself reports these
  if (paths.length !== 1 || (await Array.fromAsync(walkFiles(paths, ignore, out, exclude))).length > 1)
    throw new AttestryError("USAGE", "--supersedes accepts one file: the one that replaces the earlier.");
  return { ...readEarlierFile(supersedes), reason, trust, scope: parseScope(options) };
}

async function notarizeStandardInput(options: NotarizeFilesOptions, summary: RunSummary): Promise<ExitCode> {
  const [connection, { digest }] = await Promise.all([options.connection, hashStandardInput()]);
  const registration = await registerFile(connection, digest, options);
  if (options.out === undefined) {
    writeStdout(registration.proof);
    return 0;
  }

  const file = { path: standardInput, relativePath: standardInput, proofPath: join(options.out, stdinProofName) };
  summary.fileEvents.onOutcome(file, withNotes(writeProof(file, options.out, digest, registration), registration));
  return summary.finish(undefined);
}

/** `attestry verify`: checks files against their proofs, and says what each verdict rests on. */

import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { standardInput } from "../files/walk-files.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import { addOptions } from "../option-table.ts";
import { withCheckMarkRule } from "../terminal/check-marks.ts";
import { withListedFolders } from "../verify/manifest-tracker.ts";
import { verifyStandardInput } from "../verify-command/standard-input.ts";
import { createVerifyContext } from "../verify-command/verify-context.ts";
import { verifyFiles } from "../verify-command/verify-files.ts";
import {
  checkVerifyOptions,
  createProofLocator,
  type VerifyOptions,
  verifyFlags,
} from "../verify-command/verify-options.ts";

const notes: readonly string[] = [
  "Without a trust file, a server's keys are pinned on first use, and --server is trusted only for its own " +
    "documents. No one vouches for a proof from a server that you have never contacted, so it does not pass.",
  "If an email (.eml) or ZIP archive has no proof, each document in it is verified. In a folder, the command also " +
    "reports proofs whose files are missing, and each difference from the folder's manifest.",
  "Only a run that exits with 0 prints check marks. In any other run, a dot marks each file or check that passed. " +
    "So the verdicts on several files appear after the first failure, or at the end. --json prints each one at once.",
  "A camera's ONVIF or Axis signature covers the first video track, but not sound or times. An Axis signature stays " +
    '"open" if it uses the first Axis format, or a hash other than SHA-256. AV1 is not read.',
  'C2PA is read in MP4, HEIC and JPEG. A C2PA signature stays "open" if it only extends an earlier signature, or ' +
    "hashes each fragment separately.",
  "For --original, use the version of ffmpeg that made the copy. Another version misses very faint changes, and " +
    "wrongly reports a copy with data tracks as different.",
  "--key and --token-file are used only with a server that you name, or with the server on this machine. They are " +
    "never used with a server that only the trust file names.",
  "A file that was registered over 1,024 times needs its proof. If a PDF has no proof, its last eight revisions " +
    "are looked up too.",
  'The unsigned custody report in a clip\'s folder does not affect the exit code. With --json it has "isCounted": false.',
  'With --json, a recording has "segments": what is missing, altered, moved, repeated or added, the gaps, and their ' +
    "unit; it may have isRemux and playback (docs/format/recording.md). A PDF with something appended has " +
    "revisionLength, the length of the registered part. A PDF whose end is missing has isCutShort. A deed that was " +
    "filed in a register has behindSteps and registeredBy.",
];

export function configure(command: Command): void {
  command
    .description(
      "Says whether you may rely on each file: it must be genuine, and in force today. The proof is FILE.proof, the file named with --proof, the proof inside " +
        "a PDF, or the proof that the server has for this content.\n\n" +
        "Unless you pass --offline, the command asks the server whether the file was replaced or revoked.",
    )
    .argument("<path...>", 'files, folders, quoted globs, or "-" for standard input');
  addOptions(command, verifyFlags);
  addExamplesHelp(command, {
    "attestry verify deed.pdf": "before you rely on it: is it genuine, and in force today?",
    "attestry verify deed.pdf --genuine": "for an archive: is it unchanged? A released mortgage passes too",
    "attestry verify deed.pdf --offline --trust court.json":
      "for an expert witness: no network, and an agreed trust file",
    "attestry verify declaration.pdf --key mother.pem": "a document filed with a change to a record that is not public",
    "attestry verify scans/ --proof proofs --json": "a whole folder; JSON for a script",
    "attestry verify release.mp4 --original cam-7.mp4": "repeats the redaction, and compares the result",
    "attestry verify - --proof deed.pdf.proof < deed.pdf": "from standard input",
  });
  addExitCodesHelp(
    command,
    "0 you may rely on all · 1 not genuine, ended or disputed · 2 wrong usage or an unreadable file · 3 could not be checked",
  );
  addNotesHelp(command, notes);
  setAction(command, (context, options: Omit<VerifyOptions, "isFolderServer">, paths: readonly string[]) =>
    verifyPaths(context, { ...options, isFolderServer: command.getOptionValueSource("server") === "config" }, paths),
  );
}

async function verifyPaths(
  { output }: CommandContext,
  options: VerifyOptions,
  namedPaths: readonly string[],
): Promise<ExitCode> {
  checkVerifyOptions(namedPaths, options);
  const paths = withListedFolders(namedPaths);
  const locateProof = createProofLocator(paths, options.proof);

  const context = await createVerifyContext(paths, options, output);

  const verify = paths[0] === standardInput ? verifyStandardInput : verifyFiles;
  return withCheckMarkRule(output, (heldOutput) => verify({ paths, options, locateProof, context }, heldOutput));
}

/**
 * `attestry proof`: updates proof files with newer evidence, and exports and checks proofs in the format of other logs.
 */

import { statSync } from "node:fs";
import { AttestryError, isAttestryError, isProofFileName } from "@attestry/core";
import { checkNotary, createNotaryClient, reachNotary } from "@attestry/core/client";
import { describeMirrorAge, describeWarning, formatIsoTime } from "@attestry/core/internal/report";
import { type Command, Option } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { asAttestryError } from "../file-errors.ts";
import { findFrozenReason } from "../files/frozen-pdf.ts";
import { readSealedPdf } from "../files/read-pdf.ts";
import { resolveProofPath } from "../files/read-proof.ts";
import { walkFiles } from "../files/walk-files.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import { addOptions, type OptionsOf, serverFlag, serverHelp } from "../option-table.ts";
import { dataFolder, parseWholeNumber, serverUrl } from "../settings/cli-settings.ts";
import { loadPinStore } from "../settings/pin-store.ts";
import { type HeldOutput, withCheckMarkRule } from "../terminal/check-marks.ts";
import { formatUtcTime } from "../terminal/format-time.ts";
import { printError, sanitize } from "../terminal/output.ts";
import { formatCount, trackProgress } from "../terminal/progress.ts";
import { type AbsenceOptions, proveAbsence } from "../verify/prove-absence.ts";
import { refreshProof } from "../verify/refresh-proof.ts";
import { checkProof, exportProof, type ProofCheckOptions, type ProofExportOptions } from "../verify/tlog-proof.ts";

const flags = {
  ...serverFlag,
  "--data <dir>": "folder with the pinned keys of known logs (default: $ATTESTRY_DATA or ~/.attestry)",
  "--max-age <seconds>": {
    help: "the maximum age of the status proof; the server reuses any newer one",
    defaultValue: "10",
  },
  "--no-status": "fetch no status proof",
  "--force": "also change a PDF with proof that a manifest, a bag or a proof elsewhere covers as a whole",
  "--json": "print one JSON object per proof, each on its own line",
};

type Options = OptionsOf<typeof flags>;

const refreshNotes: readonly string[] = [
  "It succeeds even for a revoked record, so verify afterwards.",
  "A status proof does not show whether the signer was revoked. For a redacted file, it says nothing about the " +
    "original.",
];

export function configure(command: Command): void {
  command.description("Updates proof files, and exchanges them with the tools of other transparency logs.");
  const refreshCommand = command
    .command("refresh")
    .summary("Adds what is new: cosignatures, anchors, time stamps, later statements, a status proof.")
    .description(
      "Fetches each proof again, checks that it proves the same entry, and replaces the old file. The server " +
        "cannot make a proof worse: an invalid one is refused, and evidence that only the old one has is kept. A status proof shows " +
        "offline that the entry had not been replaced or revoked at a stated time.",
    )
    .argument("<proof...>", "proof files, the files beside them, PDFs with proof, or folders");
  addOptions(refreshCommand, flags);
  addExamplesHelp(refreshCommand, {
    "attestry proof refresh deed.pdf.proof": "with the first anchor that covers it",
    "attestry proof refresh deed.sealed.pdf": "the proof inside a PDF, in place",
    "attestry proof refresh scans/": "every proof in the folder and below it",
  });
  addNotesHelp(refreshCommand, refreshNotes);
  setAction(refreshCommand, ({ output }, options: Options, paths: readonly string[]) =>
    withCheckMarkRule(output, (heldOutput) => refreshAll(heldOutput, options, paths)),
  );

  const absenceCommand = command
    .command("absence")
    .description("Proves that a register has no record of that number, or checks such a proof without a network.")
    .argument("<register>", "the register's name")
    .argument("<record>", "the number; the server ignores case, separators and leading zeros, so P-42 finds P-0042")
    .option("--out <file>", "save the proof")
    .addOption(
      new Option(
        "--proof <file>",
        "check this saved proof, without a server; it covers only the exact spelling",
      ).conflicts(["out", "server"]),
    )
    .option("--trust <file>", "trust file (default: the pinned keys of known logs)")
    .option("--server <url>", serverHelp)
    .option("--data <dir>", "folder with the pinned keys of known logs (default: $ATTESTRY_DATA or ~/.attestry)")
    .option("--json", "print the result as JSON");
  addExamplesHelp(absenceCommand, {
    "attestry proof absence land 9999 --out none.status": "asks the server, and saves its proof",
    "attestry proof absence land 9999 --proof none.status --trust court.json": "without a network",
  });
  addExitCodesHelp(
    absenceCommand,
    "0 there is no such record · 1 there is one, or the proof is not valid · 3 cannot tell",
  );
  setAction<AbsenceOptions>(absenceCommand, ({ output }, options, register, record) =>
    proveAbsence({ register: register as string, record: record as string }, options, output),
  );

  const exportCommand = command
    .command("export")
    .description("Writes a proof as C2SP tlog-proof. attestry verify reads that too.")
    .argument("<proof>", "a proof file, or the file beside it")
    .option("--out <file>", "where to write it (default: FILE.tlog-proof)")
    .option("--entry <file>", "also write the log's entry, which other tools hash as the leaf")
    .option("--force", "replace existing files")
    .option("--json", "print the result as JSON");
  addExamplesHelp(exportCommand, { "attestry proof export deed.pdf": "writes deed.pdf.tlog-proof" });
  setAction<ProofExportOptions>(exportCommand, async ({ output }, options, path) =>
    exportProof(path as string, options, output),
  );

  const checkCommand = command
    .command("check")
    .description("Checks a C2SP tlog-proof of any log: the entry is in the log, and enough witnesses cosigned.")
    .argument("<proof>", "a .tlog-proof file")
    .requiredOption("--policy <file>", "C2SP policy file with the logs and witnesses that you trust")
    .option("--entry <file>", "the log's entry, byte for byte (default: the statement in an exported proof)")
    .option("--json", "print the result as JSON");
  addExamplesHelp(checkCommand, {
    "attestry proof check release.tlog-proof --entry release.txt --policy vendor.policy": "without a network",
  });
  setAction<ProofCheckOptions>(checkCommand, ({ output }, options, path) =>
    checkProof(path as string, options, output),
  );
}

/**
 * The proof that a path names, or all proofs in a folder, including sealed PDFs. A sealed PDF with a proof file beside
 * it is skipped: that proof may cover the whole PDF, which must then not change.
 */
async function findProofsAt(path: string, onProblem: (path: string, error: AttestryError) => void): Promise<string[]> {
  if (!statSync(path, { throwIfNoEntry: false })?.isDirectory()) return [resolveProofPath(path)];
  const proofs: string[] = [];
  for await (const file of walkFiles([path], { onProblem, onSkipped() {}, onProof: (proof) => proofs.push(proof) }))
    try {
      if (/\.pdf$/i.test(file.path) && resolveProofPath(file.path) === file.path && readSealedPdf(file.path))
        proofs.push(file.path);
    } catch (error) {
      onProblem(file.path, asAttestryError(error));
    }
  if (proofs.length === 0) onProblem(path, new AttestryError("USAGE_FILE", `There is no proof in the folder ${path}.`));
  return proofs;
}

async function refreshAll(output: HeldOutput, options: Options, paths: readonly string[]): Promise<ExitCode> {
  const url = serverUrl(options.server);
  const contact = await reachNotary({ url });
  if ("error" in contact && contact.error.code === "UNSUPPORTED_SERVER") throw contact.error;
  // This pins the notary's keys, without which the status proofs would not count offline.
  const { warnings } = checkNotary(contact, loadPinStore(dataFolder(options.data)), undefined);
  for (const warning of warnings) output.note(sanitize(describeWarning(warning, {})));
  // If the notary cannot be reached, each proof gets its own error.
  const { notary, mirror } = "error" in contact ? { notary: createNotaryClient({ url }), mirror: undefined } : contact;
  const maxAgeSeconds = options.status ? parseWholeNumber(options.maxAge, "--max-age", 10, 31_536_000) : undefined;
  const exitCodes: ExitCode[] = [0];
  const fail = (path: string, error: AttestryError): void => {
    exitCodes.push(error.facts.exit);
    output.markFailed();
    if (output.json) output.printJson({ proof: path, error: { code: error.code, message: error.message } });
    else printError(error, output);
  };
  const proofPaths = (await Promise.all(paths.map((argument) => findProofsAt(argument, fail)))).flat();
  for (const path of trackProgress("Refreshing", proofPaths, output)) {
    try {
      const frozenReason = options.force || isProofFileName(path) ? undefined : await findFrozenReason(path, notary);
      if (frozenReason !== undefined) {
        output.printJson({ proof: path, changed: false, noStatus: frozenReason });
        output.line(sanitize(`= ${path}: not refreshed. ${frozenReason}`));
        continue;
      }
      const {
        isChanged,
        anchorCount,
        timeStampCount,
        currentAsOf: asOf,
        failureReason: noStatusReason,
        endState,
      } = await refreshProof(path, notary, options, maxAgeSeconds);
      const currentAsOf = asOf === undefined ? undefined : formatIsoTime(asOf);
      const mirrorAsOf = mirror && formatIsoTime(mirror.asOf);
      output.printJson({
        proof: path,
        changed: isChanged,
        anchors: anchorCount,
        timeStamps: timeStampCount,
        currentAsOf,
        mirrorAsOf,
        noStatus: noStatusReason,
        ended: endState,
      });
      const status = asOf === undefined ? "" : `, current as of ${formatUtcTime(asOf)}`;
      const evidenceText = `${formatCount(anchorCount, "ledger anchor")}, ${formatCount(timeStampCount, "time stamp")}`;
      output.line(
        sanitize(
          `${isChanged ? "✓" : "="} ${path}: ${isChanged ? "refreshed" : "nothing new"} (${evidenceText})${status}`,
        ),
      );
      if (endState !== undefined) output.line(`  The record is ${endState}. attestry verify says why.`);
      else if (asOf !== undefined && isBesideSealedPdf(path, paths)) output.line(innerProofNote);
      if (noStatusReason !== undefined) output.line(sanitize(`  No new status proof. ${noStatusReason}`));
    } catch (thrown) {
      fail(path, asAttestryError(thrown));
    }
  }
  if (mirror !== undefined) output.line(describeMirrorAge(mirror.asOf));
  return exitCodes.reduce((worst, exit) => (exit > worst ? exit : worst));
}

const innerProofNote =
  "  The proof inside the PDF is unchanged, and only that one can show offline that it is in force. Copy the PDF " +
  "alone into another folder, and refresh that copy with --force.";

/** @param namedPaths the command's arguments. The PDFs of a whole folder are not read for a note. */
function isBesideSealedPdf(proofPath: string, namedPaths: readonly string[]): boolean {
  const pdfPath = proofPath.replace(/\.proof$/, "");
  if (pdfPath === proofPath || ![proofPath, pdfPath].some((path) => namedPaths.includes(path))) return false;
  try {
    return readSealedPdf(pdfPath) !== undefined;
  } catch (error) {
    // A proof is refreshed without its file too.
    if (isAttestryError(error) && error.code === "USAGE_FILE") return false;
    throw error;
  }
}

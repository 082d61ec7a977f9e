/**
 * `attestry proof`: updates proof files with newer evidence, and exports and checks proofs in the format of other logs.
 */

import { statSync } from "node:fs";
import {
  AttestryError,
  emptyTrust,
  isAttestryError,
  isProofFileName,
  type ProofFile,
  parseProofFile,
  type Trust,
  verify,
  withInheritedReceipts,
} from "@attestry/core";
import {
  checkNotary,
  createNotaryClient,
  entryIndexesOf,
  findInherited,
  findProof,
  type NotaryClient,
  reachNotary,
  trustEntriesForPin,
  withinRate,
} from "@attestry/core/client";
import { hasNewEvidence, hasNewerKeys, mergeProofs } from "@attestry/core/internal/merge-proofs";
import { describeMirrorAge, describeWarning, formatIsoTime } from "@attestry/core/internal/report";
import { type Command, Option } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { asAttestryError } from "../file-errors.ts";
import { findFrozenReason } from "../files/frozen-pdf.ts";
import { readSealedPdf, replaceSealedProof } from "../files/read-pdf.ts";
import { parseProofAt, readProofBytes, resolveProofPath } from "../files/read-proof.ts";
import { walkFiles } from "../files/walk-files.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import { addOptions, type OptionsOf, serverFlag, serverHelp } from "../option-table.ts";
import { dataFolder, parseWholeNumber, serverUrl } from "../settings/cli-settings.ts";
import { loadPinStore } from "../settings/pin-store.ts";
import { type HeldOutput, withCheckMarkRule } from "../terminal/check-marks.ts";
import { formatUtcTime } from "../terminal/format-time.ts";
import { printError, sanitize } from "../terminal/output.ts";
import { formatCount, trackProgress } from "../terminal/progress.ts";
import { type AddStatusResult, addStatus } from "../verify/add-status.ts";
import { type AbsenceOptions, proveAbsence } from "../verify/prove-absence.ts";
import {
  checkProof,
  encodeAsTlogProof,
  exportProof,
  type ProofCheckOptions,
  type ProofExportOptions,
} from "../verify/tlog-proof.ts";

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

interface RefreshResult extends Omit<AddStatusResult, "proof"> {
  readonly isChanged: boolean;
  readonly anchorCount: number;
  readonly timeStampCount: number;
  /** Set if the refreshed proof shows that the statement was revoked or superseded. */
  readonly endState: "revoked" | "superseded" | undefined;
}

/** @param maxAgeSeconds the maximum age of the status proof to add; undefined to add no status proof */
async function refreshProof(
  path: string,
  notary: NotaryClient,
  options: Options,
  maxAgeSeconds: number | undefined,
): Promise<RefreshResult> {
  const bytes = readProofBytes(path);
  const oldProof = parseProofAt(path, bytes);
  const report = await verify({ proof: bytes, trust: pinnedTrustFor([oldProof], options).trust });
  const indexes = entryIndexesOf(oldProof, report);
  if (indexes.length === 0)
    throw new AttestryError("NOT_FOUND", `${path} has no receipt, so its entry is unknown. Notarize the file again.`);
  const fetchedBytes = await fetchProof(notary, oldProof, indexes);
  if (fetchedBytes === undefined)
    throw new AttestryError(
      "NOT_FOUND",
      `That server does not have the statement of ${path} as entry ${indexes.join(" or ")}.`,
    );
  const freshProof = parseProofFile(fetchedBytes);
  const faultOf = (proof: Uint8Array): Promise<string | undefined> => findFault(proof, [oldProof, freshProof], options);
  const fault = await faultOf(fetchedBytes);
  if (fault !== undefined) throw new AttestryError("VERIFY_UNTRUSTED", `The server's proof is refused: ${fault}`);
  // A damaged proof is replaced as a whole. A proof that is only outdated (signed by an earlier log, or with keys that
  // were since stolen) keeps its cosignatures, anchors and segments, because it may hold their only copy.
  const isOutdated =
    hasNewerKeys(freshProof, oldProof) || oldProof.receipts.some(({ claims }) => !isOfLog(freshProof, claims.iss));
  const keepsOldEvidence = (await faultOf(bytes)) === undefined || (report.verdict !== "invalid" && isOutdated);
  let mergedBytes: Uint8Array = fetchedBytes;
  if (keepsOldEvidence) {
    const source = await refreshSource(oldProof, notary, options);
    const hasNews = source !== oldProof.source || hasNewEvidence(freshProof, oldProof);
    mergedBytes = hasNews ? mergeProofs({ ...oldProof, source }, freshProof) : bytes;
  }
  const { trust } = pinnedTrustFor([oldProof, freshProof], options);
  const { proof: newBytes, ...status } =
    maxAgeSeconds === undefined
      ? { proof: mergedBytes }
      : await addStatus(mergedBytes, freshProof, { notary, trust, maxAgeSeconds });
  const isChanged = newBytes !== bytes;
  if (isChanged && !replaceSealedProof(path, newBytes))
    writeFileAtomic(path, path.endsWith(".tlog-proof") ? encodeAsTlogProof(newBytes) : newBytes, { durable: true });
  const { receipts } = parseProofFile(newBytes);
  const countEvidence = (list: "anchors" | "timeStamps"): number =>
    withInheritedReceipts(receipts).reduce((total, { evidence }) => total + (evidence[list]?.length ?? 0), 0);
  const { verdict } = isChanged ? await verify({ proof: newBytes, trust }) : report;
  const endState = verdict === "revoked" || verdict === "superseded" ? verdict : undefined;
  return {
    ...status,
    isChanged,
    endState,
    anchorCount: countEvidence("anchors"),
    timeStampCount: countEvidence("timeStamps"),
  };
}

/** The proof of a redacted copy's original. It stays the same value unless the notary has sound, new evidence. */
async function refreshSource(
  { source }: ProofFile,
  notary: NotaryClient,
  options: Options,
): Promise<ProofFile["source"]> {
  if (source === undefined) return undefined;
  const bytes = await fetchProof(notary, source.proof, [...new Set(source.proof.receipts.map(({ index }) => index))]);
  if (bytes === undefined) return source;
  const fresh = parseProofFile(bytes);
  const isUseful =
    hasNewEvidence(fresh, source.proof) && (await findFault(bytes, [source.proof, fresh], options)) === undefined;
  return isUseful ? { ...source, bytes: mergeProofs(source.proof, fresh) } : source;
}

function isOfLog({ receipts }: ProofFile, origin: string | undefined): boolean {
  return receipts.some(({ claims }) => claims.iss === origin);
}

/** @throws UNAVAILABLE_SERVER when the answer is not a proof, which says nothing about the entry */
async function fetchProof(
  notary: NotaryClient,
  oldProof: ProofFile,
  indexes: readonly number[],
): Promise<Uint8Array | undefined> {
  try {
    const found = await withinRate(() => findProof(notary, oldProof, indexes));
    if (found !== undefined) return found;
    const status = await withinRate(() => notary.status());
    const isOwnLog = oldProof.receipts.every(({ claims }) => claims.iss === status.origin);
    return isOwnLog ? undefined : await withinRate(() => findInherited(notary, status, oldProof));
  } catch (cause) {
    if (!isAttestryError(cause) || !cause.code.startsWith("MALFORMED_")) throw cause;
    const message = "The server's answer is not a proof. Check the server's URL.";
    throw new AttestryError("UNAVAILABLE_SERVER", message, { cause });
  }
}

/** The pinned keys of the logs that the proofs name. */
function pinnedTrustFor(
  proofs: readonly ProofFile[],
  options: Options,
): { readonly trust: Trust; readonly hasPins: boolean } {
  const pins = loadPinStore(dataFolder(options.data));
  const origins = new Set(proofs.flatMap(({ receipts }) => receipts.map(({ claims }) => claims.iss ?? "")));
  const logs = [...origins].flatMap((origin) => pins.find(origin) ?? []).flatMap(trustEntriesForPin);
  return { trust: { ...emptyTrust, logs }, hasPins: logs.length > 0 };
}

/**
 * Returns why the proof is not valid under the logs' pinned keys or, if none are pinned, why it is inconsistent.
 * Undefined if nothing is wrong.
 */
async function findFault(
  proof: Uint8Array,
  relatedProofs: readonly ProofFile[],
  options: Options,
): Promise<string | undefined> {
  const { trust, hasPins } = pinnedTrustFor(relatedProofs, options);
  const { verdict, summary } = await verify({ proof, trust });
  return verdict === "invalid" || (hasPins && verdict === "untrusted") ? summary : undefined;
}

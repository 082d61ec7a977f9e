/** `attestry seal`: notarizes PDFs, and writes a copy of each with its proof inside. */

import { existsSync, statSync } from "node:fs";
import { join, resolve, sep } from "node:path";
import { AttestryError, encodeHex, equalBytes, keyThumbprint, sha256, tidyText } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { settingGroups } from "@attestry/platform/internal/settings-schema";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { asAttestryError } from "../file-errors.ts";
import { excludeFlag } from "../files/exclude.ts";
import { readSealedPdf } from "../files/read-pdf.ts";
import { reportUnmatchedExcludes } from "../files/unmatched-excludes.ts";
import { type FoundFile, walkFiles } from "../files/walk-files.ts";
import { fileIdentity } from "../files/write-file.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { askLogOriginsOnce } from "../notarize/ask-log-origins.ts";
import { checkDeclarations } from "../notarize/check-declarations.ts";
import { connectIssuer } from "../notarize/connect-issuer.ts";
import type { IssuerConnection } from "../notarize/issuer-connection.ts";
import { hashEach, hasOnlyThese } from "../notarize/pages.ts";
import { createPdfAdditions } from "../notarize/pdf-additions.ts";
import { isFatalForRun } from "../notarize/register-statements.ts";
import {
  replacesInputError,
  type SealFileOptions,
  type SealResult,
  sealedPathOf,
  sealFile,
} from "../notarize/seal-file.ts";
import { addOptions, type OptionsOf, serverFlag } from "../option-table.ts";
import { checkText, dataFolder, serverUrl } from "../settings/cli-settings.ts";
import { addSettings } from "../settings/folder-settings.ts";
import {
  addIdentityOptions,
  type IdentityOptions,
  isIdentityNamed,
  issuerKeyPath,
  loadIdentity,
} from "../settings/identity.ts";
import { loadPdfCertificate, type PdfCertificateOptions } from "../settings/pdf-certificate.ts";
import { type HeldOutput, withCheckMarkRule } from "../terminal/check-marks.ts";
import { type Output, printError, sanitize } from "../terminal/output.ts";
import { trackProgress } from "../terminal/progress.ts";
import { findInnerSealWarnings } from "../verify/inner-seals.ts";

const flags = {
  "--out <path>": "the PDF with proof; for several, the folder to write them into under their own names",
  "--subject <id>": { help: "number of the record; no personal data (default: the file's hash)", parse: tidyText },
  "--print-address <url>": "print a link into this portal, and its QR code, below the first page",
  ...excludeFlag,
  "--add-page": "the PDFs are further pages of a record whose number already has a file",
  "--force": "overwrite existing files, but never an original; the record number is kept",
  "--revive": "put a revoked or replaced PDF back in force; name each file",
  ...serverFlag,
  "--data <dir>": "data folder with your key (default: $ATTESTRY_DATA or ~/.attestry)",
  "--json": "print one JSON object per file, each on its own line",
};

type Options = OptionsOf<typeof flags> & IdentityOptions & PdfCertificateOptions;

const notes: readonly string[] = [
  "The proof in an encrypted PDF can be read without the password.",
  '"attestry proof refresh" replaces the proof inside, and so changes the file\'s hash.',
  "A PAdES signature validates offline until the time stamp authority's certificate expires: after 20 years for a " +
    "server's own.",
  "Each signed file carries its certificates' status: an OCSP answer, or a revocation list of up to 8 MiB. The " +
    "status is cached for an hour.",
  "To validate a PDF from Word with pyHanko, turn off its strict parsing.",
];

export function configure(command: Command): void {
  command
    .description(
      "Notarizes each PDF, and writes NAME.sealed.pdf: the original, byte for byte, with its proof inside. " +
        "That one file is all that a verifier needs. The original is not changed, and never leaves this machine.\n\n" +
        "A PDF with a proof file beside it gets that proof, and is not registered again, unless you made that proof " +
        "at another server. In folders, only files named *.pdf are sealed.\n\n" +
        "With --pdf-certificate the copy also gets a PAdES signature, which PDF readers show. Such a copy, and one " +
        "with a printed URL, always gets its own entry, which ends when the original is revoked or replaced.",
    )
    .argument("<path...>", "PDFs, folders, or quoted globs");
  addOptions(command, flags);
  addSettings(addIdentityOptions(command), [settingGroups.pdf]);
  addExamplesHelp(command, {
    "attestry seal deed.pdf --subject 2026-4711": "writes deed.sealed.pdf",
    "attestry seal scans/ --out sealed/": "every PDF in the folder and below it",
    "attestry seal deed.pdf --pdf-certificate agency.pem --pdf-key agency.key": "also signed for PDF readers",
  });
  addNotesHelp(command, notes);
  setAction(command, ({ output }, options: Options, paths: readonly string[]) =>
    withCheckMarkRule(output, (heldOutput) => seal(heldOutput, options, paths)),
  );
}

async function seal(output: HeldOutput, options: Options, paths: readonly string[]): Promise<ExitCode> {
  checkText("--subject", options.subject);
  checkDeclarations(options, paths);
  const exitCodes: ExitCode[] = [];
  const fail = (file: string, error: AttestryError): void => {
    exitCodes.push(error.facts.exit);
    output.markFailed();
    if (output.json) output.printJson({ file, status: "failed", error: { code: error.code, message: error.message } });
    else printError(error, output);
  };
  await reportUnmatchedExcludes(paths, options.exclude, output);
  // The list is complete before anything is written, since the copies may go into the same folders.
  const allFiles = await Array.fromAsync(
    walkFiles(paths, { onProblem: fail, onSkipped() {} }, undefined, options.exclude),
  );
  const isInOutputFolder = (path: string): boolean =>
    options.out !== undefined && (resolve(path) + sep).startsWith(resolve(options.out) + sep);
  const isEarlierCopy = (path: string): boolean => isInOutputFolder(path) && !paths.some(isInOutputFolder);
  const files = allFiles.filter(({ path }) => paths.includes(path) || (/\.pdf$/i.test(path) && !isEarlierCopy(path)));
  if (files.length + exitCodes.length === 0) throw new AttestryError("USAGE", "There is no PDF to seal.");
  const outputPathOf = createOutputNamer(options.out, paths.length === 1 && files[0]?.path === paths[0]);
  const inputPathByIdentity = new Map(allFiles.map(({ path }) => [fileIdentity(path), path]));
  /** Whether writing `out` would overwrite another input file. Only an earlier run's sealed copy may be overwritten. */
  const isOtherOriginal = (out: string, source: string): boolean => {
    const input = inputPathByIdentity.get(fileIdentity(out) ?? "");
    if (input === undefined || fileIdentity(input) === fileIdentity(source)) return false;
    return !((options.out === undefined || isEarlierCopy(input)) && readSealedPdf(input) !== undefined);
  };
  let connection: Promise<IssuerConnection> | undefined;
  const connect = (): Promise<IssuerConnection> => (connection ??= openConnection(options, output));
  const isIssuerExplicit = isIdentityNamed(options);
  const additions = await createPdfAdditions(await loadPdfCertificate(options), options);
  const reuse = isIssuerExplicit
    ? { fetchLogOrigins: async () => (await connect()).logOrigins }
    : reuseWithDefaultKey(options, connect, output);
  const sealOptions = { ...options, ...reuse, server: serverUrl(options.server), connect, isIssuerExplicit, additions };
  const sealPage = createPageSealer(files, sealOptions, connect);
  for (const file of trackProgress("Sealing", files, output)) {
    try {
      const out = outputPathOf(file);
      if (options.force && isOtherOriginal(out, file.path)) throw replacesInputError(file.path, out);
      const overwritten = options.force && existsSync(out) ? readSealedPdf(out)?.original : undefined;
      const result = await sealPage(file.path, out);
      printResult(file.path, result, output);
      if (overwritten !== undefined && !equalBytes(sha256(overwritten), result.digest))
        output.note(sanitize(`! ${out} held another sealed version. Overwriting a file does not revoke that version.`));
      for (const warning of await findInnerSealWarnings(result.out, options)) output.note(sanitize(warning));
    } catch (thrown) {
      await connection; // throws if connecting failed, which would affect every file
      const error = asAttestryError(thrown);
      if (isFatalForRun(error)) throw error;
      fail(file.path, error);
    }
  }
  return Math.max(0, ...new Set(exitCodes)) as ExitCode;
}

/** PDFs that are sealed together may share a record number, by the rule of `notarizePages`. */
function createPageSealer(
  files: readonly FoundFile[],
  options: SealFileOptions,
  connect: () => Promise<IssuerConnection>,
): (path: string, out: string) => Promise<SealResult> {
  const { subject } = options;
  let isOwnNumber: boolean | undefined;
  return async (path, out) => {
    try {
      return await sealFile(path, out, { ...options, addPage: options.addPage || isOwnNumber });
    } catch (error) {
      if (subject === undefined || !hasCode("POLICY_NUMBER_TAKEN")(error)) throw error;
      isOwnNumber ??= await hasOnlyThese(await connect(), subject, hashEach(files));
      if (!isOwnNumber) throw error;
      return sealFile(path, out, { ...options, addPage: true });
    }
  };
}

/** Putting somebody else's proof into its PDF needs neither a key nor a notary, so neither is demanded for it. */
function reuseWithDefaultKey(
  options: Options,
  connect: () => Promise<IssuerConnection>,
  output: Output,
): Pick<SealFileOptions, "fetchLogOrigins" | "isOwnKey"> {
  if (!existsSync(issuerKeyPath(dataFolder(options.data)))) return {};
  async function readOwnThumbprint(): Promise<Uint8Array | undefined> {
    const connection = await connect().catch(fallbackIf(hasCode("USAGE_PASSPHRASE"), undefined));
    if (connection === undefined)
      output.note("Your key is locked, so another server's proofs count without a check of who signed them.");
    return connection && keyThumbprint(connection.identity.signer.publicKey);
  }
  let ownThumbprint: ReturnType<typeof readOwnThumbprint> | undefined;
  return {
    fetchLogOrigins: askLogOriginsOnce(serverUrl(options.server), output),
    async isOwnKey(thumbprint) {
      ownThumbprint ??= readOwnThumbprint();
      const own = await ownThumbprint;
      return own !== undefined && equalBytes(thumbprint, own);
    },
  };
}

/** The returned function throws CONFLICT_EXISTS if two files get the same output path, even with --force. */
function createOutputNamer(out: string | undefined, isOneFile: boolean): (file: FoundFile) => string {
  const isFolder = (path: string): boolean =>
    /[\\/]$/.test(path) || statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
  if (out !== undefined && isOneFile && !isFolder(out)) return () => out;
  const usedPaths = new Set<string>();
  return ({ path, relativePath }) => {
    const target = out === undefined ? sealedPathOf(path) : join(out, relativePath);
    if (usedPaths.has(target))
      throw new AttestryError(
        "CONFLICT_EXISTS",
        `${path} and another file would both become ${target}. Seal it separately.`,
      );
    usedPaths.add(target);
    return target;
  };
}

function openConnection(options: Options, output: Output): Promise<IssuerConnection> {
  const server = serverUrl(options.server);
  const dataDir = dataFolder(options.data);
  return connectIssuer({ server, data: dataDir }, {}, (notary) =>
    loadIdentity(options, { dataDir, server, notary }, output),
  );
}

function printResult(
  file: string,
  { status, out, digest, index, hasAddress, obstacle: addressObstacle }: SealResult,
  output: Output,
): void {
  output.printJson({ file, status, out, hash: encodeHex(digest), index, hasAddress });
  if (status === "sealed")
    output.line(`${output.style("green", "✓")} ${sanitize(`${file} → ${out}`)} (entry ${index})`);
  else output.line(sanitize(`  ${file} is sealed already${out === file ? "" : `, as ${out}`}`));
  if (addressObstacle !== undefined)
    output.line(`  The URL was not printed: a changed page would ${obstacleEffects[addressObstacle]}.`);
}

const obstacleEffects: Readonly<Record<NonNullable<SealResult["obstacle"]>, string>> = {
  signature: "break its earlier signature",
  usage_rights: "end the usage rights that Adobe's readers give this form",
};

/** `attestry container`: packs files with their proofs into one signed ASiC-E container. */
import { existsSync, statSync } from "node:fs";
import { crc32 } from "node:zlib";
import { AttestryError, manifestName, openSealedPdf, sha256 } from "@attestry/core";
import { checkFitsContainer, encodeAsic, type PackedFile } from "@attestry/core/internal/asic";
import { settingGroups } from "@attestry/platform/internal/settings-schema";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { checkWritable } from "../files/check-writable.ts";
import { defaultProofPath } from "../files/proof-location.ts";
import { readProofBytes } from "../files/read-proof.ts";
import { type FoundFile, walkFiles } from "../files/walk-files.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { addExamplesHelp } from "../help.ts";
import { type ContainerManifestOptions, withManifest } from "../notarize/container-manifest.ts";
import { readProofStatus } from "../notarize/proof-status.ts";
import { serverHelp } from "../option-table.ts";
import { readBytes, serverUrl } from "../settings/cli-settings.ts";
import { addSettings } from "../settings/folder-settings.ts";
import { addIdentityOptions } from "../settings/identity.ts";
import { loadPdfCertificate, type PdfCertificateOptions } from "../settings/pdf-certificate.ts";
import { quotePath, sanitize } from "../terminal/output.ts";

interface Options extends PdfCertificateOptions, ContainerManifestOptions {
  readonly out: string;
}

export function configure(command: Command): void {
  command
    .description(
      "Packs notarized files of any kind, with their proofs, into one ASiC-E container that is signed with the agency's " +
        "certificate. Signature validators accept it, any ZIP program opens it, and attestry verify checks each file in it.\n\n" +
        "It also notarizes a manifest of the files with your key, and packs that. Only the manifest shows a recipient who " +
        "listed the files, and that they are all there.",
    )
    .argument("<path...>", "files, folders, or quoted globs")
    .requiredOption("--out <file>", "the container; its name ends in .asice")
    .option("--server <url>", serverHelp)
    .option("--data <dir>", "data folder with your key and settings (default: $ATTESTRY_DATA or ~/.attestry)")
    .option("--json", "print one JSON object");
  addSettings(addIdentityOptions(command), [settingGroups.pdf]);
  addExamplesHelp(command, {
    "attestry container plat.tiff --out plat.asice --pdf-certificate agency.pem --pdf-key agency.key":
      "one file to send",
  });
  setAction(command, pack);
}

async function pack({ output }: CommandContext, options: Options, paths: readonly string[]): Promise<ExitCode> {
  const { out } = options;
  if (!/\.asice$/i.test(out)) throw new AttestryError("USAGE", "--out takes a name that ends in .asice.");
  if (existsSync(out)) throw new AttestryError("CONFLICT_EXISTS", `${out} exists. Name another file with --out.`);
  checkWritable(out);
  const certificate = await loadPdfCertificate(options);
  if (certificate === undefined)
    throw new AttestryError(
      "USAGE",
      "A container is signed. Name the agency's certificate: --pdf-certificate, --pdf-key.",
    );
  const onProblem = (_path: string, error: AttestryError): never => {
    throw error;
  };
  const files = await Array.fromAsync(walkFiles(paths, { onProblem, onSkipped() {} }));
  if (files.length === 0) throw new AttestryError("USAGE", "There is no file to pack.");
  checkFitsContainer(
    files.length,
    files.reduce((sum, { path }) => sum + statSync(path).size, 0),
  );
  const { createPdfSigner, createNotaryStamper } = await import("@attestry/notary/internal/pades");
  const signer = createPdfSigner(certificate, createNotaryStamper(serverUrl(options.server)));
  const packedFiles = await withManifest(files.flatMap(packWithProof), options, output);
  writeFileAtomic(out, await encodeAsic(packedFiles, signer.signDetached, crc32), { durable: true });
  const hasManifest = packedFiles.some(({ name }) => name === manifestName);
  output.printJson({ out, files: files.map(({ relativePath }) => relativePath), hasManifest });
  const countText = files.length === 1 ? "1 file and its proof" : `${files.length} files and their proofs`;
  output.line(`${output.style("green", "✓")} ${sanitize(out)} has ${countText}.`);
  return 0;
}

/** @throws VERIFY_DIGEST unless the file has its proof beside or inside it */
function packWithProof(file: FoundFile): PackedFile[] {
  const name = file.relativePath.replaceAll("\\", "/");
  const bytes = readBytes(file.path);
  const path = defaultProofPath(file);
  if (readProofStatus(path, sha256(bytes), {}) === "proven")
    return [
      { name, bytes },
      { name: `${name}.proof`, bytes: readProofBytes(path) },
    ];
  if (!existsSync(path) && openSealedPdf(bytes) !== undefined) return [{ name, bytes }];
  const message = `${file.path} has no proof of its present content, so nothing was packed. Notarize it first: attestry notarize ${quotePath(file.path)}`;
  throw new AttestryError("VERIFY_DIGEST", message);
}

/** The library's `verifyFolder`. */
import { statSync } from "node:fs";
import { AttestryError, createVerifyCache, isAttestryError } from "@attestry/core";
import { worstStanding } from "@attestry/core/internal/standing";
import { hashFile } from "../files/hash-file.ts";
import { withExportedFallback } from "../files/read-proof.ts";
import { walkFiles } from "../files/walk-files.ts";
import { proofPathFor } from "../notarize/sign-file.ts";
import { createManifestTracker } from "../verify/manifest-tracker.ts";
import { checkOptions, checkString } from "./arguments.ts";
import type { FileInFolder, FolderVerification, VerifyFolderOptions } from "./types.ts";
import { toVerifyContext, verifyOptionKinds } from "./verify.ts";
import { verifyHashedFile } from "./verify-hashed-file.ts";

export async function verifyFolder(folder: string, options: VerifyFolderOptions): Promise<FolderVerification> {
  checkString(folder, "The folder's path");
  checkOptions(options, { ...verifyOptionKinds, proofs: "string", exclude: "string[]" });
  const folderError = (reason: string): AttestryError =>
    new AttestryError("USAGE_FILE", `${folder} ${reason}`, { data: { path: folder } });
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw folderError("is not a folder. For a file, call verifyFile.");
  const { proofs, exclude } = options;
  const context = { ...toVerifyContext(options), cache: createVerifyCache() };
  const manifests = createManifestTracker({
    paths: [folder],
    exclude,
    proofsFolder: proofs,
    requiresManifest: true,
    context,
  });
  const problems: AttestryError[] = [];
  const events = { onProblem: (_path: string, error: AttestryError) => void problems.push(error), onSkipped() {} };
  const documents: FileInFolder[] = [];
  for await (const file of walkFiles([folder], events, proofs, exclude)) {
    const { digest } = await hashFile(file.path);
    manifests.addFile(file.path, digest);
    const location = { path: withExportedFallback(proofPathFor(file)), isRequired: false, folder: proofs };
    const report = await verifyHashedFile({ path: file.path, digest }, location, context);
    if (manifests.defer(file.path, report)) continue;
    manifests.addDocument(file.path, report, false);
    documents.push({ ...report, path: file.path });
  }
  if (problems[0] !== undefined) throw problems[0];
  const manifestReports = (await manifests.finish()).map(([path, report]): FileInFolder => {
    if (isAttestryError(report)) throw report;
    return { ...report, path };
  });
  const files = [...manifestReports, ...documents];
  if (files.length === 0) throw folderError("has no file to verify.");
  const verdict = files.find((file) => file.verdict !== "verified")?.verdict ?? "verified";
  const standing = worstStanding(files.map((file) => file.standing));
  const isReliable = files.every((file) => file.isReliable);
  const isGenuine = files.every((file) => file.isGenuine);
  return {
    isReliable,
    isGenuine,
    verdict,
    standing,
    files,
    ...(files.some((file) => file.unanswered) && { unanswered: true }),
  };
}

/** Verifies one hashed file of any kind: a document, a credential, a guarded row or a recording. */
import { existsSync } from "node:fs";
import { pdfReader } from "../files/pdf.ts";
import { readProofBytes } from "../files/proof.ts";
import { standardInput } from "../files/walk.ts";
import { cameraSignature } from "../recording/camera.ts";
import { openRecordingNote } from "../recording/open.ts";
import { rehasher } from "../renew/rehash.ts";
import { readCredentialFile, withCredential } from "../verify/credential.ts";
import { withOwnProof } from "../verify/own-proof.ts";
import { withRestoreHint } from "../verify/restore-hint.ts";
import { verifyIfRow } from "../verify/row.ts";
import { proofOfVersion, withSameName } from "../verify/same-name.ts";
import { findSegments } from "../verify/segments.ts";
import { type FileReport, type VerifyContext, verifyByLookUp, verifyWithProof } from "../verify/verification.ts";

/** The expected path of a file's proof; `required` when the user named it, so that its absence is an error. */
export interface ProofLocation {
  readonly path: string;
  readonly required: boolean;
  /** The folder of proofs that the user named. */
  readonly folder?: string | undefined;
}

/**
 * @param path undefined for content that cannot be read again
 * @param start the file's first bytes (`HashedFile.start`), which tell whether it is a PDF or a video without opening
 *   it again
 */
export async function judgeFile(
  path: string | undefined,
  whole: Uint8Array,
  location: ProofLocation | undefined,
  verifying: VerifyContext,
  start?: string,
): Promise<FileReport> {
  const own = location?.required === false ? { ...location, path: proofOfVersion(location.path, whole) } : location;
  return withSameName(await judgeByProof(path, whole, own, verifying, start), location?.path, verifying);
}

async function judgeByProof(
  path: string | undefined,
  whole: Uint8Array,
  location: ProofLocation | undefined,
  given: VerifyContext,
  start: string | undefined,
): Promise<FileReport> {
  const verifying =
    path === undefined ? given : { ...given, rehash: rehasher(path, whole), readPdf: pdfReader(path, start) };
  const credential = await readCredentialFile(path);
  const digest = credential?.digest ?? whole;
  if (location === undefined || !(location.required || existsSync(location.path))) {
    const row = await verifyIfRow(path, given);
    if (row !== undefined) return { ...row, hash: whole };
    const found = await verifyByLookUp(digest, verifying, location?.folder === undefined ? undefined : location.path);
    const note = path !== undefined && found.verdict === "not_found" ? openRecordingNote(path) : undefined;
    const told = note === undefined ? found : { ...found, warnings: [...found.warnings, note] };
    return withCredential({ ...told, hash: whole }, credential);
  }
  const proof = readProofBytes(location.path);
  const verified = await verifyWithProof(
    proof,
    location.path,
    digest,
    verifying,
    await findSegments(proof, path, digest, given.cache),
  );
  const report = withRestoreHint(verified, location.path, path);
  const at = report.notAfter?.time ?? Date.now() / 1000;
  const camera = path && (await cameraSignature(path, verifying.trust, at, start));
  const told = { ...report, hash: whole, ...(camera && { camera }) };
  return withCredential(withOwnProof(told, path ?? standardInput, location.path, digest), credential);
}

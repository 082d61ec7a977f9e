/** Registers one file with a key: by itself, or in place of an earlier file. */
import { mediaTypeOf } from "@attestry/files/internal/media-type";
import { asAttestryError } from "../file-errors.ts";
import { findProofPathProblem } from "../files/check-writable.ts";
import { hashFile } from "../files/hash-file.ts";
import type { FoundFile } from "../files/walk-files.ts";
import { type EndingResult, endEntries, type FileEnding } from "./end-entries.ts";
import { type FileOutcome, toFailedOutcome, withNotes, writeProof } from "./file-outcome.ts";
import type { IssuerConnection } from "./issuer-connection.ts";
import { type RegisteredFile, registerOneFile } from "./register-statements.ts";
import { newProofPathFor, type StatementOptions, signDigest } from "./sign-file.ts";

export interface FileClaims extends Pick<StatementOptions, "subject" | "contentType" | "revive" | "addPage"> {
  /** As `StatementClaims.original`. */
  readonly original?: Uint8Array;
  readonly replaces?: FileEnding;
}

export type FileRegistration = RegisteredFile & Partial<EndingResult>;

/** @throws the server's refusal; as `endEntries` */
export async function registerFile(
  connection: IssuerConnection,
  digest: Uint8Array,
  claims: FileClaims,
): Promise<FileRegistration> {
  const { subject, contentType, revive, replaces } = claims;
  if (replaces !== undefined) return endEntries(connection, replaces, { digest, subject, contentType, revive });
  return registerOneFile(connection, await signDigest(digest, connection, claims), claims);
}

/** Hashes the file, registers the hash, and writes the proof. Nothing is registered unless the proof can be written. */
export async function notarizeOneFile(
  file: FoundFile,
  { out, contentType = mediaTypeOf(file.path) }: Pick<StatementOptions, "out" | "contentType">,
  register: (digest: Uint8Array, claims: Pick<FileClaims, "contentType">) => Promise<FileRegistration>,
  knownDigest?: Uint8Array,
): Promise<FileOutcome> {
  const problem = findProofPathProblem(newProofPathFor(file, out));
  if (problem !== undefined) return { status: "failed", error: problem };

  let digest = knownDigest;
  try {
    digest ??= (await hashFile(file.path)).digest;
    const registration = await register(digest, contentType === undefined ? {} : { contentType });
    return withNotes(writeProof(file, out, digest, registration), registration);
  } catch (error) {
    return toFailedOutcome(asAttestryError(error), digest);
  }
}

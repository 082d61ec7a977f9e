/** One file on its way into the vault, and the steps that are the same whether it is sent in a batch or in parts. */
import { basename, resolve } from "node:path";
import {
  AttestryError,
  decodeBase64,
  encodeHex,
  equalBytes,
  leafHash,
  type ProofFile,
  parseProofFile,
  parseStatement,
} from "@attestry/core";
import { maxLookedUp, type ObjectLabel, type VaultObject } from "@attestry/core/client";
import { ifValid } from "@attestry/core/internal/fallback";
import { describeEnding, entrySourceOf } from "@attestry/core/internal/versions";
import { defaultSubject } from "@attestry/core/signing";
import { mediaTypeOf } from "@attestry/files/internal/media-type";
import type { PartReader } from "../files/part-reader.ts";
import { readProof } from "../files/read-proof.ts";
import type { FoundFile } from "../files/walk-files.ts";
import { endEntries, type FileReplacement } from "./end-entries.ts";
import { erasedError } from "./erased-error.ts";
import type { RegistrationNotes } from "./file-outcome.ts";
import { readProofStatus } from "./proof-status.ts";
import { encodeForResubmission, type RegisteredFile, withRemedy } from "./register-statements.ts";
import { proofPathFor, signDigest } from "./sign-file.ts";
import type { StoreFilesOptions, StoreRun, VaultConnection } from "./store-run.ts";
import type { JournalEntry } from "./upload-journal.ts";

export interface StoreJob {
  readonly file: FoundFile;
  readonly reader: PartReader;
  /** With the file's own record number. */
  readonly options: StoreFilesOptions;
  readonly connection: VaultConnection;
  readonly run: StoreRun;
}

export interface ChosenStatement {
  readonly statement: Uint8Array;
  /** Whether it is that of the file's existing proof. */
  readonly reusesProof?: boolean;
  readonly notes?: RegistrationNotes;
}

export interface StoredFile extends Omit<ChosenStatement, "statement"> {
  readonly digest: Uint8Array;
  readonly object: VaultObject;
  /** Missing if the commit has registered the statement, or an earlier run has. */
  readonly registered?: RegisteredFile | undefined;
}

export const contentTypeOf = ({ file, options }: StoreJob): string | undefined =>
  options.contentType ?? mediaTypeOf(file.path);

export function describeFile({ file, reader }: StoreJob): NonNullable<ObjectLabel["file"]> {
  const { path, labelFolder, beside } = file;
  const modifiedAt = reader.modifiedAt?.toISOString();
  return {
    name: basename(path),
    ...(modifiedAt && { modifiedAt }),
    ...(labelFolder && { folder: labelFolder }),
    ...(beside && { beside }),
  };
}

export function describeReplacement(job: StoreJob, digest: Uint8Array): FileReplacement {
  const { revive, subject } = job.options;
  return { digest, subject, contentType: contentTypeOf(job), revive };
}

export function toJournalEntry({ file, reader, options: { server } }: StoreJob, id: string): JournalEntry {
  return { server, path: resolve(file.path), size: reader.size, mtime: reader.mtime, id };
}

/** Returns whether the content was erased. @throws POLICY_ERASED if it was, unless the run revives it */
export async function checkErasure({ file, options, run }: StoreJob, digest: Uint8Array): Promise<boolean> {
  const { isErased } = await run.findEarlierUploads(encodeHex(digest));
  if (isErased && !options.revive) throw erasedError(file.path);
  return isErased;
}

/**
 * The server accepts any statement that it already has, so it would store a file with a revoked proof. A replaced version
 * may be stored, as its record's history, and stays replaced.
 * @throws POLICY_WITHDRAWN
 */
export async function checkNotRevoked(
  { connection, run }: StoreJob,
  { statement, receipts }: ProofFile,
): Promise<void> {
  const entryHash = leafHash(statement.entry);
  const state = receipts[0] && (await run.fetchEntryState(receipts[0].index));
  if (state?.leafHash === encodeHex(entryHash) && !state.hasLater) return;

  const search = () =>
    entrySourceOf(connection.notary).list({ relatesTo: entryHash, issuer: statement.issuer }, maxLookedUp);
  const endings = await run.withRetries(() => run.askInTurn(search));
  const ending = endings.find(({ relation }) => relation?.kind === "revokes");
  if (ending === undefined) return;
  const message = `This file was ${describeEnding(ending)}, so it was not stored.`;
  throw withRemedy(new AttestryError("POLICY_WITHDRAWN", message));
}

/** The statement that an interrupted run may have registered, unless this run would sign other claims. */
export function findSentStatement({ file, options, connection }: StoreJob): Uint8Array | undefined {
  const text = options.journal.findStatement(file.path);
  const bytes = text === undefined ? undefined : ifValid(() => decodeBase64(text));
  const sent = bytes && ifValid(() => parseStatement(bytes));
  if (sent?.issuer !== connection.identity.issuer) return undefined;

  const isReplacement = options.replaces !== undefined;
  const subject = options.subject ?? (isReplacement ? sent.subject : defaultSubject(sent.digest));
  return sent.subject === subject && (sent.relation !== undefined) === isReplacement ? bytes : undefined;
}

/** Prefers a statement that the log may have already, so that the file gets no second entry. */
export async function chooseStatement(job: StoreJob, digest: Uint8Array): Promise<ChosenStatement> {
  const { file, options, connection } = job;
  const { out, force, revive, replaces } = options;

  const proofPath = proofPathFor(file, out);
  const keepsProof = !force && !revive && replaces === undefined && readProofStatus(proofPath, digest, {}) === "proven";
  const proof = keepsProof ? readProof(proofPath) : undefined;
  if (proof?.statement.issuer === connection.identity.issuer)
    return { statement: encodeForResubmission(proof), reusesProof: true };

  const sent = findSentStatement(job);
  if (sent !== undefined && equalBytes(parseStatement(sent).digest, digest)) return { statement: sent };

  if (replaces !== undefined) {
    const ending = await endEntries(connection, replaces, describeReplacement(job, digest));
    return { statement: encodeForResubmission(parseProofFile(ending.proof)), notes: ending };
  }

  const contentType = contentTypeOf(job);
  return { statement: await signDigest(digest, connection, { ...options, ...(contentType && { contentType }) }) };
}

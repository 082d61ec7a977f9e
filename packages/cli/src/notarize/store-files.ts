/**
 * Notarizes files and stores them in the notary's vault. Each file is read once, and hashed while it is uploaded. Then
 * its statement is signed, the upload is committed, and the proof is written. The journal has each upload's id, so an
 * upload resumes after a lost connection or a restart of either side.
 */

import { existsSync } from "node:fs";
import { basename, resolve } from "node:path";
import {
  AttestryError,
  decodeBase64,
  encodeBase64,
  encodeHex,
  equalBytes,
  isAttestryError,
  leafHash,
  type ProofFile,
  parseProofFile,
} from "@attestry/core";
import type { VaultClient, VaultObject } from "@attestry/core/client";
import { hasCode, ifValid } from "@attestry/core/internal/fallback";
import { isTransientUploadError, storeContent } from "@attestry/core/internal/store";
import { retry } from "@attestry/core/retry";
import { mediaTypeOf } from "@attestry/files/internal/media-type";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import { asAttestryError, fileError } from "../file-errors.ts";
import { findProofPathProblem } from "../files/check-writable.ts";
import { hashFile } from "../files/hash-file.ts";
import { openPartReader, type PartReader } from "../files/part-reader.ts";
import { readProof } from "../files/read-proof.ts";
import type { FoundFile } from "../files/walk-files.ts";
import type { PinnedLog } from "../settings/contact-notary.ts";
import { checkServedProof, createRefusalError } from "../trust/served-proof.ts";
import { askAboutFile } from "./ask-vault.ts";
import { checkRetention } from "./check-retention.ts";
import { endEntries, type FileEnding, type FileReplacement, isEndingDone } from "./end-entries.ts";
import { erasedError } from "./erased-error.ts";
import {
  type FileOutcome,
  type RegistrationNotes,
  toFailedOutcome,
  toRefusedOutcome,
  withNotes,
  writeProof,
} from "./file-outcome.ts";
import type { IssuerConnection } from "./issuer-connection.ts";
import type { NotarizeEvents, NotarizeFilesOptions } from "./notarize-files.ts";
import { readProofStatus } from "./proof-status.ts";
import {
  computeRetryDelayMs,
  encodeForResubmission,
  explainRefusal,
  isFatalForRun,
  registerOneFile,
} from "./register-statements.ts";
import {
  newProofPathFor,
  planProof,
  proofPathFor,
  requestedClaimsOf,
  signDigest,
  withFileSubject,
} from "./sign-file.ts";
import { storeSegments } from "./store-segments.ts";
import type { JournalEntry, UploadJournal } from "./upload-journal.ts";

export interface VaultConnection extends IssuerConnection {
  readonly vault: VaultClient;
  readLog(): Promise<PinnedLog>;
}

export interface StoreFilesOptions extends Omit<NotarizeFilesOptions, "connection"> {
  readonly connection: Promise<VaultConnection>;
  readonly server: string;
  readonly journal: UploadJournal;
  readonly recordClass?: string;
  readonly purpose: string;
  /** Set by a recorder. Its files are registered already, and its journal learns of every erasure. */
  readonly isRecorder?: boolean;
}

/**
 * How many files are uploaded at once. More than one helps with small files, which spend their time waiting for the
 * server's disk.
 */
const uploadConcurrency = 3;
/**
 * A file up to this size is hashed before its upload, so that erased content is not sent at all. Reading a larger file
 * twice would halve the speed. Unless it has a proof, it is sent first, and the upload is canceled if it was erased.
 */
const maxBytesHashedFirst = 32 * 1024 * 1024;
/**
 * Seconds before each retry. Their sum exceeds both a server's start-up time and the lifetime of a dead writer's lock.
 */
const retryDelaysSeconds = [0.25, 0.75, 2, 4, 8, 15, 15, 15, 15] as const;
const nextRetryDelayMs = (error: AttestryError, failures: number): number | undefined =>
  computeRetryDelayMs(error, retryDelaysSeconds[failures - 1]);

/**
 * Notarizes and stores the files. Every file gets one result. Resolves with the error that stopped the run early, if
 * any.
 */
export async function storeFiles(
  files: AsyncGenerator<FoundFile>,
  options: StoreFilesOptions,
  events: NotarizeEvents,
): Promise<AttestryError | undefined> {
  const connection = await options.connection;
  let stopError: AttestryError | undefined;
  await mapConcurrently(files, uploadConcurrency, async (file) => {
    const outcome: FileOutcome =
      stopError === undefined
        ? await storeFile(file, withFileSubject(file, options), connection, events.onBytes)
        : { status: "left", error: stopError };
    if (outcome.status === "failed" && affectsAllFiles(outcome.error)) stopError ??= outcome.error;
    const isStopCause = outcome.status === "failed" && outcome.error === stopError;
    events.onOutcome(file, isStopCause ? { ...outcome, status: "left" } : outcome);
  });
  return stopError;
}

function affectsAllFiles(error: AttestryError): boolean {
  return isFatalForRun(error) || error.code === "POLICY_UNAUTHORISED" || error.code === "POLICY_FORBIDDEN";
}

async function storeFile(
  file: FoundFile,
  options: StoreFilesOptions,
  connection: VaultConnection,
  onBytes: (count: number) => void,
): Promise<FileOutcome> {
  let reader: PartReader | undefined;
  try {
    reader = await openPartReader(file.path, onBytes);
    const outcome = await runStoreJob({ file, reader, options, connection });
    if (outcome.status === "notarized" || outcome.status === "already")
      await storeSegments(outcome.proofPath, connection, options, nextRetryDelayMs);
    return outcome;
  } catch (error) {
    const mappedError = isAttestryError(error) ? error : fileError(error, file.path, "read");
    const digest = isBarred(error) ? await reader?.finish() : undefined;
    return toFailedOutcome(explainRefusal(connection.identity, mappedError), digest);
  } finally {
    await reader?.close();
  }
}

interface StoreJob {
  readonly file: FoundFile;
  readonly reader: PartReader;
  readonly options: StoreFilesOptions;
  readonly connection: VaultConnection;
}

const isBarred = hasCode("POLICY_ERASED", "POLICY_WITHDRAWN");

async function runStoreJob(job: StoreJob): Promise<FileOutcome> {
  const { file, reader, options, connection } = job;
  const { out, revive, replaces } = options;
  const knownEntry = await findJournalEntry(job);
  const proofPath = proofPathFor(file, out);
  const hasProof = existsSync(proofPath) && (replaces === undefined || isReplacementDone(proofPath, replaces));

  // Hashed first, so that nothing is sent if the proof does not match, or the server has the content or has erased it.
  const isHashedFirst = hasProof || reader.size <= maxBytesHashedFirst;
  const digest = isHashedFirst ? (await hashFile(file.path)).digest : undefined;
  // Storing registers the proof's statement at this notary too, so the proof may be of any log.
  const claims = requestedClaimsOf(options, { identity: connection.identity });
  const { status, ...planned } =
    hasProof && digest ? planProof(file, digest, options, claims) : { status: "open" as const };
  if ((status === "changed" || status === "differs") && replaces === undefined)
    return toRefusedOutcome(status, file, proofPath, claims);

  const proof = status === "proven" ? readProof(proofPath) : undefined;
  const earlierOutcome = digest && !revive ? await findEarlierOutcome(job, digest, knownEntry, proof) : undefined;
  if (earlierOutcome !== undefined && !(await hasMoreToReplace(job, earlierOutcome))) return earlierOutcome;

  const needsProof = proof?.statement.issuer !== connection.identity.issuer;
  const error = needsProof ? findProofPathProblem(newProofPathFor(file, out)) : undefined;
  if (error !== undefined) return { status: "failed", error };

  const unfinishedEntry = knownEntry?.stored === undefined ? knownEntry : undefined;
  const plannedJob = { ...job, options: { ...options, ...planned } };
  return finishUpload(job, await uploadFile(plannedJob, unfinishedEntry, revive || !isHashedFirst));
}

/** Whether the proof is that of this very replacement, so that the command is being repeated. */
function isReplacementDone(proofPath: string, { proof: { statement: earlier }, reason }: FileEnding): boolean {
  const statement = ifValid(() => readProof(proofPath).statement);
  if (statement?.relation?.reason !== reason) return false;
  return [statement.relation.target, leafHash(statement.entry)].some((hash) =>
    equalBytes(hash, leafHash(earlier.entry)),
  );
}

/** A stored replacement may be repeated with a wider scope. The file then gets a new proof, and is stored with it. */
async function hasMoreToReplace(job: StoreJob, earlier: FileOutcome): Promise<boolean> {
  const { replaces } = job.options;
  if (replaces === undefined || earlier.status !== "already") return false;
  return !(await isEndingDone(job.connection, replaces, describeReplacement(job, earlier.digest)));
}

function describeReplacement({ file, options }: StoreJob, digest: Uint8Array): FileReplacement {
  const { revive, subject, contentType = mediaTypeOf(file.path) } = options;
  return { digest, subject, contentType, revive };
}

/** The outcome for content that is stored with this proof's entry, or was erased. Undefined if it is to be uploaded. */
async function findEarlierOutcome(
  job: StoreJob,
  digest: Uint8Array,
  knownEntry: JournalEntry | undefined,
  proof: ProofFile | undefined,
): Promise<FileOutcome | undefined> {
  const { file, options, connection } = job;
  const { journal, recordClass, out } = options;
  const erased = toFailedOutcome(erasedError(file.path), digest);
  const checkObject = (object: VaultObject) => checkRetention(connection.vault, object, file.path, recordClass);

  async function askAbout(entry: JournalEntry | undefined): Promise<FileOutcome | undefined> {
    if (entry?.stored !== encodeHex(digest)) return undefined;
    if (proof === undefined) return entry.isErased ? erased : undefined;
    const state = await withRetries(() => askAboutFile(entry, proof, connection, journal, checkObject));
    if (state === "lost") return undefined;
    return state === "erased"
      ? erased
      : { status: "already", proofPath: proofPathFor(file, out), digest, object: entry.id };
  }

  const knownOutcome = await askAbout(knownEntry);
  if (knownOutcome !== undefined || options.isRecorder) return knownOutcome;

  const { objects, isErased } = await withRetries(() => connection.vault.findEarlierUploads(encodeHex(digest)));
  const moved = objects.find(({ entryIndex }) => entryIndex === proof?.receipts[0]?.index);
  const movedEntry = moved && { ...toJournalEntry(job, moved.id), stored: encodeHex(digest) };
  const movedOutcome = await askAbout(movedEntry);
  if (movedEntry !== undefined && movedOutcome?.status === "already") journal.save(movedEntry);
  return movedOutcome ?? (isErased ? erased : undefined);
}

/** Writes the proof of a committed upload, unless the file has that proof, and notes the object in the journal. */
async function finishUpload({ file, options, connection }: StoreJob, upload: UploadResult): Promise<FileOutcome> {
  const { entry, digest, object, reusesProof, notes } = upload;
  const { journal, out } = options;
  if (object.hash !== encodeHex(digest)) throw createRefusalError(`It has stored another file than ${file.path}.`);

  const { statement: _sent, ...entryFields } = entry;
  const storedEntry = { ...entryFields, id: object.id, stored: encodeHex(digest) };
  if (object.state === "erased") {
    journal.save({ ...storedEntry, isErased: true });
    return toFailedOutcome(erasedError(file.path), digest);
  }

  const index = object.entryIndex;
  if (reusesProof) {
    journal.save(storedEntry);
    return { status: "notarized", proofPath: proofPathFor(file, out), digest, index, object: object.id };
  }
  const proof = await withRetries(() => connection.notary.proofFile(index));
  await checkServedProof(proof, { digest }, await connection.readLog(), file.path);
  const keepsOtherProof = !options.force && options.replaces === undefined;
  const outcome = writeProof(file, out, digest, { index, proof }, { keepsOtherProof });
  if (outcome.status === "failed") return outcome;
  journal.save(storedEntry);
  return withNotes({ ...outcome, object: object.id }, notes);
}

/** The journal's entry for this file. If the file changed since, the entry is removed and its upload cancelled. */
async function findJournalEntry({ file, reader, options, connection }: StoreJob): Promise<JournalEntry | undefined> {
  const knownEntry = options.journal.find(file.path);
  if (knownEntry === undefined || (knownEntry.size === reader.size && knownEntry.mtime === reader.mtime))
    return knownEntry;
  options.journal.remove(file.path);
  // harmless: clean-up; otherwise the server removes it later
  if (knownEntry.stored === undefined) await connection.vault.cancelUpload(knownEntry.id).catch(() => {});
  return undefined;
}

interface UploadResult {
  readonly entry: JournalEntry;
  readonly digest: Uint8Array;
  readonly object: VaultObject;
  /** Whether the object's statement is that of the file's existing proof. */
  readonly reusesProof: boolean;
  readonly notes: RegistrationNotes;
}

/**
 * Uploads the whole file, checks that the received content is what was read, and commits it.
 * @param mayBeErased whether the server has yet to be asked about an erasure
 */
async function uploadFile(
  job: StoreJob,
  knownEntry: JournalEntry | undefined,
  mayBeErased: boolean,
): Promise<UploadResult> {
  const { file, reader, options, connection } = job;
  let entry = knownEntry;
  let statement =
    knownEntry?.statement === undefined ? undefined : decodeBase64(knownEntry.statement, "MALFORMED_STATEMENT");
  let reusesProof = false;
  let notes: RegistrationNotes = {};
  let isComplete = false;

  async function signStatement(id: string, hash: Uint8Array): Promise<Uint8Array> {
    const digest = await reader.finish();
    if (!equalBytes(hash, digest)) {
      if (entry !== knownEntry)
        throw new AttestryError("VERIFY_DIGEST", "The server received other content than was sent.");
      const message = `${file.path} changed since its upload started. The upload is canceled; run the command again.`;
      throw new AttestryError("CONFLICT_FILE_CHANGED", message, { data: { path: file.path } });
    }
    isComplete = true;
    const wasErased = mayBeErased && (await connection.vault.findEarlierUploads(encodeHex(digest))).isErased;
    if (wasErased && !options.revive) throw erasedError(file.path);
    await labelUpload(job, id);

    if (statement === undefined) ({ statement, reusesProof, notes } = await reuseOrSignStatement(job, digest));
    options.journal.save({ ...(entry as JournalEntry), statement: encodeBase64(statement) });
    // The commit would register the statement too, but without asking whether the content was withdrawn.
    if (!options.isRecorder) notes = { ...notes, ...(await registerOneFile(connection, statement, options)) };
    notes = { ...notes, wasErased };
    return statement;
  }

  try {
    const object = await storeContent(connection.vault, {
      uploadId: knownEntry?.id,
      statement,
      purpose: options.purpose,
      readPart: reader.readPart,
      signStatement,
      async beginUpload() {
        entry = await beginUpload(job);
        return entry.id;
      },
      retryDelayMs(error, failures) {
        reader.resetBuffers();
        return nextRetryDelayMs(error, failures);
      },
    });
    return { entry: entry as JournalEntry, digest: await reader.finish(), object, reusesProof, notes };
  } catch (error) {
    if (entry === undefined || isTransientUploadError(error)) throw error;
    const { statement: _refused, ...unsignedEntry } = entry;
    if (isComplete && !isBarred(error))
      options.journal.save(unsignedEntry); // the next run makes a new statement
    else {
      await connection.vault.cancelUpload(entry.id).catch(() => {}); // harmless: clean-up; otherwise the server removes it later
      options.journal.remove(file.path);
    }
    throw error;
  }
}

async function labelUpload(
  { file: { path, labelFolder, beside }, reader, connection }: StoreJob,
  id: string,
): Promise<void> {
  const modifiedAt = reader.modifiedAt?.toISOString();
  const details = {
    ...(modifiedAt && { modifiedAt }),
    ...(labelFolder && { folder: labelFolder }),
    ...(beside && { beside }),
  };
  await connection.vault.labelUpload(id, { file: { name: basename(path), ...details } });
}

async function beginUpload(job: StoreJob): Promise<JournalEntry> {
  const { file, reader, options, connection } = job;
  const { journal, recordClass, contentType = mediaTypeOf(file.path) } = options;
  const request = { size: reader.size, ...(contentType && { contentType }), ...(recordClass && { recordClass }) };
  const entry = toJournalEntry(job, await connection.vault.beginUpload(request));
  journal.save(entry);
  return entry;
}

function toJournalEntry({ file, reader: { size, mtime }, options: { server } }: StoreJob, id: string): JournalEntry {
  return { server, path: resolve(file.path), size, mtime, id };
}

/** Registers a replacement, or reuses the statement of an existing proof, or else signs a new one. */
async function reuseOrSignStatement(
  job: StoreJob,
  digest: Uint8Array,
): Promise<Pick<UploadResult, "reusesProof" | "notes"> & { readonly statement: Uint8Array }> {
  const { file, options, connection } = job;
  const { out, force, revive, replaces, contentType = mediaTypeOf(file.path) } = options;
  if (replaces !== undefined) {
    const result = await endEntries(connection, replaces, describeReplacement(job, digest));
    return { statement: encodeForResubmission(parseProofFile(result.proof)), reusesProof: false, notes: result };
  }

  const proofPath = proofPathFor(file, out);
  const proof =
    !force && !revive && readProofStatus(proofPath, digest, {}) === "proven" ? readProof(proofPath) : undefined;
  if (proof?.statement.issuer === connection.identity.issuer)
    return { statement: encodeForResubmission(proof), reusesProof: true, notes: {} };

  const claims = { ...options, ...(contentType && { contentType }) };
  return { statement: await signDigest(digest, connection, claims), reusesProof: false, notes: {} };
}

function withRetries<T>(run: () => Promise<T>): Promise<T> {
  return retry(run, (thrown, failures) => {
    const error = asAttestryError(thrown);
    return isTransientUploadError(error) ? nextRetryDelayMs(error, failures) : undefined;
  }).catch((thrown: unknown) => Promise.reject(asAttestryError(thrown)));
}

/**
 * Notarizes files and stores them in the notary's vault: small files in batches, and the others in parts. A file gets its
 * proof only once it is stored.
 */

import { existsSync } from "node:fs";
import { type AttestryError, encodeHex, equalBytes, isAttestryError, leafHash, type ProofFile } from "@attestry/core";
import type { VaultObject } from "@attestry/core/client";
import { ifValid } from "@attestry/core/internal/fallback";
import { maxBatchFiles } from "@attestry/core/internal/store";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import { fileError } from "../file-errors.ts";
import { findProofPathProblem } from "../files/check-writable.ts";
import { hashFile } from "../files/hash-file.ts";
import { openPartReader, type PartReader } from "../files/part-reader.ts";
import { readProof } from "../files/read-proof.ts";
import type { FoundFile } from "../files/walk-files.ts";
import { checkServedProof, createRefusalError } from "../trust/served-proof.ts";
import { askAboutFile } from "./ask-vault.ts";
import { checkRetention } from "./check-retention.ts";
import { type FileEnding, isEndingDone } from "./end-entries.ts";
import { erasedError } from "./erased-error.ts";
import {
  type FileOutcome,
  isBarred,
  toFailedOutcome,
  toRefusedOutcome,
  withNotes,
  writeProof,
} from "./file-outcome.ts";
import type { NotarizeEvents } from "./notarize-files.ts";
import { explainRefusal, type RegisteredFile } from "./register-statements.ts";
import { newProofPathFor, planProof, proofPathFor, requestedClaimsOf, withFileSubject } from "./sign-file.ts";
import { cancelUpload, storeInParts } from "./store-in-parts.ts";
import { checkNotRevoked, describeReplacement, type StoredFile, type StoreJob, toJournalEntry } from "./store-job.ts";
import { affectsAllFiles, createStoreRun, maxSmallFileBytes, type StoreFilesOptions } from "./store-run.ts";
import { storeSegments } from "./store-segments.ts";
import { storeWhole } from "./store-whole.ts";
import type { JournalEntry } from "./upload-journal.ts";

/** While one batch is at the server, the next one is read and signed. */
const filesAtOnce = 2 * maxBatchFiles;
/**
 * A file up to this size is hashed before its upload, so that erased content is not sent at all. Reading a larger file
 * twice would halve the speed. Unless it has a proof, it is sent first, and the upload is canceled if it was erased.
 */
const maxBytesHashedFirst = 32 * 1024 * 1024;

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
  const run = createStoreRun(connection, options, events);
  await mapConcurrently(files, filesAtOnce, async (file) => {
    const job = { file, options: withFileSubject(file, options), connection, run };
    const outcome: FileOutcome = run.stopError
      ? { status: "left", error: run.stopError }
      : await storeFile(job, events);
    events.onOutcome(file, outcome);
  });
  return run.stopError;
}

async function storeFile(unopened: Omit<StoreJob, "reader">, { onBytes }: NotarizeEvents): Promise<FileOutcome> {
  const { file, connection, run } = unopened;
  let reader: PartReader | undefined;
  try {
    reader = openPartReader(file.path, onBytes);
    const job = { ...unopened, reader };
    return await (isSentWhole(job) ? runStoreJob(job) : run.uploadInTurn(() => runStoreJob(job)));
  } catch (thrown) {
    const error = explainRefusal(
      connection.identity,
      isAttestryError(thrown) ? thrown : fileError(thrown, file.path, "read"),
    );
    if (!affectsAllFiles(error)) return toFailedOutcome(error, isBarred(error) ? await reader?.finish() : undefined);
    run.stopError ??= error;
    return { status: "left", error };
  } finally {
    await reader?.close();
  }
}

/**
 * A batch is registered before it is sent. A replacement must not end the earlier version until the server has the new
 * one, and a recorder's statement is registered by its commit.
 */
function isSentWhole({ reader, options }: StoreJob): boolean {
  return reader.size <= maxSmallFileBytes && options.replaces === undefined && !options.isRecorder;
}

async function runStoreJob(job: StoreJob): Promise<FileOutcome> {
  const { file, reader, options, connection, run } = job;
  const { out, revive, replaces } = options;
  if (run.stopError !== undefined) return { status: "left", error: run.stopError };

  const knownEntry = await findJournalEntry(job);
  const unfinishedEntry = knownEntry?.stored === undefined ? knownEntry : undefined;
  const content = isSentWhole(job) && unfinishedEntry === undefined ? await reader.readPart(0) : undefined;
  const proofPath = proofPathFor(file, out);
  const hasProof = existsSync(proofPath) && (replaces === undefined || isReplacementDone(proofPath, replaces));

  // Hashed first, so that nothing is sent if the proof does not match, or the server has the content or has erased it.
  const isHashedFirst = hasProof || reader.size <= maxBytesHashedFirst;
  const readDigest = async () => (content === undefined ? (await hashFile(file.path)).digest : reader.finish());
  const digest = isHashedFirst ? await readDigest() : undefined;
  // Storing registers the proof's statement at this notary too, so the proof may be of any log.
  const claims = requestedClaimsOf(options, { identity: connection.identity });
  const { status, ...planned } =
    hasProof && digest ? planProof(file, digest, options, claims) : { status: "open" as const };
  if ((status === "changed" || status === "differs") && replaces === undefined)
    return toRefusedOutcome(status, file, proofPath, claims);

  const proof = status === "proven" ? readProof(proofPath) : undefined;
  const earlierOutcome = digest && !revive ? await findEarlierOutcome(job, digest, knownEntry, proof) : undefined;
  if (earlierOutcome !== undefined && !(await hasMoreToReplace(job, earlierOutcome)))
    return withSegments(job, earlierOutcome);

  const needsProof = proof?.statement.issuer !== connection.identity.issuer;
  const error = needsProof ? findProofPathProblem(newProofPathFor(file, out), run.writableFolders) : undefined;
  if (error !== undefined) return { status: "failed", error };
  if (!needsProof && !options.isRecorder) await checkNotRevoked(job, proof);

  const plannedJob = { ...job, options: { ...options, ...planned } };
  const mayBeErased = revive || !isHashedFirst;
  const stored = await (content === undefined
    ? storeInParts(plannedJob, unfinishedEntry, mayBeErased)
    : storeWhole(plannedJob, content, mayBeErased));
  const outcome = await finishJob(job, stored);
  return stored.reusesProof ? withSegments(job, outcome) : outcome;
}

/** A proof that the file had before may be that of a recording, and is then stored too. */
async function withSegments({ options, connection, run }: StoreJob, outcome: FileOutcome): Promise<FileOutcome> {
  if (outcome.status === "notarized" || outcome.status === "already")
    await run.askInTurn(() => storeSegments(outcome.proofPath, connection, options, run.retryDelayMs));
  return outcome;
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

/** The outcome for content that is stored with this proof's entry, or was erased. Undefined if it is to be uploaded. */
async function findEarlierOutcome(
  job: StoreJob,
  digest: Uint8Array,
  knownEntry: JournalEntry | undefined,
  proof: ProofFile | undefined,
): Promise<FileOutcome | undefined> {
  const { file, options, connection, run } = job;
  const { journal, recordClass, out } = options;
  const erased = toFailedOutcome(erasedError(file.path), digest);
  const checkObject = (object: VaultObject) => checkRetention(connection.vault, object, file.path, recordClass);

  async function askAbout(entry: JournalEntry | undefined): Promise<FileOutcome | undefined> {
    if (entry?.stored !== encodeHex(digest)) return undefined;
    if (proof === undefined) return entry.isErased ? erased : undefined;
    const state = await run.withRetries(() =>
      run.askInTurn(() => askAboutFile(entry, proof, connection, journal, checkObject)),
    );
    if (state === "lost") return undefined;
    return state === "erased"
      ? erased
      : { status: "already", proofPath: proofPathFor(file, out), digest, object: entry.id };
  }

  const knownOutcome = await askAbout(knownEntry);
  if (knownOutcome !== undefined || options.isRecorder) return knownOutcome;

  const { objects, isErased } = await run.withRetries(() => run.findEarlierUploads(encodeHex(digest)));
  const moved = objects.find(({ entryIndex }) => entryIndex === proof?.receipts[0]?.index);
  const movedEntry = moved && { ...toJournalEntry(job, moved.id), stored: encodeHex(digest) };
  const movedOutcome = await askAbout(movedEntry);
  if (movedEntry !== undefined && movedOutcome?.status === "already") journal.save(movedEntry);
  return movedOutcome ?? (isErased ? erased : undefined);
}

/** Writes the proof of a stored file, unless the file has that proof, and notes the object in the journal. */
async function finishJob(job: StoreJob, stored: StoredFile): Promise<FileOutcome> {
  const { file, options } = job;
  const { journal, out } = options;
  const { digest, object, registered, reusesProof, notes } = stored;
  if (object.hash !== encodeHex(digest)) throw createRefusalError(`It has stored another file than ${file.path}.`);

  const storedEntry = { ...toJournalEntry(job, object.id), stored: object.hash };
  if (object.state === "erased") {
    journal.save({ ...storedEntry, isErased: true });
    return toFailedOutcome(erasedError(file.path), digest);
  }

  const keepsOtherProof = !options.force && options.replaces === undefined;
  const outcome: FileOutcome = reusesProof
    ? { status: "notarized", proofPath: proofPathFor(file, out), digest, index: registered?.index ?? object.entryIndex }
    : writeProof(file, out, digest, registered ?? (await fetchProof(job, stored)), { keepsOtherProof });
  if (outcome.status !== "notarized") return outcome;

  // If a power cut loses the entry of a small file, the next run asks the server instead.
  journal.save(storedEntry, { durable: !isSentWhole(job) });
  return withNotes({ ...outcome, object: object.id }, { ...notes, ...registered });
}

async function fetchProof(
  { file, connection, run }: StoreJob,
  { object, digest }: StoredFile,
): Promise<RegisteredFile> {
  const index = object.entryIndex;
  const proof = await run.withRetries(() => connection.notary.proofFile(index));
  await checkServedProof(proof, { digest }, await connection.readLog(), file.path);
  return { index, proof };
}

/** The journal's entry for this file. If the file changed since, the entry is removed and its upload cancelled. */
async function findJournalEntry(job: StoreJob): Promise<JournalEntry | undefined> {
  const { file, reader, options } = job;
  const knownEntry = options.journal.find(file.path);
  if (knownEntry === undefined || (knownEntry.size === reader.size && knownEntry.mtime === reader.mtime))
    return knownEntry;

  if (knownEntry.stored === undefined) await cancelUpload(job, knownEntry);
  else options.journal.remove(file.path);
  return undefined;
}

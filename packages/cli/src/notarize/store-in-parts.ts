/**
 * Uploads a file in parts, and hashes it meanwhile. Then its statement is signed, and the upload is committed. The journal
 * has the upload's id, so the upload resumes after a lost connection or a restart of either side.
 */
import { AttestryError, encodeBase64, equalBytes } from "@attestry/core";
import { isTransientUploadError, storeContent } from "@attestry/core/internal/store";
import { isBarred } from "./file-outcome.ts";
import type { RegisteredFile } from "./register-statements.ts";
import {
  type ChosenStatement,
  checkErasure,
  chooseStatement,
  contentTypeOf,
  describeFile,
  findSentStatement,
  type StoredFile,
  type StoreJob,
  toJournalEntry,
} from "./store-job.ts";
import type { JournalEntry } from "./upload-journal.ts";

/**
 * @param knownEntry the upload that an earlier run has begun
 * @param mayBeErased whether the server has yet to be asked about an erasure
 */
export async function storeInParts(
  job: StoreJob,
  knownEntry: JournalEntry | undefined,
  mayBeErased: boolean,
): Promise<StoredFile> {
  const { file, reader, options, connection, run } = job;
  let entry = knownEntry;
  let chosen: ChosenStatement | undefined;
  let registered: RegisteredFile | undefined;
  let wasErased = false;
  let isComplete = false;

  async function signStatement(id: string, hash: Uint8Array): Promise<Uint8Array> {
    const digest = await reader.finish();
    if (!equalBytes(hash, digest)) throw createMismatchError(file.path, { isResumed: entry === knownEntry });
    isComplete = true;

    wasErased = mayBeErased && (await checkErasure(job, digest));
    await connection.vault.labelUpload(id, { file: describeFile(job) });

    chosen ??= await chooseStatement(job, digest);
    options.journal.save({ ...(entry as JournalEntry), statement: encodeBase64(chosen.statement) });
    // The commit would register the statement too, but could neither revive content nor add a page.
    if (!options.isRecorder) registered ??= await run.register(chosen.statement);
    return chosen.statement;
  }

  try {
    const object = await storeContent(connection.vault, {
      uploadId: knownEntry?.id,
      statement: knownEntry && findSentStatement(job),
      purpose: options.purpose,
      readPart: reader.readPart,
      signStatement,
      async beginUpload() {
        entry = await beginUpload(job);
        return entry.id;
      },
      retryDelayMs(error, failures) {
        reader.resetBuffers();
        return run.retryDelayMs(error, failures);
      },
    });
    return { ...chosen, digest: await reader.finish(), object, registered, notes: { ...chosen?.notes, wasErased } };
  } catch (error) {
    if (entry === undefined || isTransientUploadError(error)) throw error;
    const { statement: _refused, ...unsignedEntry } = entry;
    if (isComplete && !isBarred(error))
      options.journal.save(unsignedEntry); // the next run makes a new statement
    else await cancelUpload(job, entry);
    throw error;
  }
}

export async function cancelUpload({ file, options, connection }: StoreJob, { id }: JournalEntry): Promise<void> {
  await connection.vault.cancelUpload(id).catch(() => {}); // harmless: clean-up; otherwise the server removes it later
  options.journal.remove(file.path);
}

async function beginUpload(job: StoreJob): Promise<JournalEntry> {
  const { recordClass } = job.options;
  const contentType = contentTypeOf(job);
  const request = { size: job.reader.size, ...(contentType && { contentType }), ...(recordClass && { recordClass }) };
  const entry = toJournalEntry(job, await job.connection.vault.beginUpload(request));
  job.options.journal.save(entry);
  return entry;
}

function createMismatchError(path: string, { isResumed }: { readonly isResumed: boolean }): AttestryError {
  if (!isResumed) return new AttestryError("VERIFY_DIGEST", "The server received other content than was sent.");
  const message = `${path} changed since its upload started. The upload is canceled; run the command again.`;
  return new AttestryError("CONFLICT_FILE_CHANGED", message, { data: { path } });
}

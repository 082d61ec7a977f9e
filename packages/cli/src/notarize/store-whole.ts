/**
 * Registers a small file, and sends it whole in a batch. An interrupted run leaves no upload to resume: the next run sends
 * the same statement and the file again, and the server returns the object if it has one.
 */
import { encodeBase64 } from "@attestry/core";
import { isTransientUploadError } from "@attestry/core/internal/store";
import {
  checkErasure,
  chooseStatement,
  contentTypeOf,
  describeFile,
  type StoredFile,
  type StoreJob,
} from "./store-job.ts";

/** @param mayBeErased whether the server has yet to be asked about an erasure */
export async function storeWhole(job: StoreJob, content: Uint8Array, mayBeErased: boolean): Promise<StoredFile> {
  const { file, reader, options, run } = job;
  const digest = await reader.finish();
  const wasErased = mayBeErased && (await run.withRetries(() => checkErasure(job, digest)));

  const { statement, ...chosen } = await chooseStatement(job, digest);
  if (!chosen.reusesProof) options.journal.saveStatement(file.path, encodeBase64(statement));
  const registered = await run
    .withRetries(() => run.register(statement))
    .catch((error: unknown) => {
      if (!isTransientUploadError(error)) options.journal.remove(file.path); // the next run makes a new statement
      throw error;
    });

  const smallFile = { content, entryIndex: registered.index, file: describeFile(job), contentType: contentTypeOf(job) };
  const object = await run.withRetries(() => run.storeSmallFile(smallFile));
  return { ...chosen, digest, object, registered, notes: { wasErased } };
}

/** Stores small files. Each is committed as an upload is, but those that arrive together share their writes. */
import { type AttestryError, sha256 } from "@attestry/core";
import { batchCalls } from "@attestry/platform/internal/system";
import { type CommitDeps, type CompleteRow, commitRow, readStatementAbout } from "./commit-upload.ts";
import { checkActor, type FirstEvent, type SignedFirstEvent } from "./custody-event-logger.ts";
import { toVaultObject } from "./object-lookup.ts";
import type { ProvedObject } from "./state/object-reader.ts";
import { checkNewUpload } from "./upload-rows.ts";
import type { Vault } from "./vault.ts";
import { chooseVersionClass } from "./version-class.ts";
import { discardUploads, maxGroupSize, type WholeUpload, writeWholeUploads } from "./whole-uploads.ts";

export function createFileStore(deps: CommitDeps): Vault["storeFile"] {
  // A failed group is not tried again, since each file was checked before, and what is left to fail is the storage.
  const writeInGroup = batchCalls<WholeUpload, CompleteRow>((files, attempt) => {
    attempt.isCommitting = true;
    return writeWholeUploads(deps, files);
  }, maxGroupSize);
  const logInGroup = batchCalls<SignedFirstEvent, number | AttestryError>((events, attempt) => {
    attempt.isCommitting = true;
    return deps.eventLogger.logFirstEvents(events);
  }, maxGroupSize);

  async function logEvent(row: CompleteRow, event: FirstEvent): Promise<ProvedObject> {
    const result = await logInGroup(await deps.eventLogger.signFirstEvent(event, await deps.uploadReader.seal(row)));
    if (typeof result !== "number") throw result;
    return deps.lookup.findLatest(row.id);
  }

  return async ({ entryIndex, actor, ...file }) => {
    const upload = { ...file, who: actor.who, hash: sha256(file.content) };
    checkActor(actor);
    checkNewUpload(deps, upload);
    const statement = await readStatementAbout(deps, { entryIndex }, upload.hash);
    const recordClass = await chooseVersionClass(deps, statement, file.recordClass);

    const row = await writeInGroup({ ...upload, recordClass });
    using _readable = deps.uploadReader.keepOwn(row); // the commit may read its label and content
    try {
      const commit = { row, entryIndex, subject: statement.subject, actor };
      return toVaultObject(await commitRow(deps, commit, (event) => logEvent(row, event)));
    } catch (error) {
      await discardUploads(deps, [row]);
      throw error;
    }
  };
}

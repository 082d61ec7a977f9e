/** Turns a complete upload into an object: binds it to its statement, and logs its first custody event. */
import { AttestryError, equalBytes, isAttestryError, parseStatement, type Statement } from "@attestry/core";
import type { UploadContent, UploadRow } from "./catalogue/catalogue.ts";
import { checkActor, type FirstEvent } from "./custody-event-logger.ts";
import { checkObjectId } from "./objects/object-store.ts";
import { requireContent, type StoreOnce } from "./repeated-uploads.ts";
import { defaultRecordClass, retentionEndFor } from "./retention.ts";
import type { SidecarLinks } from "./sidecar-links.ts";
import type { ProvedObject } from "./state/object-reader.ts";
import type { UploadLocks } from "./upload-locks.ts";
import { removeUpload } from "./upload-rows.ts";
import type { Actor, StatementRef } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";
import { chooseVersionClass } from "./version-class.ts";

export interface CommitDeps extends VaultDeps {
  readonly sidecarLinks: SidecarLinks;
  readonly storeOnce: StoreOnce;
}

export type CompleteRow = UploadRow & { readonly content: UploadContent };

/** An upload, with the entry and subject of the statement about its content. */
interface Commit {
  readonly row: CompleteRow;
  readonly entryIndex: number;
  readonly subject: string;
  readonly actor: Actor;
}

export async function commitUpload(
  deps: CommitDeps & { readonly locks: UploadLocks },
  id: string,
  statement: StatementRef,
  actor: Actor,
): Promise<ProvedObject> {
  checkObjectId(id);
  checkActor(actor);

  async function findCommitted(): Promise<ProvedObject | undefined> {
    const object = await deps.reader.readObject(id);
    if (object === undefined) return undefined;
    // A recorder repeats its commit to learn whether the object is still here. Its certificate may have expired since.
    const isRepeat =
      statement instanceof Uint8Array &&
      equalBytes(parseStatement(statement).entry, (await statementAt(deps.notary, object.entryIndex)).entry);
    if (!isRepeat) {
      await readStatementAbout(deps, statement, object.contentHash);
      await registerStatement(deps, statement);
    }
    return requireContent(deps, object);
  }

  async function commitLocked(lockedRow: UploadRow): Promise<ProvedObject> {
    const { content, ...row } = await deps.uploadReader.prove(lockedRow);
    if (content === undefined) throw new AttestryError("CONFLICT_UPLOAD", "The upload is not complete yet.");
    const claims = await readStatementAbout(deps, statement, content.hash);
    const namedClass = (statement instanceof Uint8Array ? undefined : statement.recordClass) ?? row.recordClass;
    const recordClass = await chooseVersionClass(deps, claims, namedClass); // may refuse, so it precedes the entry
    const entryIndex = await registerStatement(deps, statement);
    await deps.issuer.notaryState.log.refresh();
    const commit = { row: { ...row, content, recordClass }, entryIndex, subject: claims.subject, actor };
    return commitRow(deps, commit, deps.eventLogger.logFirstEvent);
  }

  try {
    return (await findCommitted()) ?? (await deps.locks.withLock(id, commitLocked));
  } catch (error) {
    const object = isAttestryError(error) && error.code === "NOT_FOUND" ? await findCommitted() : undefined;
    if (object === undefined) throw error;
    return object; // the upload became an object between the two queries
  }
}

/** Returns the new object, or the earlier one that the upload repeats. The caller must be the upload's only writer. */
export async function commitRow(
  deps: CommitDeps,
  commit: Commit,
  logEvent: (event: FirstEvent) => Promise<ProvedObject>,
): Promise<ProvedObject> {
  const { row, subject, entryIndex, actor } = commit;
  const { id, recordClass = defaultRecordClass, contentType, content } = row;
  const file = {
    id,
    subject,
    contentHash: content.hash,
    contentType,
    size: content.size,
    entryIndex,
    storedAt: deps.now(),
  };
  const isPaper = await deps.papers.isPaper(file);

  const object = await deps.storeOnce({ ...file, recordClass, who: actor.who }, (copyFacts) =>
    deps.sidecarLinks.storeLinked(file, (partFacts) =>
      logEvent(toFirstEvent(deps, { ...commit, isPaper, facts: [...partFacts, ...copyFacts] })),
    ),
  );

  if (object.id !== id) await removeUpload(deps, row);
  return object;
}

/** A paper has no retention of its own, since it is kept as long as its records. */
export function toFirstEvent(
  { recordClasses }: VaultDeps,
  {
    row,
    subject,
    entryIndex,
    actor,
    isPaper,
    facts,
  }: Commit & Pick<FirstEvent, "facts"> & { readonly isPaper: boolean },
): FirstEvent {
  const { id: objectId, recordClass = defaultRecordClass, contentType, storageId, header } = row;
  const { hash: contentHash, size, segments } = row.content;
  return {
    identity: { objectId, contentHash, subject },
    ciphertext: { storageId, header },
    actor,
    facts,
    buildAct(time) {
      const retainUntil = isPaper ? time : retentionEndFor(recordClasses(), recordClass, time);
      return { action: "stored", size, segments, recordClass, contentType, retainUntil, entryIndex };
    },
  };
}

/** @throws VERIFY_DIGEST if the statement is about other content */
export async function readStatementAbout(
  { notary }: VaultDeps,
  ref: StatementRef,
  hash: Uint8Array,
): Promise<Statement> {
  const statement = ref instanceof Uint8Array ? parseStatement(ref) : await statementAt(notary, ref.entryIndex);
  if (!equalBytes(statement.digest, hash)) throw new AttestryError("VERIFY_DIGEST");
  return statement;
}

/** Returns the statement's entry. @throws the log's refusals */
async function registerStatement({ notary }: VaultDeps, statement: StatementRef): Promise<number> {
  if (!(statement instanceof Uint8Array)) return statement.entryIndex;
  const [outcome] = (await notary.register([statement])).outcomes;
  if (outcome === undefined) throw new AttestryError("FATAL_INTERNAL");
  if ("error" in outcome) throw outcome.error;
  return outcome.index;
}

async function statementAt(notary: VaultDeps["notary"], index: number): Promise<Statement> {
  await notary.entry(index); // NOT_FOUND beyond the log's end
  await notary.state.refresh();
  return (await notary.state.readEntry(index)).statement;
}

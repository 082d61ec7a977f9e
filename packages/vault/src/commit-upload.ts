/** Turns a complete upload into an object: binds it to its statement, and logs its first custody event. */
import { AttestryError, equalBytes, isAttestryError, parseStatement, type Statement } from "@attestry/core";
import type { UploadContent, UploadRow } from "./catalogue/catalogue.ts";
import { checkActor, type FirstEvent } from "./custody-event-logger.ts";
import { checkObjectId } from "./objects/object-store.ts";
import { requireContent, type StoreOnce } from "./repeated-uploads.ts";
import { retentionEndFor } from "./retention.ts";
import type { SidecarLinks } from "./sidecar-links.ts";
import type { ProvedObject } from "./state/object-reader.ts";
import type { UploadLocks } from "./upload-locks.ts";
import { removeUpload } from "./upload-rows.ts";
import type { Actor, StatementRef } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";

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
    if (!isRepeat) await registerStatement(deps, statement, object.contentHash);
    return requireContent(deps, object);
  }

  async function commitLocked(lockedRow: UploadRow): Promise<ProvedObject> {
    const { content, ...row } = await deps.uploadReader.prove(lockedRow);
    if (content === undefined) throw new AttestryError("CONFLICT_UPLOAD", "The upload is not complete yet.");
    const recordClass = (statement instanceof Uint8Array ? undefined : statement.recordClass) ?? row.recordClass;
    retentionEndFor(deps.recordClasses(), recordClass, 0); // a record class that no longer exists is refused before anything is registered
    const entry = await registerStatement(deps, statement, content.hash);
    await deps.issuer.notaryState.log.refresh();
    return commitRow(deps, { row: { ...row, content, recordClass }, ...entry, actor }, deps.eventLogger.logFirstEvent);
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
  const { id, recordClass, contentType, content } = row;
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
  const { id: objectId, recordClass, contentType, storageId, header } = row;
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

/**
 * Registers the statement, or looks up its entry, and checks that it is about that content.
 * @throws VERIFY_DIGEST; the log's refusals
 */
export async function registerStatement(
  { notary }: VaultDeps,
  statement: StatementRef,
  hash: Uint8Array,
): Promise<Pick<Commit, "entryIndex" | "subject">> {
  const isSigned = statement instanceof Uint8Array;
  const { digest, subject } = isSigned ? parseStatement(statement) : await statementAt(notary, statement.entryIndex);
  if (!equalBytes(digest, hash)) throw new AttestryError("VERIFY_DIGEST");
  if (!isSigned) return { entryIndex: statement.entryIndex, subject };
  const [outcome] = (await notary.register([statement])).outcomes;
  if (outcome === undefined) throw new AttestryError("FATAL_INTERNAL");
  if ("error" in outcome) throw outcome.error;
  return { entryIndex: outcome.index, subject };
}

async function statementAt(notary: VaultDeps["notary"], index: number): Promise<Statement> {
  await notary.entry(index); // NOT_FOUND beyond the log's end
  await notary.state.refresh();
  return (await notary.state.readEntry(index)).statement;
}

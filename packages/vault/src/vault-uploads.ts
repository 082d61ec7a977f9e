/**
 * Uploads: content arrives in parts, is hashed, encrypted and stored in one pass, and stays invisible until its
 * statement is registered. An upload can be resumed after a lost connection, and after a crash of either side.
 */

import {
  AttestryError,
  type CustodyAct,
  checkCustodyText,
  equalBytes,
  isAttestryError,
  parseStatement,
  type Statement,
} from "@attestry/core";
import type { UploadRow, WrappedDataKey } from "./catalogue/catalogue.ts";
import { checkActor } from "./custody-event-logger.ts";
import { maxObjectSize } from "./format/segment-geometry.ts";
import { createSegmentStream, newDataKey } from "./format/segment-stream.ts";
import { wrapperIdOf } from "./keys/key-wrapper.ts";
import { toVaultObject } from "./object-lookup.ts";
import { checkObjectId, discardCiphertext, newObjectId } from "./objects/object-store.ts";
import { defaultRecordClass, retentionEndFor } from "./retention.ts";
import type { SidecarLinks } from "./sidecar-links.ts";
import type { ProvedObject } from "./state/object-reader.ts";
import { createUploadLocks, type UploadLocks, type UploadWriteContext } from "./upload-locks.ts";
import { wrongOffsetError } from "./upload-session.ts";
import type { Actor, BeginUploadOptions, CompleteUpload, Upload, Vault } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";
import { createSegmentBufferPool } from "./write-window.ts";

export type Uploads = Pick<
  Vault,
  "beginUpload" | "readUploader" | "readUpload" | "appendToUpload" | "completeUpload" | "cancelUpload" | "commitUpload"
> & {
  /**
   * Removes an upload that was last changed before that time, unless somebody is writing it. Returns whether it was
   * removed.
   */
  abandonUpload(upload: Pick<UploadRow, "id" | "touchedAt">, cutoffMs: number): Promise<boolean>;
  /** Drops the state in memory. */
  wipe(): void;
};

type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

const maxMetadataLength = 16_384;

export function createUploads(deps: VaultDeps, sidecarLinks: SidecarLinks): Uploads {
  const { writesAtOnce, newMemory } = deps.objects;
  const locks = createUploadLocks({ ...deps, bufferPool: createSegmentBufferPool(writesAtOnce, newMemory) });
  const { catalogue, uploadReader } = deps;

  async function requireUpload(id: string): Promise<UploadRow> {
    checkObjectId(id);
    const upload = await uploadReader.find(id);
    if (upload === undefined) throw new AttestryError("NOT_FOUND", "There is no such upload.");
    return upload;
  }

  async function finish({ session, row, holder }: UploadWriteContext): Promise<CompleteUpload> {
    const { declaredSize } = row;
    if (declaredSize !== undefined && session.offset !== declaredSize) throw wrongOffsetError(session.offset);
    const content = await session.end();
    const { storageId, header } = session;
    await catalogue.saveContent(
      row.id,
      holder,
      content,
      await uploadReader.seal({ ...row, storageId, header, content }),
    );
    return { ...toUpload(deps, row, content.size), content };
  }

  async function appendToUpload(
    id: string,
    offset: number,
    content: Chunks,
    { isLast = false }: { readonly isLast?: boolean } = {},
  ): Promise<Upload> {
    return locks.withWriteSession(id, async (context) => {
      const { session, row, holder } = context;
      if (session.offset !== offset) throw wrongOffsetError(session.offset);
      const failure = await storeChunks(context, content);
      if (session.hasFailed) throw failure?.error ?? new AttestryError("CONFLICT_LOCKED");
      const isComplete = session.isEnded || session.offset === row.declaredSize || isLast;
      if (failure === undefined && isComplete) return finish(context);
      const tail = session.encryptTail();
      await catalogue.saveTail(id, holder, tail);
      session.savedTail = tail;
      if (failure !== undefined) throw failure.error;
      return toUpload(deps, row, session.offset);
    });
  }

  return {
    beginUpload: (options) => beginUpload({ ...deps, locks }, options),
    appendToUpload,

    readUploader: async (id) => (await requireUpload(id)).who,

    async readUpload(id: string): Promise<Upload> {
      const storedUpload = await requireUpload(id);
      if (storedUpload.content !== undefined) return toUpload(deps, storedUpload, storedUpload.content.size);
      return locks.withQuerySession(id, async ({ row, session }) => toUpload(deps, row, session.offset));
    },

    async completeUpload(id: string): Promise<CompleteUpload> {
      const storedUpload = await uploadReader.find(id);
      if (storedUpload?.content !== undefined)
        return { ...toUpload(deps, storedUpload, storedUpload.content.size), content: storedUpload.content };
      return locks.withWriteSession(id, finish);
    },

    async cancelUpload(id: string): Promise<void> {
      if ((await uploadReader.find(id)) !== undefined) await locks.withLock(id, (row) => removeUpload(deps, row));
    },

    async abandonUpload({ id, touchedAt }, cutoffMs): Promise<boolean> {
      if (touchedAt >= cutoffMs) return false;
      const storedUpload = await uploadReader.find(id); // the upload may have been resumed since it was listed
      return (storedUpload?.touchedAt ?? touchedAt) < cutoffMs && locks.withLock(id, (row) => removeUpload(deps, row));
    },

    commitUpload: async (id, statement, actor) =>
      toVaultObject(await commitUpload({ ...deps, locks, sidecarLinks }, id, statement, actor)),
    wipe: locks.wipe,
  };
}

/** Stores content until it ends or the connection breaks. Returns the error that ended it. */
async function storeChunks(
  { session, row, renewLock }: UploadWriteContext,
  content: Chunks,
): Promise<{ error: unknown } | undefined> {
  let failure: { error: unknown } | undefined;
  const maxBytes = row.declaredSize ?? maxObjectSize;
  try {
    for await (const chunk of content) {
      const renewal = renewLock();
      if (renewal !== undefined) await renewal;
      if (session.offset + chunk.length > maxBytes) {
        throw new AttestryError("POLICY_TOO_LARGE", `The content is longer than ${maxBytes} bytes.`);
      }
      const backpressure = session.add(chunk);
      if (backpressure !== undefined) await backpressure;
    }
  } catch (error) {
    failure = { error };
  }
  await session.flush().catch((error: unknown) => {
    failure ??= { error };
  });
  return failure;
}

async function beginUpload(
  deps: VaultDeps & { readonly locks: UploadLocks },
  options: BeginUploadOptions,
): Promise<Upload> {
  const { catalogue, keys, locks, recordClasses, clock } = deps;
  const { who, recordClass = defaultRecordClass, contentType, size, metadata = "" } = options;
  checkCustodyText(who, "name");
  if (contentType !== undefined) checkCustodyText(contentType, "content type");
  retentionEndFor(recordClasses(), recordClass, 0); // refuses a class that does not exist
  if (metadata.length > maxMetadataLength)
    throw new AttestryError("POLICY_TOO_LARGE", "The upload's metadata is too long.");
  if (size !== undefined && (!Number.isSafeInteger(size) || size < 0)) throw new AttestryError("MALFORMED_REQUEST");
  if (size !== undefined && size > maxObjectSize) throw new AttestryError("POLICY_TOO_LARGE");
  await deps.checkKeyCurrent?.();
  const id = newObjectId();
  const dataKey = newDataKey();
  const { header } = createSegmentStream(dataKey, id);
  const wrappedKey = await keys.wrap(dataKey, id);
  const now = clock();
  const row: UploadRow = {
    id,
    header,
    wrappedKey,
    wrapperId: wrapperIdOf(wrappedKey),
    storageId: id,
    recordClass,
    contentType,
    declaredSize: size,
    metadata,
    who,
    createdAt: now,
    touchedAt: now,
    tail: undefined,
    content: undefined,
  };
  await catalogue.addUpload({ ...row, seal: await deps.uploadReader.seal(row) });
  await keepKeysCurrent(deps, [{ row, dataKey }]);
  locks.addSession(row, dataKey);
  return toUpload(deps, row, 0);
}

/** A rotation that began while the rows were being added may have missed them, and may delete the key that wrapped them. */
export async function keepKeysCurrent(
  deps: VaultDeps,
  uploads: readonly { readonly row: WrappedDataKey; readonly dataKey: Uint8Array }[],
): Promise<void> {
  const { catalogue, keys } = deps;
  await deps.checkKeyCurrent?.();
  for (const { row, dataKey } of uploads) {
    if (keys.id === row.wrapperId) continue;
    const wrappedKey = await keys.wrap(dataKey, row.id);
    const wrapperId = wrapperIdOf(wrappedKey);
    if (await catalogue.replaceKey(row, wrappedKey, wrapperId))
      await keepKeysCurrent(deps, [{ row: { id: row.id, wrappedKey, wrapperId }, dataKey }]);
  }
}

/** Removes the row first: leftover segments are cleaned up later, but a leftover row would be resumed. */
export async function removeUpload({ catalogue, objects }: VaultDeps, { id, storageId }: UploadRow): Promise<boolean> {
  if ((await catalogue.readEvents(id)).length > 0) return false; // the upload is about to become an object
  await catalogue.removeUpload(id);
  await discardCiphertext(objects, storageId);
  await catalogue.removeLabel(id);
  return true;
}

async function commitUpload(
  deps: VaultDeps & { readonly locks: UploadLocks; readonly sidecarLinks: SidecarLinks },
  id: string,
  statement: Uint8Array | { readonly entryIndex: number },
  actor: Actor,
): Promise<ProvedObject> {
  checkObjectId(id);
  checkActor(actor);
  const { reader, locks, eventLogger, recordClasses } = deps;
  const findCommitted = async (): Promise<ProvedObject | undefined> => {
    const object = await reader.readObject(id);
    if (object === undefined) return undefined;
    // A recorder repeats its commit to learn whether the object is still here. Its certificate may have expired since.
    const isRepeat =
      statement instanceof Uint8Array &&
      equalBytes(parseStatement(statement).entry, (await statementAt(deps.notary, object.entryIndex)).entry);
    if (!isRepeat) await registerStatement(deps, statement, object.contentHash);
    return requireContent(deps, object);
  };
  try {
    return (
      (await findCommitted()) ??
      (await locks.withLock(id, async (row) => {
        const { content, recordClass, contentType, storageId, header } = await deps.uploadReader.prove(row);
        if (content === undefined) throw new AttestryError("CONFLICT_UPLOAD", "The upload is not complete yet.");
        retentionEndFor(recordClasses(), recordClass, 0); // a record class that no longer exists is refused before anything is registered
        const { index: entryIndex, subject } = await registerStatement(deps, statement, content.hash);
        const { hash: contentHash, size, segments } = content;
        const file = { id, subject, contentHash, contentType, size, entryIndex, storedAt: deps.now() };
        await deps.issuer.notaryState.log.refresh();
        const isPaper = await deps.papers.isPaper(file);
        const buildAct = (time: number): CustodyAct => {
          const retainUntil = isPaper ? time : retentionEndFor(recordClasses(), recordClass, time);
          return { action: "stored", size, segments, recordClass, contentType, retainUntil, entryIndex };
        };
        return deps.sidecarLinks.storeLinked(file, (facts) =>
          eventLogger.logFirstEvent(
            { objectId: id, contentHash, subject },
            { storageId, header },
            actor,
            buildAct,
            facts,
          ),
        );
      }))
    );
  } catch (error) {
    const object = isAttestryError(error) && error.code === "NOT_FOUND" ? await findCommitted() : undefined;
    if (object === undefined) throw error;
    return object; // the upload became an object between the two queries
  }
}

/**
 * A restore may bring back an object without its content. Its sender must then upload its copy again, and not delete it.
 * @throws NOT_FOUND
 */
async function requireContent({ objects, reader }: VaultDeps, object: ProvedObject): Promise<ProvedObject> {
  // A restore destroys the key of an object that was erased after its snapshot.
  const isErased = ({ state, wrappedKey }: ProvedObject): boolean => state === "erased" || wrappedKey.length === 0;
  if (isErased(object) || (await objects.stat(object.storageId))?.sealed !== undefined) return object;
  const current = await reader.readObject(object.id); // an erasure may just have removed the content
  if (current !== undefined && isErased(current)) return current;
  throw new AttestryError("NOT_FOUND", "The notary has lost this file's content. Upload it again.");
}

/**
 * Registers the statement, or looks up its entry, and checks that it is about that content.
 * @throws VERIFY_DIGEST; the log's refusals
 */
async function registerStatement(
  { notary }: VaultDeps,
  statement: Uint8Array | { readonly entryIndex: number },
  hash: Uint8Array,
): Promise<{ readonly index: number; readonly subject: string }> {
  const isSigned = statement instanceof Uint8Array;
  const { digest, subject } = isSigned ? parseStatement(statement) : await statementAt(notary, statement.entryIndex);
  if (!equalBytes(digest, hash)) throw new AttestryError("VERIFY_DIGEST");
  if (!isSigned) return { index: statement.entryIndex, subject };
  const [outcome] = (await notary.register([statement])).outcomes;
  if (outcome === undefined) throw new AttestryError("FATAL_INTERNAL");
  if ("error" in outcome) throw outcome.error;
  return { index: outcome.index, subject };
}

async function statementAt(notary: VaultDeps["notary"], index: number): Promise<Statement> {
  await notary.entry(index); // NOT_FOUND beyond the log's end
  await notary.state.refresh();
  return (await notary.state.readEntry(index)).statement;
}

function toUpload({ uploadTtlMs }: VaultDeps, row: UploadRow, offset: number): Upload {
  const { id, recordClass, contentType, declaredSize: size, metadata, who, createdAt, content } = row;
  const expiresAt = row.touchedAt + uploadTtlMs;
  return { id, offset, size, recordClass, contentType, metadata, who, createdAt, expiresAt, content };
}

/**
 * Uploads: content arrives in parts, is hashed, encrypted and stored in one pass, and stays invisible until its
 * statement is registered. An upload can be resumed after a lost connection, and after a crash of either side.
 */

import { AttestryError, isAttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { temporaryUploadMetadata, type UploadRow } from "./catalogue/catalogue.ts";
import { type CommitDeps, commitUpload } from "./commit-upload.ts";
import { maxObjectSize } from "./format/segment-geometry.ts";
import { newDataKey } from "./format/segment-stream.ts";
import { toVaultObject } from "./object-lookup.ts";
import { checkObjectId, discardCiphertext } from "./objects/object-store.ts";
import { createUploadLocks, type UploadLocks, type UploadWriteContext } from "./upload-locks.ts";
import { checkNewUpload, createUploadRow, keepKeysCurrent, removeUpload } from "./upload-rows.ts";
import { wrongOffsetError } from "./upload-session.ts";
import type { BeginUploadOptions, CompleteUpload, TemporaryUpload, Upload, Vault } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";
import { createSegmentBufferPool } from "./write-window.ts";

export type Uploads = Pick<
  Vault,
  | "beginUpload"
  | "beginTemporaryUpload"
  | "readUploader"
  | "readUpload"
  | "appendToUpload"
  | "completeUpload"
  | "cancelUpload"
  | "commitUpload"
> & {
  /**
   * Removes an upload that was last changed before that time, unless somebody is writing it. Returns whether it was
   * removed.
   */
  abandonUpload(upload: UploadRow, cutoffMs: number): Promise<boolean>;
  /** Drops the state in memory. */
  wipe(): void;
};

type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** A temporary upload that was not touched for this long has lost its server. */
export const temporaryUploadTtlMs = 120_000;

const isDiskFull = (error: unknown): boolean => isAttestryError(error) && error.data["storage"] === "full";

export function createUploads(deps: CommitDeps): Uploads {
  const { writesAtOnce, newMemory } = deps.objects;
  const locks = createUploadLocks({ ...deps, bufferPool: createSegmentBufferPool(writesAtOnce, newMemory) });
  const { catalogue, uploadReader } = deps;

  async function requireUpload(id: string): Promise<UploadRow> {
    checkObjectId(id);
    const upload = await uploadReader.find(id);
    if (upload === undefined) throw new AttestryError("NOT_FOUND", "There is no such upload.");
    return upload;
  }

  async function remove({ id, storageId, content }: UploadRow): Promise<boolean> {
    const removeLocked = () => locks.withLock(id, (row) => removeUpload(deps, row));
    try {
      return await removeLocked();
    } catch (error) {
      // Removing the row needs room, which this very upload may have taken. A complete one may be in a commit.
      if (!isDiskFull(error) || content !== undefined) throw error;
      await discardCiphertext(deps.objects, storageId);
      return removeLocked();
    }
  }

  async function cancelUpload(id: string): Promise<void> {
    const upload = await uploadReader.find(id);
    if (upload !== undefined) await remove(upload);
  }

  const tryCancel = (id: string): Promise<void> => cancelUpload(id).catch(() => {}); // harmless: clean-up; the sweep removes the rest

  /** An upload that meets a full disk would keep it full for everybody, so its sender has to begin again. */
  const cancelIfDiskFull = (id: string) => async (error: unknown) => {
    if (isDiskFull(error)) await tryCancel(id);
    throw error;
  };

  async function beginTemporaryUpload(options: BeginUploadOptions): Promise<TemporaryUpload> {
    const { id } = await beginUpload({ ...deps, locks }, { ...options, metadata: temporaryUploadMetadata });
    const touch = () => catalogue.touchUpload(id, deps.clock());
    const touching = runEvery("keeping an upload", temporaryUploadTtlMs / 8, touch, { logger: deps.logger });
    return { id, [Symbol.asyncDispose]: () => touching.stop().then(() => tryCancel(id)) };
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
    beginTemporaryUpload,
    appendToUpload: (id, ...part) => appendToUpload(id, ...part).catch(cancelIfDiskFull(id)),

    readUploader: async (id) => (await requireUpload(id)).who,

    async readUpload(id: string): Promise<Upload> {
      const storedUpload = await requireUpload(id);
      if (storedUpload.content !== undefined) return toUpload(deps, storedUpload, storedUpload.content.size);
      return locks
        .withQuerySession(id, async ({ row, session }) => toUpload(deps, row, session.offset))
        .catch(cancelIfDiskFull(id));
    },

    async completeUpload(id: string): Promise<CompleteUpload> {
      const storedUpload = await uploadReader.find(id);
      if (storedUpload?.content !== undefined)
        return { ...toUpload(deps, storedUpload, storedUpload.content.size), content: storedUpload.content };
      return locks.withWriteSession(id, finish).catch(cancelIfDiskFull(id));
    },

    cancelUpload,

    async abandonUpload(listedUpload, cutoffMs): Promise<boolean> {
      if (listedUpload.touchedAt >= cutoffMs) return false;
      const upload = (await uploadReader.find(listedUpload.id)) ?? listedUpload; // it may have been resumed meanwhile
      return upload.touchedAt < cutoffMs && remove(upload);
    },

    commitUpload: async (id, statement, actor) =>
      toVaultObject(await commitUpload({ ...deps, locks }, id, statement, actor)),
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
  checkNewUpload(deps, options);
  await deps.objects.checkRoomFor?.(options.size ?? 0);
  await deps.checkKeyCurrent?.();
  const dataKey = newDataKey();
  const { row } = await createUploadRow(deps, options, dataKey);
  await deps.catalogue.addUpload({ ...row, seal: await deps.uploadReader.seal(row) });
  await keepKeysCurrent(deps, [{ row, dataKey }]);
  deps.locks.addSession(row, dataKey);
  return toUpload(deps, row, 0);
}

function toUpload({ uploadTtlMs }: VaultDeps, row: UploadRow, offset: number): Upload {
  const { id, recordClass, contentType, declaredSize: size, metadata, who, createdAt, content } = row;
  const expiresAt = row.touchedAt + uploadTtlMs;
  return { id, offset, size, recordClass, contentType, metadata, who, createdAt, expiresAt, content };
}

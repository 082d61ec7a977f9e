/**
 * Resumes an upload from storage by reading and hashing what is stored. If an earlier writer may have encrypted
 * segments that were not stored, the content is copied under a new header, so that no nonce is used twice.
 *
 * The copy costs time and space only for interrupted uploads. Storing each segment's authentication tag beforehand
 * would slow every upload, and re-encrypting in place would lose data if it were interrupted.
 */
import { ifValid } from "@attestry/core/internal/fallback";
import type { LockedUpload, UploadRow, UploadTail } from "./catalogue/catalogue.ts";
import { createContentHash } from "./content-hash.ts";
import { segmentStart } from "./format/segment-geometry.ts";
import { createSegmentStream, type SegmentStream } from "./format/segment-stream.ts";
import { decryptTailBytes } from "./format/tail-encryption.ts";
import { discardCiphertext } from "./objects/object-store.ts";
import {
  createUploadSession,
  encryptTail,
  lockLostError,
  type UploadSession,
  type UploadSessionDeps,
  type UploadSessionState,
} from "./upload-session.ts";
import { createWriteWindow } from "./write-window.ts";

/** The lock under which an upload is opened. */
export interface ResumeOptions {
  /** The lock's name, which is also the storage id of a copy. */
  readonly holder: string;
  /** Renews the lock if its renewal is due. @throws CONFLICT_LOCKED when it was lost */
  renewLock(): Promise<unknown> | undefined;
  /** Makes the copy the upload's content, durably. */
  saveCopy(copy: Pick<UploadRow, "storageId" | "header" | "tail">): Promise<void>;
}

/**
 * Opens an upload at its current offset: stored segments count if they are consecutive and can be decrypted, and so
 * does the tail if it starts the next one.
 */
export async function resumeSession(
  row: LockedUpload,
  deps: UploadSessionDeps,
  options: ResumeOptions,
): Promise<UploadSession> {
  const { objects, bufferPool, keys } = deps;
  const dataKey = await keys.unwrap(row.wrappedKey, row.id);
  const sessionBase = { row, objects, bufferPool, dataKey, stream: createSegmentStream(dataKey, row.id, row.header) };
  if (row.previousHolder === undefined) {
    const storedContent = await readStoredContent(sessionBase, options, async () => {});
    // The previous writer released the lock cleanly, so it saved the tail after its last segment. If the stored
    // segments reach the tail, none is missing.
    if (
      !storedContent.hasEnded &&
      storedContent.nextSegmentIndex === (row.tail?.index ?? 0) &&
      storedContent.isTailIntact
    ) {
      return createUploadSession({ ...sessionBase, ...storedContent });
    }
    storedContent.hash.dispose();
  }
  // Removes the partial copy that a crashed writer may have left.
  if (row.previousHolder !== undefined && row.previousHolder !== row.storageId)
    await discardCiphertext(objects, row.previousHolder);
  return copySession(sessionBase, options);
}

type SessionBase = Pick<UploadSessionState, "row" | "objects" | "bufferPool" | "dataKey" | "stream">;

interface StoredContent extends Pick<UploadSessionState, "nextSegmentIndex" | "storedSize" | "hash" | "tail"> {
  /** Whether the object's last segment is stored. If so, `tail` has that segment's plaintext. */
  readonly hasEnded: boolean;
  /** Whether there is no tail, or the tail can be decrypted. */
  readonly isTailIntact: boolean;
}

/** Reads and hashes what is stored, and passes each full segment's plaintext to `onSegment`. */
async function readStoredContent(
  { row, objects, dataKey, stream }: SessionBase,
  { renewLock }: ResumeOptions,
  onSegment: (index: number, plaintext: Uint8Array) => Promise<void>,
): Promise<StoredContent> {
  const hash = createContentHash(row.declaredSize);
  const fetchSegment = (index: number): Promise<Uint8Array | undefined> => {
    const segment = objects.readSegment(row.storageId, index);
    segment.catch(() => {}); // harmless: awaited elsewhere; a caller that stops here does not await this read
    return segment;
  };
  let nextSegment = fetchSegment(0);
  for (let nextSegmentIndex = 0; ; nextSegmentIndex++) {
    await renewLock();
    const segment = await nextSegment;
    const decrypted = segment && tryDecryptSegment(stream, nextSegmentIndex, segment);
    if (decrypted?.isLast === false) {
      nextSegment = fetchSegment(nextSegmentIndex + 1); // fetched while this one is hashed and used
      hash.buffer.set(decrypted.plaintext);
      await Promise.all([hash.update(decrypted.plaintext.length), onSegment(nextSegmentIndex, decrypted.plaintext)]);
      // Nothing else holds the buffer, so it is safe to free. Garbage collection would cost more than hashing it.
      (decrypted.plaintext.buffer as ArrayBuffer).transfer(0);
      continue;
    }
    const isTail = row.tail?.index === nextSegmentIndex;
    const tail = decrypted?.plaintext ?? (isTail ? readTail(row, dataKey, row.tail) : undefined);
    const hasEnded = decrypted !== undefined;
    return {
      nextSegmentIndex,
      storedSize: segmentStart(nextSegmentIndex),
      hash,
      tail,
      hasEnded,
      isTailIntact: !isTail || tail !== undefined,
    };
  }
}

function tryDecryptSegment(stream: SegmentStream, index: number, segment: Uint8Array) {
  for (const isLast of [false, true]) {
    const plaintext = ifValid(() => stream.decryptSegment(index, segment, isLast));
    if (plaintext !== undefined) return { plaintext, isLast };
  }
  return undefined;
}

/** Undefined if the tail is damaged; the client then sends that part again. */
function readTail({ id }: UploadRow, dataKey: Uint8Array, { index, ciphertext }: UploadTail): Uint8Array | undefined {
  return ifValid(() => decryptTailBytes(dataKey, id, segmentStart(index), ciphertext));
}

/**
 * Copies the stored content to a new storage id, which nobody else writes, under a header that was never used for
 * encryption. Nothing is deleted before the copy is complete and the catalogue names it.
 */
async function copySession(sessionBase: SessionBase, options: ResumeOptions): Promise<UploadSession> {
  const { row, objects, bufferPool, dataKey } = sessionBase;
  const storageId = options.holder;
  // Never overwrite the current copy. The next lock has another name, and so copies to another storage id.
  if (storageId === row.storageId) throw lockLostError();
  const stream = createSegmentStream(dataKey, row.id);
  const writeWindow = createWriteWindow(bufferPool);
  await objects.remove(storageId); // from an earlier attempt

  const storedContent = await readStoredContent(sessionBase, options, (index, plaintext) =>
    writeWindow.begin((output) =>
      objects.writeSegment(storageId, index, stream.encryptSegment(index, plaintext, false, output)),
    ),
  )
    .finally(() => writeWindow.drain())
    .catch(async (error: unknown) => {
      await objects.remove(storageId).catch(() => {}); // harmless: clean-up
      throw error;
    });

  // After an error the catalogue may name either copy, so both stay until the clean-up finds one unused.
  const copy = {
    storageId,
    header: stream.header,
    tail: encryptTail(row.id, dataKey, storedContent.nextSegmentIndex, storedContent.tail),
  };
  await options.saveCopy(copy);
  // harmless: clean-up; if this fails, the clean-up removes the old copy
  await objects.remove(row.storageId).catch(() => {});
  return createUploadSession({ ...sessionBase, ...storedContent, stream, row: { ...row, ...copy } });
}

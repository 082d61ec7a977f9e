/**
 * The state of an upload for its writer: the hash of the stored segments, the tail in memory, the next segment's index.
 * It stays in memory between requests. If it is missing, or somebody else has continued the upload, it is rebuilt from
 * storage.
 *
 * A nonce must never be used twice. So a session continues under the same header only if everything that the previous
 * session encrypted is stored. If that is uncertain, the stored content is copied under a new header, and the session
 * continues with the copy.
 */
import { AttestryError } from "@attestry/core";
import type { UploadContent, UploadRow, UploadTail } from "./catalogue/catalogue.ts";
import { type ContentHash, createContentHash } from "./content-hash.ts";
import { segmentCapacity, segmentStart } from "./format/segment-geometry.ts";
import { createSegmentStream, type SegmentStream } from "./format/segment-stream.ts";
import { encryptTailBytes } from "./format/tail-encryption.ts";
import type { KeyWrapper } from "./keys/key-wrapper.ts";
import type { ObjectStore } from "./objects/object-store.ts";
import { createWriteWindow, type SegmentBufferPool, type WriteWindow } from "./write-window.ts";

export interface UploadSession {
  readonly id: string;
  /** The upload's storage id. */
  readonly storageId: string;
  readonly header: Uint8Array;
  /** Whether a request is writing with this session. */
  isBusy: boolean;
  /**
   * True after an error, or once the session was wiped. It then accepts nothing more, and the upload continues from
   * storage.
   */
  readonly hasFailed: boolean;
  /** The tail as it was last saved, to detect that somebody else saved another. */
  savedTail: UploadTail | undefined;
  /** Bytes of content so far, including the tail. */
  readonly offset: number;
  /** Number of encrypted segments. */
  readonly segmentCount: number;
  /** Whether the last segment is already stored. */
  readonly isEnded: boolean;
  /**
   * Accepts content; full segments are encrypted, hashed and sent to the store. Returns a promise only if the caller
   * has to wait, which is rare.
   * @throws CONFLICT_UPLOAD when it has ended
   */
  add(chunk: Uint8Array): Promise<void> | undefined;
  /** Waits until everything that was encrypted is stored. @throws the store's error */
  flush(): Promise<void>;
  /** The unfinished last segment, encrypted; undefined if it is empty. */
  encryptTail(): UploadTail | undefined;
  /** Encrypts and stores the last segment. */
  end(): Promise<UploadContent>;
  /** Wipes the key and the content. */
  wipe(): void;
}

export interface UploadSessionDeps {
  readonly objects: ObjectStore;
  /** Memory for segments on their way to the store. */
  readonly bufferPool: SegmentBufferPool;
  readonly keys: KeyWrapper;
}

/** The session of a new upload. */
export function beginUploadSession(
  row: UploadRow,
  dataKey: Uint8Array,
  { objects, bufferPool }: UploadSessionDeps,
): UploadSession {
  const stream = createSegmentStream(dataKey, row.id, row.header);
  const hash = createContentHash(row.declaredSize);
  return createUploadSession({
    row,
    objects,
    bufferPool,
    dataKey,
    stream,
    hash,
    nextSegmentIndex: 0,
    storedSize: 0,
    tail: undefined,
  });
}

/** The unfinished last segment, encrypted; undefined if it is empty. */
export function encryptTail(
  id: string,
  dataKey: Uint8Array,
  index: number,
  tail: Uint8Array | undefined,
): UploadTail | undefined {
  if (tail === undefined || tail.length === 0) return undefined;
  return { index, ciphertext: encryptTailBytes(dataKey, id, segmentStart(index), tail) };
}

export interface UploadSessionState {
  readonly row: UploadRow;
  readonly objects: ObjectStore;
  readonly bufferPool: SegmentBufferPool;
  readonly dataKey: Uint8Array;
  readonly stream: SegmentStream;
  readonly hash: ContentHash;
  readonly nextSegmentIndex: number;
  readonly storedSize: number;
  readonly tail: Uint8Array | undefined;
}

export function createUploadSession(state: UploadSessionState): UploadSession {
  const { row, objects, dataKey, stream, hash, tail } = state;
  const { id, storageId } = row;
  let filledBytes = tail?.length ?? 0;
  if (tail !== undefined) hash.buffer.set(tail);
  const writeWindow: WriteWindow = createWriteWindow(state.bufferPool);
  let { nextSegmentIndex, storedSize } = state;
  let isEnded = false;
  let hasFailed = false;

  /** Encrypting a segment again with other content would reuse a nonce, so any error ends the session. */
  async function failOnError<T>(operation: () => Promise<T>): Promise<T> {
    try {
      return await operation();
    } catch (error) {
      hasFailed = true;
      throw error;
    }
  }

  function checkNotFailed(): void {
    if (hasFailed) throw lockLostError();
  }

  async function writeSegment(isLast: boolean): Promise<void> {
    const plaintext = hash.buffer.subarray(0, filledBytes);
    await writeWindow.begin((memory) => {
      checkNotFailed(); // if the session was wiped meanwhile, the memory holds zeros
      return objects.writeSegment(
        storageId,
        nextSegmentIndex,
        stream.encryptSegment(nextSegmentIndex, plaintext, isLast, memory),
      );
    });
    // Hashes on another thread, while this thread encrypts the next segment and the store writes.
    await hash.update(filledBytes);
    nextSegmentIndex += 1;
    storedSize += filledBytes;
    isEnded = isLast;
    filledBytes = 0;
  }

  async function addAcrossSegments(chunk: Uint8Array): Promise<void> {
    for (let offset = 0; offset < chunk.length;) {
      // A full segment is encrypted only when another byte arrives, because an object's last segment has a different
      // nonce.
      if (filledBytes === segmentCapacity(nextSegmentIndex)) await writeSegment(false);
      checkNotFailed();
      const part = chunk.subarray(offset, offset + segmentCapacity(nextSegmentIndex) - filledBytes);
      appendToBuffer(part);
      offset += part.length;
    }
  }

  function appendToBuffer(part: Uint8Array): void {
    hash.buffer.set(part, filledBytes);
    filledBytes += part.length;
  }

  async function end(): Promise<UploadContent> {
    if (!isEnded) await writeSegment(true);
    await writeWindow.drain();
    await objects.seal(storageId, nextSegmentIndex);
    return { hash: await hash.digest(), size: storedSize, segments: nextSegmentIndex };
  }

  return {
    id,
    storageId,
    header: row.header,
    isBusy: false,
    savedTail: row.tail,
    get hasFailed() {
      return hasFailed;
    },
    get offset() {
      return storedSize + filledBytes;
    },
    get segmentCount() {
      return nextSegmentIndex;
    },
    get isEnded() {
      return isEnded;
    },
    add(chunk: Uint8Array): Promise<void> | undefined {
      checkNotFailed();
      if (isEnded && chunk.length > 0) throw wrongOffsetError(storedSize);
      if (filledBytes + chunk.length > segmentCapacity(nextSegmentIndex))
        return failOnError(() => addAcrossSegments(chunk));
      appendToBuffer(chunk);
      return undefined;
    },
    flush: () => failOnError(() => writeWindow.drain()),
    encryptTail: () => encryptTail(id, dataKey, nextSegmentIndex, hash.buffer.subarray(0, filledBytes)),
    end: () => failOnError(end),
    wipe(): void {
      hasFailed = true;
      dataKey.fill(0);
      hash.dispose();
    },
  };
}

export function lockLostError(): AttestryError {
  return new AttestryError("CONFLICT_LOCKED", "Another client is writing this upload. Try again later.");
}

/** The error when a client continues at another offset than the upload's. */
export function wrongOffsetError(offset: number): AttestryError {
  const message = `The upload's offset is ${offset}. Resume there.`;
  return new AttestryError("CONFLICT_UPLOAD", message, { data: { offset } });
}

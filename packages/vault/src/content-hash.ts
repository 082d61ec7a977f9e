/**
 * SHA-256 of content on a separate thread, in parallel with encryption. One thread serves all uploads of the process;
 * content of a single chunk is hashed on the calling thread.
 */

import { createHash } from "node:crypto";
import { createThreadPool } from "@attestry/files/internal/threads";
import { segmentCapacity, segmentLength } from "./format/segment-geometry.ts";
import type { HashRequest } from "./hash-thread.ts";

export interface ContentHash {
  /**
   * The buffer to fill with the next chunk of content: `segmentLength` bytes, or the remaining length. It is a
   * different buffer after each `update`.
   */
  readonly buffer: Uint8Array;
  /** Hashes the first `length` bytes of that buffer. Waits when the thread is behind. */
  update(length: number): Promise<void>;
  /** Ends the hash and returns the digest. @throws FATAL_INTERNAL if the thread ended meanwhile */
  digest(): Promise<Uint8Array>;
  /** Wipes and frees the memory, and aborts an unfinished hash. */
  dispose(): void;
}

/** The most chunks that may wait for the thread. */
const maxPendingChunks = 6;

/** A chunk's memory is transferred to the other thread, without a copy, and comes back for a later one. */
type ChunkBuffer = Uint8Array<ArrayBuffer>;

const allocateChunk = (): ChunkBuffer => new Uint8Array(segmentLength);

const thread = createThreadPool<HashRequest, ChunkBuffer>(new URL("./hash-thread.ts", import.meta.url), {
  idleTimeoutMs: Number.POSITIVE_INFINITY, // it has the state of uploads that pause
});
/** The memory of the chunks that were sent last, the oldest first. */
const pendingBuffers: Promise<ChunkBuffer>[] = [];
let lastContentId = 0;

/** @param size the content's size, if known. Content that fits in one segment gets only the memory that it needs */
export function createContentHash(size: number = segmentLength): ContentHash {
  const contentId = ++lastContentId;
  let memory: ChunkBuffer | undefined; // allocated on demand: most content has one chunk, and some has none yet
  let firstChunk: ChunkBuffer | undefined; // hashed here unless a second chunk follows
  let sentChunks = 0;

  /** Takes ownership of the chunk's memory. If the thread misses the chunk, it refuses the digest. */
  function send(chunk: ChunkBuffer): Promise<ChunkBuffer> {
    sentChunks += 1;
    // harmless: reported; by `digest`
    return thread.run({ kind: "update", contentId, chunk }, { transferList: [chunk.buffer] }).catch(allocateChunk);
  }

  function currentBuffer(): ChunkBuffer {
    memory ??= firstChunk === undefined && size <= segmentCapacity(0) ? new Uint8Array(size) : allocateChunk();
    return memory;
  }

  return {
    get buffer() {
      return currentBuffer();
    },
    async update(length: number): Promise<void> {
      const chunk = currentBuffer().subarray(0, length);
      memory = undefined;
      if (sentChunks === 0 && firstChunk === undefined) {
        firstChunk = chunk;
        return;
      }
      if (firstChunk !== undefined) void send(firstChunk).then(free);
      firstChunk = undefined;
      if (pendingBuffers.push(send(chunk)) > maxPendingChunks) memory = await pendingBuffers.shift();
      else memory = allocateChunk();
    },
    async digest(): Promise<Uint8Array> {
      if (sentChunks > 0) return thread.run({ kind: "digest", contentId, chunkCount: sentChunks });
      return new Uint8Array(
        createHash("sha256")
          .update(firstChunk ?? new Uint8Array())
          .digest(),
      );
    },
    dispose(): void {
      for (const buffer of [memory, firstChunk]) if (buffer !== undefined) free(buffer.fill(0));
      [memory, firstChunk] = [undefined, undefined];
      if (sentChunks > 0) thread.broadcast({ kind: "drop", contentId });
    },
  };
}

/** Frees the buffer at once, because the garbage collector underestimates how much memory these few objects hold. */
function free({ buffer }: ChunkBuffer): void {
  buffer.transfer(0);
}

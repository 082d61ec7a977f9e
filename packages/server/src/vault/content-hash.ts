/**
 * SHA-256 of content on a separate thread, in parallel with encryption. One thread serves all uploads of the process;
 * content of a single chunk is hashed on the calling thread.
 */
import { createHash } from "node:crypto";
import { Worker } from "node:worker_threads";
import { AttestryError } from "@attestry/core";
import { segmentCapacity, segmentLength } from "./format/geometry.ts";
import type { HashAnswer, HashRequest } from "./hash-thread.ts";

/** Errors: FATAL_INTERNAL when the thread died; a new hash gets a new thread. */
export interface ContentHash {
  /**
   * The buffer to fill with the next chunk of content: `segmentLength` bytes, or the remaining length. It is a
   * different buffer after each `update`.
   */
  readonly memory: Uint8Array;
  /** Hashes the first `length` bytes of that memory. Waits when the thread is behind. */
  update(length: number): Promise<void>;
  /** Ends the hash and returns the digest. */
  digest(): Promise<Uint8Array>;
  /** Wipes and frees the memory, and aborts an unfinished hash. */
  drop(): void;
}

/** The most chunks that may wait for the thread. */
const piecesAhead = 6;

/** A chunk's memory is transferred to the other thread, without a copy, and comes back for a later one. */
type Memory = Uint8Array<ArrayBuffer>;

const newMemory = (): Memory => new Uint8Array(segmentLength);

let running: HashThread | undefined;
let lastContent = 0;

/** @param size the content's size, if known. Content that fits in one segment gets only the memory that it needs */
export function createContentHash(size: number = segmentLength): ContentHash {
  const content = ++lastContent;
  let memory: Memory | undefined; // allocated on demand: most content has one chunk, and some has none yet
  let first: Memory | undefined; // hashed here unless a second chunk follows
  let thread: HashThread | undefined;

  function current(): Memory {
    memory ??= first === undefined && size <= segmentCapacity(0) ? new Uint8Array(size) : newMemory();
    return memory;
  }

  return {
    get memory() {
      return current();
    },
    async update(length: number): Promise<void> {
      const piece = current().subarray(0, length);
      memory = undefined;
      if (thread === undefined) {
        if (first === undefined) {
          first = piece;
          return;
        }
        running ??= startThread(() => {
          running = undefined;
        });
        thread = running;
        thread.update(content, first);
        first = undefined;
      }
      thread.update(content, piece);
      memory = await thread.takeMemory();
    },
    async digest(): Promise<Uint8Array> {
      if (thread !== undefined) return thread.digest(content);
      return new Uint8Array(
        createHash("sha256")
          .update(first ?? new Uint8Array())
          .digest(),
      );
    },
    drop(): void {
      for (const held of [memory, first]) if (held !== undefined) free(held.fill(0));
      [memory, first] = [undefined, undefined];
      thread?.drop(content);
    },
  };
}

/** Frees the buffer at once, because the garbage collector underestimates how much memory these few objects hold. */
function free({ buffer }: Memory): void {
  buffer.transfer(0);
}

interface HashThread {
  /** Takes ownership of the chunk's memory. */
  update(content: number, piece: Memory): void;
  takeMemory(): Promise<Memory>;
  digest(content: number): Promise<Uint8Array>;
  drop(content: number): void;
}

type Waiting<T> = PromiseWithResolvers<T>;

function startThread(onEnd: () => void): HashThread {
  const worker = new Worker(new URL("./hash-thread.ts", import.meta.url), { execArgv: [] });
  const spare = Array.from({ length: piecesAhead }, newMemory);
  const waiting: Waiting<Memory>[] = [];
  const digests = new Map<number, Waiting<Uint8Array>>();
  let hasEnded = false;

  /** The thread keeps the process alive only while a caller waits for it. */
  const hold = (): void => void (digests.size + waiting.length > 0 ? worker.ref() : worker.unref());

  function end(cause?: unknown): void {
    if (hasEnded) return;
    hasEnded = true;
    onEnd();
    for (const { reject } of [...waiting.splice(0), ...digests.values()]) reject(died(cause));
    digests.clear();
  }

  worker.on("error", end);
  worker.on("exit", () => end());
  worker.on("message", (answer: HashAnswer) => {
    if (answer.kind === "digest") {
      digests.get(answer.content)?.resolve(answer.digest);
      digests.delete(answer.content);
    } else {
      const memory = new Uint8Array(answer.buffer);
      const next = waiting.shift();
      if (next !== undefined) next.resolve(memory);
      else if (spare.length < piecesAhead) spare.push(memory);
      else free(memory);
    }
    hold();
  });
  worker.unref();
  const post = (request: HashRequest, moved: ArrayBuffer[] = []): void => worker.postMessage(request, moved);

  return {
    update(content: number, { buffer, length }: Memory): void {
      if (hasEnded) throw died();
      post({ kind: "update", content, buffer, length }, [buffer]);
    },
    async takeMemory(): Promise<Memory> {
      const memory = spare.pop();
      if (memory !== undefined) return memory;
      if (hasEnded) throw died();
      const waiter = Promise.withResolvers<Memory>();
      waiting.push(waiter);
      hold();
      return waiter.promise;
    },
    async digest(content: number): Promise<Uint8Array> {
      if (hasEnded) throw died();
      const result = Promise.withResolvers<Uint8Array>();
      digests.set(content, result);
      hold();
      post({ kind: "digest", content });
      return result.promise;
    },
    drop(content: number): void {
      if (!hasEnded) post({ kind: "drop", content });
    },
  };
}

function died(cause?: unknown): AttestryError {
  return new AttestryError("FATAL_INTERNAL", "The thread that hashes content ended unexpectedly. Try again.", {
    cause,
  });
}

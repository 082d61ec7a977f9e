/**
 * Writes of segments in progress. All uploads of a process share the memory for them, so many slow uploads need no more
 * than one fast one.
 */
import { segmentLength } from "./format/segment-geometry.ts";

export interface SegmentBufferPool {
  /** Waits for `segmentLength` bytes of memory, which must be returned. */
  acquire(): Promise<Uint8Array>;
  release(memory: Uint8Array): void;
}

/**
 * Milliseconds without any upload after which the buffers are freed. Until then they are reused, since allocating fresh
 * memory costs more than copying a segment.
 */
const idleTimeoutMs = 2000;

/**
 * @param count how many segments have memory at once
 * @param allocate allocates memory of `segmentLength` bytes
 */
export function createSegmentBufferPool(
  count: number,
  allocate: () => Uint8Array = () => new Uint8Array(segmentLength),
): SegmentBufferPool {
  const waiters: ((memory: Uint8Array) => void)[] = [];
  const freeBuffers: Uint8Array[] = [];
  let inUse = 0;
  let idleTimer: NodeJS.Timeout | undefined;
  return {
    async acquire(): Promise<Uint8Array> {
      if (inUse === count) return new Promise((resolve) => waiters.push(resolve));
      inUse += 1;
      clearTimeout(idleTimer);
      return freeBuffers.pop() ?? allocate();
    },
    release(memory: Uint8Array): void {
      const nextWaiter = waiters.shift();
      if (nextWaiter !== undefined) nextWaiter(memory);
      else {
        inUse -= 1;
        freeBuffers.push(memory);
        if (inUse === 0) idleTimer = setTimeout(() => freeBuffers.splice(1), idleTimeoutMs).unref();
      }
    },
  };
}

/** The running writes of one upload. */
export interface WriteWindow {
  /**
   * Starts a write once there is memory for it, without waiting for its end.
   * @throws the error of an earlier write that failed, or what `write` throws synchronously
   */
  begin(write: (memory: Uint8Array) => Promise<void>): Promise<void>;
  /** Waits for all running writes. @throws the error of the first that failed */
  drain(): Promise<void>;
}

export function createWriteWindow(pool: SegmentBufferPool): WriteWindow {
  const runningWrites = new Set<Promise<void>>();
  let failure: { readonly error: unknown } | undefined;

  function throwIfFailed(): void {
    if (failure !== undefined) throw failure.error;
  }

  async function trackWrite(write: Promise<void>, memory: Uint8Array): Promise<void> {
    try {
      await write;
    } catch (error) {
      failure ??= { error };
    } finally {
      pool.release(memory);
    }
  }

  return {
    async begin(write: (memory: Uint8Array) => Promise<void>): Promise<void> {
      const memory = await pool.acquire();
      try {
        throwIfFailed();
        const tracked: Promise<void> = trackWrite(write(memory), memory).finally(
          () => void runningWrites.delete(tracked),
        );
        runningWrites.add(tracked);
      } catch (error) {
        pool.release(memory);
        throw error;
      }
    },
    async drain(): Promise<void> {
      await Promise.all(runningWrites);
      throwIfFailed();
    },
  };
}

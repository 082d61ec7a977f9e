/** Queues for disk operations. */
import { createLock } from "@attestry/core/lock";

/**
 * Group commit: one call of `commit` serves all waiting callers, and callers that arrive while it runs are served by the
 * next call. So each segment is durable when it is acknowledged, and concurrent segments share a sync. Syncing once per
 * request would be cheaper, but a crash would lose the whole request.
 */
export function groupCommit<T = void>(commit: (group: readonly T[]) => Promise<void>): (item: T) => Promise<void> {
  const lock = createLock();
  let nextGroup: { readonly group: T[]; readonly done: Promise<void> } | undefined;
  return (item) => {
    if (nextGroup === undefined) {
      const group: T[] = [];
      const done = lock.run(() => {
        nextGroup = undefined;
        return commit(group);
      });
      nextGroup = { group, done };
    }
    nextGroup.group.push(item);
    return nextGroup.done;
  };
}

/** A segment on its way to the disk. */
export interface SegmentWrite {
  readonly index: number;
  readonly segment: Uint8Array;
}

/** The most segments that go to the disk in one write. */
const maxRunLength = 4;
/** The number of concurrent writes. With two, the next write is prepared while one is running. */
const concurrency = 2;

/** Consecutive segments that wait for earlier writes are written together. */
export function coalesceWrites(
  write: (run: readonly SegmentWrite[]) => Promise<void>,
): (segmentWrite: SegmentWrite) => Promise<void> {
  const queue: (SegmentWrite & { readonly written: PromiseWithResolvers<void> })[] = [];
  let activeWriters = 0;

  async function drainQueue(): Promise<void> {
    activeWriters += 1;
    while (queue.length > 0) {
      const start = queue[0]?.index ?? 0;
      const end = queue.findIndex(({ index }, position) => position === maxRunLength || index !== start + position);
      const run = queue.splice(0, end === -1 ? queue.length : end);
      const writing = write(run);
      for (const { written } of run) writing.then(written.resolve, written.reject);
      await writing.catch(() => {}); // harmless: awaited elsewhere; reported to the callers
    }
    activeWriters -= 1;
  }

  return (segmentWrite) => {
    const written = Promise.withResolvers<void>();
    queue.push({ ...segmentWrite, written });
    if (activeWriters < concurrency) void drainQueue();
    return written.promise;
  };
}

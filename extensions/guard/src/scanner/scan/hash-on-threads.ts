/**
 * Hashes a large table's buckets on two threads. The helper thread gets as many buckets as it can handle. The main
 * thread, which also reads and writes the state, hashes the rest. This balances the work, however costly the rows are
 * and however slow the disk is.
 */

import { setImmediate } from "node:timers/promises";
import { createThreadPool } from "@attestry/files/internal/threads";
import { type Bucket, type HashedBucket, hashBucket } from "./hash-bucket.ts";

/** The most buckets that the helper thread has at a time. */
const maxHelperBuckets = 3;
/** The most buckets that are queued for both threads together. */
const maxQueuedBuckets = 4;

/** Yields each task with its bucket's hashes, in order. */
export async function* hashOnTwoThreads<T extends { readonly bucket: Bucket }>(
  tasks: Iterable<T>,
): AsyncGenerator<readonly [T, HashedBucket]> {
  const module = new URL("./bucket-thread.ts", import.meta.url);
  const helperPool = createThreadPool<Bucket, HashedBucket>(module, {
    resourceLimits: { maxYoungGenerationSizeMb: 16 },
  });

  async function hashTask(task: T): Promise<readonly [T, HashedBucket]> {
    const { bucket } = task;
    if (helperPool.listThreads().some(({ taskCount }) => taskCount >= maxHelperBuckets))
      return [task, hashBucket(bucket)];
    const transferList = [bucket.lines.buffer, ...(bucket.storedRows ? [bucket.storedRows.bytes.buffer] : [])];
    return [task, await helperPool.run(bucket, { transferList })];
  }

  const queue: Promise<readonly [T, HashedBucket]>[] = [];
  try {
    for (const task of tasks) {
      await setImmediate(); // lets the event loop deliver the thread's answers
      const hashed = hashTask(task);
      hashed.catch(() => {}); // harmless: awaited elsewhere; in its turn
      if (queue.push(hashed) > maxQueuedBuckets) yield* queue.splice(0, 1);
    }
    while (queue.length > 0) yield* queue.splice(0, 1);
  } finally {
    await helperPool.stop();
  }
}

/** Like `hashOnTwoThreads`, on this thread only: for a table too small to be worth starting a thread. */
export function* hashOnThisThread<T extends { readonly bucket: Bucket }>(
  tasks: Iterable<T>,
): Generator<readonly [T, HashedBucket]> {
  for (const task of tasks) yield [task, hashBucket(task.bucket)];
}

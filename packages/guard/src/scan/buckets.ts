/**
 * Hashes a large table's buckets on two threads. The helper thread gets as many buckets as it can handle. The main
 * thread, which also reads and writes the state, hashes the rest. This balances the work, however costly the rows are
 * and however slow the disk is.
 */
import { setImmediate } from "node:timers/promises";
import { Worker } from "node:worker_threads";
import { type Bucket, type Hashed, hashBucket } from "./bucket.ts";

/** The most buckets that the helper thread has at a time, and the most that are queued for both threads together. */
const [mostGiven, mostAhead] = [3, 4];

/** Yields each task with its bucket's hashes, in order. */
export async function* hashOnTwoThreads<T extends { readonly bucket: Bucket }>(
  tasks: Iterable<T>,
): AsyncGenerator<readonly [T, Hashed]> {
  const worker = new Worker(new URL("./bucket-thread.ts", import.meta.url), {
    execArgv: [], // a thread does not accept the options of `node --eval`
    resourceLimits: { maxYoungGenerationSizeMb: 16 },
  });
  const given: ((hashed: Hashed) => void)[] = [];
  let failure: Error | undefined;
  let interrupt: ((error: Error) => void) | undefined;
  worker.on("message", (hashed: Hashed) => given.shift()?.(hashed));
  worker.on("error", (error: Error) => {
    failure = error;
    interrupt?.(error);
  });

  function give(bucket: Bucket): Promise<Hashed> {
    worker.postMessage(bucket, [bucket.lines.buffer, ...(bucket.stored ? [bucket.stored.bytes.buffer] : [])]);
    return new Promise((resolve) => given.push(resolve));
  }

  const ahead: (readonly [T, Promise<Hashed>])[] = [];
  function first(): Promise<readonly [T, Hashed]> {
    const [task, answer] = ahead.shift() as (typeof ahead)[number];
    return new Promise((resolve, reject) => {
      interrupt = reject;
      if (failure === undefined) answer.then((hashed) => resolve([task, hashed]));
      else reject(failure);
    });
  }

  try {
    for (const task of tasks) {
      await setImmediate(); // lets the event loop deliver the thread's answers
      ahead.push([task, given.length < mostGiven ? give(task.bucket) : Promise.resolve(hashBucket(task.bucket))]);
      if (ahead.length > mostAhead) yield await first();
    }
    while (ahead.length > 0) yield await first();
  } finally {
    await worker.terminate();
  }
}

/** Like `hashOnTwoThreads`, on this thread only: for a table too small to be worth starting a thread. */
export function* hashHere<T extends { readonly bucket: Bucket }>(tasks: Iterable<T>): Generator<readonly [T, Hashed]> {
  for (const task of tasks) yield [task, hashBucket(task.bucket)];
}

/**
 * Groups a table's sorted rows by bucket. In a first scan most of the work is hashing the cells, so a second thread does
 * that while this one stores the previous buckets.
 */
import { on } from "node:events";
import { Worker } from "node:worker_threads";
import { viewOf } from "../state/cells.ts";
import { prefixes } from "../state/tree.ts";
import type { Sorter } from "./sorter.ts";

export interface Bucket {
  readonly prefix: string;
  /** In order: each row's key in the map, and its values as a JSON array. */
  readonly found: readonly (readonly [key: string, json: string])[];
  /** New cells of the row at that position, if the thread has made them. */
  readonly cellsAt?: (at: number) => Buffer;
}

/** Every bucket, also the empty ones. */
export function* bucketsOf(sorter: Sorter): Generator<Bucket> {
  const sorted = sorter.sorted();
  try {
    let next = sorted.next();
    for (const prefix of prefixes) {
      const found: Bucket["found"][number][] = [];
      for (; !next.done && next.value[0].startsWith(prefix); next = sorted.next()) found.push(next.value);
      yield { prefix, found };
    }
  } finally {
    sorted.return(undefined);
  }
}

/** Smaller buckets are not worth a message: their table has fewer than about 30,000 rows. */
const fewestRows = 16;
/** Buckets that the thread is ahead. */
const mostAhead = 4;

/** Adds new cells to the large buckets. */
export async function* withCells(buckets: Iterable<Bucket>): AsyncGenerator<Bucket> {
  await using stack = new AsyncDisposableStack();
  let thread: ReturnType<typeof startThread> | undefined;
  const ahead: Bucket[] = [];

  async function finish(bucket: Bucket): Promise<Bucket> {
    if (thread === undefined || bucket.found.length < fewestRows) return bucket;
    const joined = viewOf((await thread.answers.next()).value[0]);
    const length = joined.length / bucket.found.length;
    return { ...bucket, cellsAt: (at) => joined.subarray(at * length, (at + 1) * length) };
  }

  for (const bucket of buckets) {
    if (bucket.found.length >= fewestRows) {
      thread ??= stack.adopt(startThread(), async ({ worker }) => void (await worker.terminate()));
      thread.worker.postMessage(bucket.found.map(([, json]) => json).join("\n"));
    }
    if (ahead.push(bucket) > mostAhead) yield await finish(ahead.shift() as Bucket);
  }
  for (const bucket of ahead) yield await finish(bucket);
}

/** `answers` rejects if the thread fails. */
function startThread(): { readonly worker: Worker; readonly answers: AsyncIterator<Uint8Array[]> } {
  const worker = new Worker(new URL("./cell-thread.ts", import.meta.url), {
    execArgv: [], // a thread does not accept the options of `node --eval`
    resourceLimits: { maxYoungGenerationSizeMb: 16 },
  });
  return { worker, answers: on(worker, "message") };
}

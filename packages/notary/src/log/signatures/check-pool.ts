/**
 * Checks statements on all cores. A few are checked on the calling thread, which is fastest for them; many go to worker
 * threads, which are started when first needed. Until a thread is ready, the calling thread still checks small amounts
 * itself.
 */

import { availableParallelism } from "node:os";
import type { PublicKey } from "@attestry/core";
import { createThreadPool } from "@attestry/files/internal/threads";
import { type CheckedStatement, checkStatement, createKnownKeys } from "./check-statement.ts";
import { decodeCheckResults, encodeCheckJob, type KnownKeyEntry } from "./thread-messages.ts";

export interface CheckPool {
  /**
   * Checks each statement as `checkStatement` does, with the keys learnt so far; the results are in the order of the
   * statements.
   */
  check(statements: readonly Uint8Array[]): Promise<CheckOutcome[]>;
  /** Makes a key known to later calls of `check`, until thousands of newer keys evict it. */
  addKey(thumbprint: Uint8Array, key: PublicKey): void;
  /** Ends the threads; later calls are checked on the calling thread. */
  close(): Promise<void>;
}

/** With this many statements in one turn of the event loop, or in the queue, the threads are used. */
const minStatementsForThreads = 16;
/** The number of statements in one message, which is some milliseconds of work. */
const chunkLength = 128;
/** The number of messages queued for each thread, so that it has work while the main thread writes a batch. */
const maxChunksPerThread = 4;

/** A parsed statement, or the error. */
export type CheckOutcome = CheckedStatement | { readonly error: unknown };

/** One call of `check`: its statements, and the results so far. */
interface CheckRequest {
  readonly statements: readonly Uint8Array[];
  /** How many statements were taken from the queue. */
  dequeuedCount: number;
  readonly outcomes: CheckOutcome[];
  remainingCount: number;
  resolve(outcomes: CheckOutcome[]): void;
}

/** A range of the statements of one call, which are checked together. */
interface RequestSlice {
  readonly request: CheckRequest;
  readonly from: number;
  readonly to: number;
}

function setOutcome(request: CheckRequest, index: number, outcome: CheckOutcome): void {
  request.outcomes[index] = outcome;
  request.remainingCount -= 1;
  if (request.remainingCount === 0) request.resolve(request.outcomes);
}

export function createCheckPool(threadCount: number = availableParallelism()): CheckPool {
  const knownKeys = createKnownKeys();
  /** The keys that the running threads do not know yet. */
  const unsentKeys: KnownKeyEntry[] = [];
  const pool = createThreadPool<Uint8Array, Uint8Array>(new URL("./worker.ts", import.meta.url), {
    maxThreads: threadCount,
    idleTimeoutMs: Number.POSITIVE_INFINITY,
    resourceLimits: { maxYoungGenerationSizeMb: 16, maxOldGenerationSizeMb: 64 },
    onStart: (send) => send(encodeCheckJob({ keys: [...knownKeys.list()], statements: [] })),
  });
  let isClosed = false;
  const queue: CheckRequest[] = [];
  let queuedCount = 0; // the number of statements in the queue
  let isScheduled = false;

  function dequeue(maxCount: number): RequestSlice[] {
    const slices: RequestSlice[] = [];
    for (let remaining = Math.min(maxCount, queuedCount); remaining > 0;) {
      const request = queue[0] as CheckRequest;
      const from = request.dequeuedCount;
      const to = Math.min(from + remaining, request.statements.length);
      slices.push({ request, from, to });
      request.dequeuedCount = to;
      queuedCount -= to - from;
      remaining -= to - from;
      if (to === request.statements.length) queue.shift();
    }
    return slices;
  }

  /** Gives each thread its share of the queue. */
  function dispatch(): void {
    if (isClosed) checkOnCallingThread(dequeue(queuedCount));
    if (unsentKeys.length > 0) pool.broadcast(encodeCheckJob({ keys: unsentKeys.splice(0), statements: [] }));
    // A message costs as much as several checks. So while the queue is short, a thread that already has work gets no
    // more, and the queue grows into a larger message.
    const isFull = ({ taskCount }: { taskCount: number }): boolean =>
      taskCount >= (queuedCount < chunkLength ? 1 : maxChunksPerThread);
    while (queuedCount > 0 && pool.listThreads().filter(isFull).length < threadCount)
      void checkOnThread(dequeue(Math.min(chunkLength, Math.ceil(queuedCount / threadCount)))).then(dispatch);
  }

  async function checkOnThread(slices: readonly RequestSlice[]): Promise<void> {
    const statements = slices.flatMap(({ request, from, to }) => request.statements.slice(from, to));
    const job = encodeCheckJob({ keys: [], statements });
    // harmless: tried again; on this thread
    const response = await pool.run(job, { transferList: [job.buffer] }).catch(() => undefined);
    if (response === undefined) return checkOnCallingThread(slices); // the thread has ended
    const outcomes = decodeCheckResults(response);
    let outcomeIndex = 0;
    for (const { request, from, to } of slices)
      for (let index = from; index < to; index++) setOutcome(request, index, outcomes[outcomeIndex++] as CheckOutcome);
  }

  /** Statements that arrive in one iteration of the event loop are checked together. */
  function processQueue(): void {
    isScheduled = false;
    const threads = pool.listThreads();
    const shouldUseThreads =
      threadCount > 0 &&
      !isClosed &&
      (queuedCount >= minStatementsForThreads || threads.some(({ taskCount }) => taskCount > 0));
    if (shouldUseThreads) pool.start();
    // Only large amounts of work wait for threads that are still starting, because on this thread they would block
    // everything else.
    if (shouldUseThreads && (queuedCount >= chunkLength || threads.some(({ isReady }) => isReady))) dispatch();
    else checkOnCallingThread(dequeue(queuedCount));
  }

  function checkOnCallingThread(slices: readonly RequestSlice[]): void {
    for (const { request, from, to } of slices) {
      for (let index = from; index < to; index++) {
        checkStatement(request.statements[index] as Uint8Array, knownKeys).then(
          (checked) => setOutcome(request, index, checked),
          (error: unknown) => setOutcome(request, index, { error }),
        );
      }
    }
  }

  return {
    check(statements: readonly Uint8Array[]): Promise<CheckOutcome[]> {
      if (statements.length === 0) return Promise.resolve([]);
      return new Promise((resolve) => {
        queue.push({ statements, dequeuedCount: 0, outcomes: [], remainingCount: statements.length, resolve });
        queuedCount += statements.length;
        if (isScheduled) return;
        isScheduled = true;
        setImmediate(processQueue);
      });
    },

    addKey(thumbprint: Uint8Array, key: PublicKey): void {
      knownKeys.add(thumbprint, key);
      if (pool.listThreads().length > 0) unsentKeys.push([thumbprint, key]);
    },

    async close(): Promise<void> {
      isClosed = true;
      await pool.stop();
    },
  };
}

/**
 * Checks statements on all cores. A few are checked on the calling thread, which is fastest for them; many go to worker
 * threads, which are started when first needed. Until a thread is ready, the calling thread still checks small amounts
 * itself.
 */
import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";
import type { PublicKey } from "@attestry/core";
import { type CheckedStatement, checkStatement, createKnownKeys } from "./check.ts";
import { type LearntKey, packWork, unpackChecked } from "./pack.ts";

export interface CheckPool {
  /**
   * Checks each statement as `checkStatement` does, with the keys learnt so far; the results are in the order of the
   * statements.
   */
  check(statements: readonly Uint8Array[]): Promise<CheckOutcome[]>;
  /** Makes a key known to later calls of `check`, until thousands of newer keys evict it. */
  learn(thumbprint: Uint8Array, key: PublicKey): void;
  /** Ends the threads; later calls are checked on the calling thread. */
  close(): Promise<void>;
}

/** With this many statements in one turn of the event loop, or in the queue, the threads are used. */
const rush = 16;
/** The number of statements in one message, which is some milliseconds of work. */
const chunkLength = 128;
/** The number of messages queued for each thread, so that it has work while the main thread writes a batch. */
const chunksEach = 4;

/** A parsed statement, or the error. */
export type CheckOutcome = CheckedStatement | { readonly error: unknown };

/** One call of `check`: its statements, and the results so far. */
interface Request {
  readonly statements: readonly Uint8Array[];
  /** How many statements were taken from the queue. */
  taken: number;
  readonly outcomes: CheckOutcome[];
  missing: number;
  resolve(outcomes: CheckOutcome[]): void;
}

/** A range of the statements of one call, which are checked together. */
interface Part {
  readonly request: Request;
  readonly from: number;
  readonly to: number;
}

function settle(request: Request, at: number, outcome: CheckOutcome): void {
  request.outcomes[at] = outcome;
  request.missing -= 1;
  if (request.missing === 0) request.resolve(request.outcomes);
}

interface Thread {
  readonly worker: Worker;
  /** Whether the thread has loaded its code, which takes as long as thousands of checks. */
  isReady: boolean;
  /** Keys to send with the thread's next statements. */
  keys: LearntKey[];
  /** Messages that the thread has not answered. */
  readonly chunks: (readonly Part[])[];
}

export function createCheckPool(count: number = availableParallelism()): CheckPool {
  const known = createKnownKeys();
  const threads = new Set<Thread>();
  let closed = false;
  const queue: Request[] = [];
  let waiting = 0; // the number of statements in the queue
  let gathering = false;

  function take(most: number): Part[] {
    const parts: Part[] = [];
    for (let left = Math.min(most, waiting); left > 0; ) {
      const request = queue[0] as Request;
      const from = request.taken;
      const to = Math.min(from + left, request.statements.length);
      parts.push({ request, from, to });
      request.taken = to;
      waiting -= to - from;
      left -= to - from;
      if (to === request.statements.length) queue.shift();
    }
    return parts;
  }

  function start(): void {
    const worker = new Worker(new URL("./worker.ts", import.meta.url), {
      execArgv: [], // a thread does not accept the options of `node --eval`
      resourceLimits: { maxYoungGenerationSizeMb: 16, maxOldGenerationSizeMb: 64 },
    });
    const thread: Thread = { worker, isReady: false, keys: [...known.list()], chunks: [] };
    threads.add(thread);
    worker.unref();
    worker.on("message", (message: Uint8Array | "ready") => {
      if (message === "ready") {
        thread.isReady = true;
        return dispatch();
      }
      const chunk = thread.chunks.shift() ?? [];
      const outcomes = unpackChecked(message);
      let next = 0;
      for (const { request, from, to } of chunk)
        for (let at = from; at < to; at++) settle(request, at, outcomes[next++] as CheckOutcome);
      if (thread.chunks.length === 0) worker.unref(); // an idle thread does not keep the process alive
      dispatch();
    });
    worker.once("error", () => {}); // "exit" follows
    worker.once("exit", () => {
      // The statements of a thread that ended are checked elsewhere; a new thread starts when needed.
      threads.delete(thread);
      checkHere(thread.chunks.splice(0).flat());
      if (threads.size === 0) checkHere(take(waiting));
    });
  }

  /** Gives each thread its share of the queue. */
  function dispatch(): void {
    for (;;) {
      const [thread] = [...threads].sort((a, b) => a.chunks.length - b.chunks.length);
      // A message costs as much as several checks. So while the queue is short, a thread that already has work gets no
      // more, and the queue grows into a larger message.
      const most = waiting < chunkLength ? 1 : chunksEach;
      if (waiting === 0 || thread === undefined || thread.chunks.length >= most) return;
      const chunk = take(Math.min(chunkLength, Math.ceil(waiting / threads.size)));
      const statements = chunk.flatMap(({ request, from, to }) => request.statements.slice(from, to));
      const work = packWork({ keys: thread.keys, statements });
      thread.keys = [];
      thread.chunks.push(chunk);
      thread.worker.ref();
      thread.worker.postMessage(work, [work.buffer]);
    }
  }

  /** Statements that arrive in one iteration of the event loop are checked together. */
  function proceed(): void {
    gathering = false;
    const isBusy = [...threads].some(({ chunks }) => chunks.length > 0);
    const isRush = isBusy || waiting >= rush;
    while (isRush && !closed && threads.size < count) start();
    // Only large amounts of work wait for threads that are still starting, because on this thread they would block
    // everything else.
    const canWait = waiting >= chunkLength || [...threads].some(({ isReady }) => isReady);
    if (isRush && threads.size > 0 && canWait) dispatch();
    else checkHere(take(waiting));
  }

  function checkHere(parts: readonly Part[]): void {
    for (const { request, from, to } of parts) {
      for (let at = from; at < to; at++) {
        checkStatement(request.statements[at] as Uint8Array, known).then(
          (checked) => settle(request, at, checked),
          (error: unknown) => settle(request, at, { error }),
        );
      }
    }
  }

  return {
    check(statements: readonly Uint8Array[]): Promise<CheckOutcome[]> {
      if (statements.length === 0) return Promise.resolve([]);
      return new Promise((resolve) => {
        queue.push({ statements, taken: 0, outcomes: [], missing: statements.length, resolve });
        waiting += statements.length;
        if (gathering) return;
        gathering = true;
        setImmediate(proceed);
      });
    },

    learn(thumbprint: Uint8Array, key: PublicKey): void {
      known.add(thumbprint, key);
      for (const { keys } of threads) keys.push([thumbprint, key]);
    },

    async close(): Promise<void> {
      closed = true;
      await Promise.all([...threads].map(({ worker }) => worker.terminate()));
    },
  };
}

/**
 * A thread that takes occasional heavy work off the main thread. It starts with the first task (an "order") and ends
 * when it has been idle for a while, so that it takes no memory in between. Its module must answer each task with one
 * message.
 */
import { setFlagsFromString } from "node:v8";
import { Worker } from "node:worker_threads";
import { AttestryError } from "@attestry/core";

export interface HelperThread<Order, Answer> {
  /**
   * Tasks run one at a time, in the order of the calls.
   * @param moved buffers in the task that are transferred instead of copied
   * @throws FATAL_INTERNAL when the thread ends before it answers. The next task starts a new thread.
   */
  ask(order: Order, moved?: readonly ArrayBuffer[]): Promise<Answer>;
  /** Ends the thread now. Call it only when all tasks are answered. */
  stop(): Promise<void>;
}

interface Running<Answer> {
  readonly worker: Worker;
  readonly waiting: PromiseWithResolvers<Answer>[];
}

/** Milliseconds without a task after which the thread ends. */
const longestIdle = 10_000;

/** The options that give the main thread a large heap, as in `packages/cli/bin/up.options`. */
const heapOptions = process.execArgv.filter((one) => /^--(m(in|ax)-semi|initial-old)-space-size=/.test(one));
const starting = new Set<symbol>();

/**
 * V8 applies the process's heap options to each new thread, in place of its `resourceLimits`. That would cost 20 MB a
 * thread, so the options are cleared while threads start. Returns a function that restores them; calling it twice is
 * harmless.
 */
function suspendHeapOptions(): () => void {
  const thread = Symbol();
  if (starting.size === 0) for (const option of heapOptions) setFlagsFromString(option.replace(/=.*/, "=0"));
  starting.add(thread);
  return () => {
    if (starting.delete(thread) && starting.size === 0) for (const option of heapOptions) setFlagsFromString(option);
  };
}

export function createHelperThread<Order, Answer>(module: URL, workerData: unknown): HelperThread<Order, Answer> {
  let running: Running<Answer> | undefined;
  let idleTimer: NodeJS.Timeout | undefined;
  let ended: Promise<unknown> | undefined;

  function start(): Running<Answer> {
    const restoreHeapOptions = suspendHeapOptions();
    const worker = new Worker(module, {
      workerData,
      execArgv: [], // a thread does not accept the options of `node --eval`
      // Sharing the process's stdout and stderr would make them non-blocking, and writes to them could then fail.
      stdout: true,
      stderr: true,
      resourceLimits: { maxYoungGenerationSizeMb: 8 },
    });
    worker.once("online", restoreHeapOptions).once("exit", restoreHeapOptions);
    const waiting: Running<Answer>["waiting"] = [];
    worker.on("message", (answer: Answer) => {
      waiting.shift()?.resolve(answer);
      if (waiting.length > 0) return;
      worker.unref(); // an idle thread does not keep the process alive
      idleTimer = setTimeout(stop, longestIdle).unref();
    });
    const fail = (cause?: unknown): void => {
      if (running?.worker === worker) running = undefined;
      const error = new AttestryError("FATAL_INTERNAL", "A thread of the notary ended unexpectedly.", { cause });
      for (const { reject } of waiting.splice(0)) reject(error);
    };
    worker.once("error", fail).once("exit", fail);
    return { worker, waiting };
  }

  async function stop(): Promise<void> {
    clearTimeout(idleTimer);
    ended = running?.worker.terminate() ?? ended;
    running = undefined;
    await ended;
  }

  return {
    ask(order, moved = []) {
      clearTimeout(idleTimer);
      running ??= start();
      const answer = Promise.withResolvers<Answer>();
      running.worker.postMessage(order, moved);
      running.worker.ref();
      running.waiting.push(answer);
      return answer.promise;
    },
    stop,
  };
}

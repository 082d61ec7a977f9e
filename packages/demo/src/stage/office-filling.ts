/** Fills the office while the tour is already open, and says how far that has got. */
import type { OfficeProgress } from "./office-protocol.ts";

export type OfficeTask = () => Promise<void> | void;

export interface Office {
  getProgress(): OfficeProgress;
  /** @throws why it could not be filled */
  waitUntilFilled(): Promise<void>;
  /** Resolves once nothing is being filled any more, also after a failure. */
  waitUntilIdle(): Promise<void>;
}

/** Disposal lets the running task end, and starts no other. */
export interface OfficeFilling extends Office, AsyncDisposable {
  /** Runs the tasks one after the other, until one fails. Call it once. */
  start(loadTasks: () => Promise<readonly OfficeTask[]>, onFailure?: (error: Error) => void): void;
}

export function createOfficeFilling(): OfficeFilling {
  const { promise: filled, resolve } = Promise.withResolvers<void>();
  const stopping = new AbortController();
  let progress: OfficeProgress = { state: "filling", done: 0, total: 1 };
  let idle: Promise<void> = Promise.resolve();

  async function fill(loadTasks: () => Promise<readonly OfficeTask[]>): Promise<void> {
    const tasks = await loadTasks();
    for (const [done, task] of tasks.entries()) {
      stopping.signal.throwIfAborted();
      progress = { state: "filling", done, total: tasks.length };
      await task();
    }
    progress = { state: "filled" };
  }

  return {
    start(loadTasks, onFailure) {
      resolve(fill(loadTasks));
      idle = filled.catch((error: Error) => {
        progress = { state: "failed", problem: error.message };
        // Ctrl-C also ends the programs that a task has started.
        if (!stopping.signal.aborted) onFailure?.(error);
      });
    },
    getProgress: () => progress,
    waitUntilFilled: () => filled,
    waitUntilIdle: () => idle,
    [Symbol.asyncDispose]() {
      stopping.abort(new Error("The demo was stopped before its sample data was complete."));
      return idle;
    },
  };
}

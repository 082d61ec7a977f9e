/** A thread's side of `thread-pool.ts`. It imports nothing of ours, since a thread loads its own copy of everything. */
import { flushCompileCache } from "node:module";
import { parentPort } from "node:worker_threads";

/** A task without an id gets no reply. */
export type MessageToThread<Task> = { readonly id?: number; readonly task: Task } | "end";

/** An error loses its own fields, such as its code, on the way between threads. So they are sent beside it. */
export interface ThreadFailure {
  readonly error: Error;
  readonly fields: Readonly<Record<string, unknown>>;
}

export type MessageFromThread<Result> =
  "ready" | ({ readonly id: number } & ({ readonly answer: Result } | { readonly progress: number } | ThreadFailure));

export interface TaskReply {
  /** Transfers a buffer of the result instead of copying it. */
  transfer(buffer: ArrayBuffer): void;
  /** Calls the task's `onProgress`. */
  reportProgress(count: number): void;
}

/** Replies to each task with what `handle` returns or throws. If a task without a reply fails, the thread ends. */
export function serveTasks<Task, Result>(handle: (task: Task, reply: TaskReply) => Result | Promise<Result>): void {
  const post = (message: MessageFromThread<Result>, transferList: ArrayBuffer[] = []): void =>
    parentPort?.postMessage(message, transferList);
  parentPort?.on("message", async (message: MessageToThread<Task>) => {
    if (message === "end") {
      flushCompileCache(); // which a terminated thread cannot do
      process.exit();
    }
    const { id, task } = message;
    if (id === undefined) return handle(task, { transfer() {}, reportProgress() {} });
    const transferList: ArrayBuffer[] = [];
    try {
      const result = await handle(task, {
        transfer: (buffer) => void transferList.push(buffer),
        reportProgress: (progress) => post({ id, progress }),
      });
      return post({ id, answer: result }, transferList);
    } catch (thrown) {
      const error = thrown instanceof Error ? thrown : new Error(String(thrown));
      return post({ id, error, fields: { ...error } });
    }
  });
  post("ready");
}

/**
 * Writes to the embedded log on a separate thread: the main thread never waits for the disk. The thread is started by
 * the first write, and again if it ends.
 */
import { Worker } from "node:worker_threads";
import { AttestryError } from "@attestry/core";
import { toStorageError } from "@attestry/platform/internal/db";
import type { LogStore } from "../log-store.ts";
import { packBatch, type WriterCommand, type WriterResponse } from "./writer-messages.ts";

/** Writes run one by one, in the order of the calls. */
export interface SqliteWriter extends Pick<LogStore, "append" | "putCosigned" | "probeWrite"> {
  /** Ends the thread after all earlier calls. */
  close(): Promise<void>;
}

/** The thread's module. */
export const writerThreadUrl: URL = new URL("./writer-thread.ts", import.meta.url);

/** @param module the thread's module: `writerThreadUrl`, or a test's wrapper */
export function createSqliteWriter(folder: string, module: URL): SqliteWriter {
  const pendingCalls: PromiseWithResolvers<void>[] = [];
  let thread: Worker | undefined;
  let isClosed = false;

  function start(): Worker {
    const worker = new Worker(module, {
      workerData: folder,
      execArgv: [], // a thread does not accept the options of `node --eval`
      // The thread prints nothing, and gets its own streams. Sharing the process's stdout and stderr would make them
      // non-blocking, and writes to them could then fail.
      stdout: true,
      stderr: true,
      resourceLimits: { maxYoungGenerationSizeMb: 8, maxOldGenerationSizeMb: 128 },
    });
    worker.on("message", (response: WriterResponse) => {
      const { resolve, reject } = pendingCalls.shift() as PromiseWithResolvers<void>;
      if (pendingCalls.length === 0 && !isClosed) worker.unref(); // an idle thread does not keep the process alive
      if (response === "done") resolve();
      else reject(toError(response));
    });
    let cause: unknown;
    worker.once("error", (error) => {
      cause = error;
    });
    worker.once("exit", () => {
      thread = undefined;
      for (const { reject } of pendingCalls.splice(0))
        reject(new AttestryError("FATAL_INTERNAL", "The thread that writes the log ended unexpectedly.", { cause }));
    });
    return worker;
  }

  function send(command: WriterCommand, transferList: readonly ArrayBuffer[] = []): Promise<void> {
    if (isClosed) return Promise.reject(new AttestryError("FATAL_INTERNAL", "The log was closed."));
    thread ??= start();
    const call = Promise.withResolvers<void>();
    thread.ref();
    thread.postMessage(command, transferList);
    pendingCalls.push(call);
    return call.promise;
  }

  return {
    append(batch) {
      const append = packBatch(batch);
      return send({ append }, [append.entryHeaders.buffer, append.bytes.buffer]);
    },
    putCosigned: (size, note) => send({ putCosigned: { size, note } }),
    probeWrite: () => send("try"),
    async close(): Promise<void> {
      isClosed = true;
      const worker = thread;
      if (worker === undefined) return;
      worker.ref();
      const exited = new Promise((resolve) => worker.once("exit", resolve));
      worker.postMessage("close" satisfies WriterCommand);
      await exited;
    },
  };
}

function toError(response: Exclude<WriterResponse, "done">): unknown {
  if ("conflict" in response) return new AttestryError("CONFLICT_SIZE", undefined, { data: response.conflict });
  if ("walBytes" in response) {
    const megabytes = Math.round(response.walBytes / 1_000_000);
    const message = `Another program keeps reading log.db, so the write-ahead file beside it has grown to ${megabytes} MB. End that program.`;
    return new AttestryError("UNAVAILABLE_STORAGE", message);
  }
  const { message, code, errcode } = response;
  return toStorageError(Object.assign(new Error(message), { code, errcode }));
}

/** Hashes a file in a separate worker; the file never leaves the browser. */
import { AttestryError } from "@attestry/core";
import { createWorker } from "../polyfills/load-polyfills.ts";
import type { HashMessage } from "./worker.ts";
import workerUrl from "./worker.ts?worker&url";

export interface HashOptions {
  /** Called several times a second with the number of bytes done. */
  readonly onBytes?: (bytes: number) => void;
  /** Aborts the work at once. */
  readonly signal?: AbortSignal;
}

/** An idle worker, loaded while the network was available. */
let idleWorker: Worker | undefined;

/** Loads the worker in advance, so that an open page works without the network. */
export function prepareHashing(): void {
  idleWorker ??= startWorker();
}

function startWorker(): Worker {
  const worker = createWorker(workerUrl);
  worker.onerror = (event) => discardWorker(worker, event);
  return worker;
}

/** Discards a worker that failed to load its code, since it never will. The next file gets a new one. */
function discardWorker(worker: Worker, error: ErrorEvent): void {
  error.preventDefault(); // marks the error as handled
  worker.terminate();
  if (idleWorker === worker) idleWorker = undefined;
}

/**
 * SHA-256 in lower-case hexadecimal.
 * @throws USAGE_FILE when the file cannot be read completely; the signal's reason when it is aborted
 */
export function hashFile(file: Blob, { onBytes, signal }: HashOptions = {}): Promise<string> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted === true) return reject(signal.reason);
    const worker = idleWorker ?? startWorker();
    idleWorker = undefined;
    const onAbort = (): void => {
      worker.terminate();
      reject(signal?.reason);
    };
    const finish = (complete: () => void): void => {
      signal?.removeEventListener("abort", onAbort);
      if (idleWorker === undefined) idleWorker = worker;
      else worker.terminate();
      complete();
    };
    signal?.addEventListener("abort", onAbort, { once: true });
    worker.onmessage = ({ data }: MessageEvent<HashMessage>) => {
      if ("bytes" in data) onBytes?.(data.bytes);
      else if ("hash" in data) finish(() => resolve(data.hash));
      else finish(() => reject(new AttestryError("USAGE_FILE", "The file cannot be read completely.")));
    };
    worker.onerror = (event) => {
      discardWorker(worker, event);
      reject(new AttestryError("FATAL_INTERNAL", "The hashing could not be started."));
    };
    worker.postMessage(file);
  });
}

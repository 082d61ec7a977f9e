/**
 * Renders certificates one at a time, each on its own thread: reading fonts and laying out pages takes some tenths of a
 * second of processor time, which must not delay registrations.
 */

import { Worker } from "node:worker_threads";
import { AttestryError, type ErrorCode } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import type { BirthCertificateOptions } from "./birth-certificate.ts";
import type { CertificateOptions } from "./certificate.ts";
import type { ExtractOptions } from "./extract.ts";

/** What the thread renders: an entry's certificate, an extract from a register, or a birth certificate. */
export type PrintOrder = CertificateOptions | ExtractOptions | BirthCertificateOptions;

export type PrinterAnswer = { readonly pdf: Uint8Array } | { readonly code: ErrorCode; readonly message: string };

export interface Printer {
  /**
   * @param stranger the network of a client who is not signed in. Such clients have a separate limit in the queue, and
   *   one network may use a quarter of it.
   * @throws as `createCertificate` and `createExtract`; PUSHBACK when too many wait; UNAVAILABLE_STOPPING after `close`
   */
  print(order: PrintOrder, stranger?: string): Promise<Uint8Array>;
  /** Aborts running jobs. */
  close(): Promise<void>;
}

export function createPrinter(longestQueue = 16): Printer {
  let worker: Worker | undefined;
  const lock = createLock();
  const waiting: (string | undefined)[] = [];
  let closed = false;

  function printNow(workerData: PrintOrder): Promise<Uint8Array> {
    if (closed) throw new AttestryError("UNAVAILABLE_STOPPING");
    const thread = new Worker(new URL("./worker.ts", import.meta.url), { execArgv: [], workerData });
    worker = thread;
    return new Promise((resolve, reject) => {
      thread.once("message", (answer: PrinterAnswer) =>
        "pdf" in answer ? resolve(answer.pdf) : reject(new AttestryError(answer.code, answer.message)),
      );
      thread.once("error", (cause) => reject(new AttestryError("FATAL_INTERNAL", undefined, { cause })));
      thread.once("exit", () => reject(new AttestryError(closed ? "UNAVAILABLE_STOPPING" : "FATAL_INTERNAL")));
    });
  }

  return {
    async print(order: PrintOrder, stranger?: string): Promise<Uint8Array> {
      const alike = waiting.filter((other) => (other === undefined) === (stranger === undefined));
      const own = stranger === undefined ? [] : alike.filter((other) => other === stranger);
      if (alike.length >= longestQueue || own.length >= longestQueue / 4) throw new AttestryError("PUSHBACK");
      waiting.push(stranger);
      return lock
        .run(() => printNow(order))
        .finally(() => {
          waiting.splice(waiting.indexOf(stranger), 1);
        });
    },
    async close(): Promise<void> {
      closed = true;
      await worker?.terminate();
    },
  };
}

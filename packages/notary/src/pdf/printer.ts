/**
 * Renders certificates one at a time, on another thread: reading fonts and laying out pages takes some tenths of a
 * second of processor time, which must not delay registrations. The thread stays for the next paper, since loading it
 * takes longer still. Each paper parses its fonts anew, because a parsed font remembers the text that it has set.
 */

import { AttestryError } from "@attestry/core";
import { createThreadPool } from "@attestry/files/internal/threads";
import type { CertificateOptions } from "./certificate.ts";
import type { ExtractOptions } from "./extract.ts";
import type { IssuedPaper } from "./paper.ts";
import type { RecordCertificateOptions } from "./record-certificate.ts";

/** What the thread renders: an entry's certificate, an extract from a register, a record's certificate, or any paper. */
export type PrintRequest = CertificateOptions | ExtractOptions | RecordCertificateOptions | IssuedPaper;

export interface Printer {
  /**
   * @param clientNetwork the network of a client who is not signed in. Such clients have a separate limit in the queue,
   *   and one network may use a quarter of it.
   * @throws as `createCertificate` and `createExtract`; PUSHBACK when too many wait; UNAVAILABLE_STOPPING after `close`
   */
  print(request: PrintRequest, clientNetwork?: string): Promise<Uint8Array>;
  /** Aborts running jobs. */
  close(): Promise<void>;
}

/** The queue's maximum length, and how much of it the anonymous clients of one network may take. */
export const printQueueLimits = { maxLength: 16, maxSharePerNetwork: 0.25 } as const;

export function createPrinter(maxQueueLength: number = printQueueLimits.maxLength): Printer {
  const threadPool = createThreadPool<PrintRequest, Uint8Array>(new URL("./worker.ts", import.meta.url), {
    maxTasksPerThread: 1,
    idleTimeoutMs: 300_000,
  });
  const queuedNetworks: (string | undefined)[] = [];
  let isClosed = false;

  return {
    async print(request: PrintRequest, clientNetwork?: string): Promise<Uint8Array> {
      const queuedOfSameClass = queuedNetworks.filter(
        (network) => (network === undefined) === (clientNetwork === undefined),
      );
      const queuedOfSameNetwork =
        clientNetwork === undefined ? [] : queuedOfSameClass.filter((network) => network === clientNetwork);
      if (
        queuedOfSameClass.length >= maxQueueLength ||
        queuedOfSameNetwork.length >= maxQueueLength * printQueueLimits.maxSharePerNetwork
      )
        throw new AttestryError("PUSHBACK");
      if (isClosed) throw new AttestryError("UNAVAILABLE_STOPPING");
      queuedNetworks.push(clientNetwork);
      return threadPool.run(request).finally(() => queuedNetworks.splice(queuedNetworks.indexOf(clientNetwork), 1));
    },
    async close(): Promise<void> {
      isClosed = true;
      await threadPool.stop();
    },
  };
}

/** Reads scans and makes the counter's papers, on other threads: that takes seconds, and a hostile file may never end. */
import { AttestryError } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import { createThreadPool } from "@attestry/files/internal/threads";
import { createScanError } from "@attestry/notary/internal/scans";
import type { PdfJobs } from "./worker.ts";

export interface PdfWorker {
  /** @throws MALFORMED_REQUEST, PUSHBACK when too many wait */
  run<Job extends keyof PdfJobs>(
    job: Job,
    ...args: Parameters<PdfJobs[Job]>
  ): Promise<Awaited<ReturnType<PdfJobs[Job]>>>;
  close(): Promise<void>;
}

/** The time-out of one job. */
const jobTimeoutMs = 120_000;

export function createPdfWorker(maxQueued: number): PdfWorker {
  const thread = createThreadPool<readonly [keyof PdfJobs, ...unknown[]], never>(
    new URL("./worker.ts", import.meta.url),
    {
      idleTimeoutMs: 60_000,
    },
  );
  const jobLock = createLock();
  let queuedCount = 0;

  async function runWithTimeout(job: keyof PdfJobs, args: readonly unknown[]): Promise<never> {
    const timeout = Promise.withResolvers<never>();
    const timer = setTimeout(() => {
      timeout.reject(createScanError("too_large"));
      void thread.stop();
    }, jobTimeoutMs);
    return Promise.race([timeout.promise, thread.run([job, ...args])]).finally(() => clearTimeout(timer));
  }

  return {
    async run(job, ...args): Promise<never> {
      if (queuedCount >= maxQueued) throw new AttestryError("PUSHBACK");
      queuedCount += 1;
      return jobLock.run(() => runWithTimeout(job, args)).finally(() => queuedCount--);
    },
    close: () => thread.stop(),
  };
}

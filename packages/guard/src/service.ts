/**
 * A guard as a service: it scans at intervals, follows the stream between scans, and retries after failures of the
 * source or the notary.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { type Guard, type ScanResult, scanGuard } from "./guard.ts";
import type { Issuer } from "./log.ts";

export interface ServiceOptions {
  /** Seconds from the start of one scan to that of the next. */
  readonly every: number;
  /** Seconds between two reads of the stream, and before the first retry after a failure. */
  readonly poll: number;
  readonly signal: AbortSignal;
  onResult(result: ScanResult): void;
  onFailure(error: unknown): void;
}

/** The longest pause after failures, in seconds. */
const longestPause = 300;

/** Begins with a scan, and resolves when the signal is aborted. A step that is under way then is rolled back. */
export async function runGuard(guard: Guard, issuer: Issuer, options: ServiceOptions): Promise<void> {
  const { every, poll, signal } = options;
  let [due, failures] = [0, 0];
  while (!signal.aborted) {
    const start = performance.now();
    const kind = start >= due ? "scan" : "stream";
    let pause = poll * 1000;
    try {
      const hasStream = guard.state.settings().publication !== undefined;
      if (kind === "scan" || hasStream) await scanGuard(guard, issuer, { kind, every, signal }, options.onResult);
      if (kind === "scan") due = start + every * 1000;
      failures = 0;
      const left = Math.max(due - performance.now(), 0);
      pause = hasStream ? Math.min(pause, left) : left;
    } catch (error) {
      if (signal.aborted) return;
      options.onFailure(error);
      pause = Math.min(pause * 2 ** failures++, Math.max(pause, longestPause * 1000));
    }
    await sleep(Math.ceil(pause), undefined, { signal }).catch(() => {}); // harmless: probe
  }
}

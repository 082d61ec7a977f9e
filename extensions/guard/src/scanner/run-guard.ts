/**
 * A guard as a service: it scans at intervals, follows the stream between scans, and retries after failures of the
 * source or the notary.
 */

import { once } from "node:events";
import { runEvery } from "@attestry/core/internal/every";
import { backOff } from "@attestry/core/retry";
import type { GuardIssuer } from "./register-scans.ts";
import { type Guard, scanGuard } from "./scan-guard.ts";
import type { ScanResult } from "./scan-summary.ts";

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
const maxRetryDelaySeconds = 300;

/** Begins with a scan, and resolves when the signal is aborted. A step that is under way then is rolled back. */
export async function runGuard(guard: Guard, issuer: GuardIssuer, options: ServiceOptions): Promise<void> {
  const { signal } = options;
  const scanIntervalMs = options.every * 1000;
  const pollIntervalMs = options.poll * 1000;
  let nextScanAt = 0;
  let failures = 0;
  let delayMs = 0;

  async function runOnce(): Promise<void> {
    const start = performance.now();
    const kind = start >= nextScanAt ? "scan" : "stream";
    try {
      const hasStream = guard.state.settings().publication !== undefined;
      if (kind === "scan" || hasStream)
        await scanGuard(guard, issuer, { kind, every: options.every, signal }, options.onResult);
      if (kind === "scan") nextScanAt = start + scanIntervalMs;
      failures = 0;
      delayMs = Math.min(hasStream ? pollIntervalMs : scanIntervalMs, nextScanAt - performance.now());
    } catch (error) {
      if (!signal.aborted) options.onFailure(error);
      delayMs = backOff(++failures, pollIntervalMs, Math.max(pollIntervalMs, maxRetryDelaySeconds * 1000));
    }
  }

  const loop = runEvery("guarding", () => delayMs, runOnce, { signal, ref: true });
  if (!signal.aborted) await once(signal, "abort");
  await loop.stop();
}

/**
 * Tells load balancers whether a statement would be registered now. This is tested with a write, because an idle notary
 * has no recent batch to judge by, and an unreachable database sends no notice.
 */

import { AttestryError, isAttestryError } from "@attestry/core";
import { withTimeout } from "@attestry/platform/internal/system";
import type { Sequencer } from "./sequencer.ts";

/** The time-out of the test write. */
const timeoutMs = 2000;
/** How long its result is reused. */
const resultTtlMs = 100;

/**
 * Creates a function that resolves while statements can be registered.
 * @param furtherChecks run after the test write, and within its time-out. The list may grow.
 * @throws the reason when they cannot; `data.reason` is a sentence for everybody
 */
export function createReadinessCheck(
  sequencer: Pick<Sequencer, "blockingError" | "checkWritable">,
  furtherChecks: readonly (() => Promise<void>)[] = [],
): () => Promise<void> {
  let probe: { readonly startedAt: number; readonly outcome: Promise<void> } | undefined;

  /** Concurrent callers share one test write. */
  function startProbe(): NonNullable<typeof probe> {
    const outcome = sequencer.checkWritable().then(async () => {
      for (const check of furtherChecks) await check();
    });
    const newProbe = { startedAt: performance.now(), outcome };
    const scheduleExpiry = (): void => {
      setTimeout(() => {
        if (probe === newProbe) probe = undefined;
      }, resultTtlMs).unref();
    };
    outcome.then(scheduleExpiry, scheduleExpiry); // harmless: awaited elsewhere
    return newProbe;
  }

  return async () => {
    if (sequencer.blockingError !== undefined) throw withReason(sequencer.blockingError);
    probe ??= startProbe();
    const { startedAt, outcome } = probe;
    await withTimeout(startedAt + timeoutMs - performance.now(), outcome, () =>
      Promise.reject(createTimeoutError()),
    ).catch((error) => {
      throw withReason(error);
    });
  };
}

function createTimeoutError(): AttestryError {
  const message = `The log's storage has not answered for ${timeoutMs / 1000} seconds, or is read-only.`;
  return new AttestryError("UNAVAILABLE_STORAGE", message);
}

/**
 * Copies a storage error's message to `data.reason`, which clients see. Once a storage is open, its errors contain no
 * path or address.
 */
function withReason(error: unknown): unknown {
  if (!isAttestryError(error) || error.code !== "UNAVAILABLE_STORAGE") return error;
  const data = { ...error.data, reason: error.message };
  return new AttestryError(error.code, error.message, { cause: error, data });
}

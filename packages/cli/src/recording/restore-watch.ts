/**
 * Decides when a recorder looks for what its notary has lost: at its start, after each sign of a restore, and hourly,
 * since a restore under the old name may give no sign. In between, it notes the erasures that a restore could lose.
 */
import type { AttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { backOff, pause } from "@attestry/core/retry";
import { asAttestryError } from "../file-errors.ts";
import { type ErasureWatchDeps, watchErasures } from "./erasure-watch.ts";
import { type ResendDeps, resendLost } from "./resend-lost.ts";

export interface RestoreWatch {
  /** Resolves when a check that is due or under way has ended, or after that time. */
  settle(timeoutMs: number): Promise<void>;
  stop(): void;
}

interface RestoreWatchEvents {
  /** Called when the notary is back. */
  onRecovery(): void;
  /** Gets the errors that do not go away by themselves. */
  onError(error: AttestryError): void;
}

const tickIntervalMs = 1000;
const checkIntervalMs = 3600_000;
/** A recorder that has nothing to register asks this often which log the notary serves. */
const contactIntervalMs = 30_000;
const initialRetryDelayMs = 2000;
const maxRetryDelayMs = 60_000;

export function watchForRestores(
  deps: ResendDeps & ErasureWatchDeps,
  { onRecovery, onError }: RestoreWatchEvents,
): RestoreWatch {
  const { connection } = deps;
  let seenRecoveries = connection.countRecoveries();
  let nextCheckAtMs = 0;
  let retryAtMs = 0;
  let failures = 0;

  async function tick(stop: AbortSignal): Promise<void> {
    if (performance.now() < retryAtMs && seenRecoveries === connection.countRecoveries()) return;
    try {
      await connection.connect(contactIntervalMs);
      if (seenRecoveries !== connection.countRecoveries()) {
        seenRecoveries = connection.countRecoveries();
        nextCheckAtMs = 0;
        onRecovery();
      }
      if (performance.now() >= nextCheckAtMs) {
        const refusal = await resendLost(deps, stop);
        if (refusal?.facts.retry) throw refusal;
        if (refusal !== undefined) onError(refusal);
        nextCheckAtMs = performance.now() + checkIntervalMs;
        if (failures > 0) onRecovery();
      }
      failures = 0;
    } catch (thrown) {
      const error = asAttestryError(thrown);
      if (!error.facts.retry && !stop.aborted) onError(error);
      seenRecoveries = connection.countRecoveries();
      nextCheckAtMs = 0;
      retryAtMs = performance.now() + backOff(++failures, initialRetryDelayMs, maxRetryDelayMs);
    }
  }

  const schedule = runEvery("looking for lost recordings", tickIntervalMs, tick);
  void schedule.run();
  const erasures = watchErasures(deps);
  return {
    async settle(timeoutMs) {
      const ended = new AbortController();
      await Promise.race([Promise.all([schedule.run(), erasures?.run()]), pause(timeoutMs, { signal: ended.signal })]);
      ended.abort();
    },
    stop: () => void Promise.all([schedule.stop(), erasures?.stop()]),
  };
}

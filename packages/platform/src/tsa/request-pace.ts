/** Keeps a pause between the requests to one authority, and obeys its `Retry-After` (RFC 9110 §10.2.3). */
import { AttestryError, isAttestryError } from "@attestry/core";
import { msPerDay } from "@attestry/core/internal/units";

/** Sends the request if it is due. Otherwise it throws the last request's error, so that the status keeps the reason. */
export type RequestPace = <T>(request: () => Promise<T>) => Promise<T>;

/** One bad answer must not end the stamps for good. */
const maxPauseMs = msPerDay;

export function createRequestPace(minPauseMs: number, now: () => number = () => performance.now()): RequestPace {
  let dueAt = Number.NEGATIVE_INFINITY;
  let lastError: unknown;
  return async (request) => {
    if (now() < dueAt)
      throw lastError ?? new AttestryError("UNAVAILABLE_SERVER", "The authority was asked a moment ago.");
    lastError = undefined;
    let pauseMs = minPauseMs;
    try {
      return await request();
    } catch (error) {
      lastError = error;
      const retryAfterMs = isAttestryError(error) ? error.data["retryAfterMs"] : undefined;
      if (typeof retryAfterMs === "number") pauseMs = Math.max(minPauseMs, Math.min(retryAfterMs, maxPauseMs));
      throw error;
    } finally {
      dueAt = now() + pauseMs;
    }
  };
}

/**
 * The one way in which long work on the main thread lets requests go first. The work calls `yieldToRequests` between
 * its steps, and is so cut into slices of a few milliseconds.
 *
 * Short slices alone do not suffice: a request takes many turns of the event loop, and would wait for a slice in each.
 * So all long work together gets one slice a turn, and none while a request is being answered.
 */
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";

/**
 * Whether a request may be waiting for the work, or for a lock that it holds. Such work gives up only a turn, since
 * waiting for that request would delay both. It is asked again while the work waits.
 */
export type IsAwaited = () => boolean;

/** For work that a request needs, or that holds a lock or transaction which readers need. */
export const alwaysAwaited: IsAwaited = () => true;
const neverAwaited: IsAwaited = () => false;

export interface RequestGate {
  /** Long work waits for this request until the returned function is called. It may be called more than once. */
  trackRequest(isReceived?: () => boolean): () => void;
  /** Resolves at once while the current slice lasts, and otherwise when the work may have its next one. */
  yieldToRequests(isAwaited?: IsAwaited): Promise<void>;
}

export interface GateClock {
  nowMs(): number;
  /** Resolves after the event loop has handled I/O. @param isIdle whether it may also sleep for a moment */
  passTurn(isIdle: boolean): Promise<unknown>;
}

const sliceMs = 5;
/**
 * Work waits for at most this long at a time, and earns that time back by not waiting. So it runs for at least half
 * of the time, however many requests arrive. An older request is waiting for something else, and is not waited for.
 */
export const maxWaitMs = 200;

export function createRequestGate({ nowMs, passTurn }: GateClock): RequestGate {
  const requests = new Set<{ readonly startedAt: number; readonly isReceived: () => boolean }>();
  const waiters: { readonly isAwaited: IsAwaited; readonly resume: () => void }[] = [];
  let sliceEndsAt = Number.NEGATIVE_INFINITY;
  let allowanceMs = maxWaitMs;
  let accountedAt = nowMs();

  function forgetOldRequests(now: number): void {
    for (const request of requests) {
      if (now - request.startedAt < maxWaitMs) return;
      requests.delete(request);
    }
  }

  function mustWait(wasWaiting: boolean): boolean {
    const now = nowMs();
    const changeMs = wasWaiting ? accountedAt - now : now - accountedAt;
    allowanceMs = Math.max(0, Math.min(maxWaitMs, allowanceMs + changeMs));
    accountedAt = now;
    forgetOldRequests(now);
    return allowanceMs > 0 && requests.values().some(({ isReceived }) => isReceived());
  }

  async function resumeWaiters(): Promise<void> {
    for (let isWaiting = false; waiters.length > 0;) {
      await passTurn(isWaiting);
      const position: number = mustWait(isWaiting) ? waiters.findIndex(({ isAwaited }) => isAwaited()) : 0;
      isWaiting = position < 0;
      if (isWaiting) continue;
      sliceEndsAt = nowMs() + sliceMs;
      waiters.splice(position, 1)[0]?.resume();
    }
  }

  return {
    trackRequest(isReceived = () => true) {
      const request = { startedAt: nowMs(), isReceived };
      forgetOldRequests(request.startedAt);
      requests.add(request);
      return () => void requests.delete(request);
    },
    async yieldToRequests(isAwaited = neverAwaited) {
      if (nowMs() < sliceEndsAt) return;
      const { promise, resolve } = Promise.withResolvers<void>();
      if (waiters.push({ isAwaited, resume: resolve }) === 1) void resumeWaiters();
      await promise;
    },
  };
}

/** There is one gate, since there is one event loop. */
const gate = createRequestGate({
  nowMs: () => performance.now(),
  passTurn: (isIdle) => (isIdle ? sleep(1) : nextTurn()),
});

export const trackRequest: RequestGate["trackRequest"] = gate.trackRequest;
export const yieldToRequests: RequestGate["yieldToRequests"] = gate.yieldToRequests;

/** The items in chunks of that length, with a yield between two. So a short list never waits. */
export async function* inChunks<T>(items: readonly T[], length: number, isAwaited?: IsAwaited): AsyncGenerator<T[]> {
  for (let start = 0; start < items.length; start += length) {
    if (start > 0) await yieldToRequests(isAwaited);
    yield items.slice(start, start + length);
  }
}

/** Decides how long queued requests wait for more to arrive, so that they share a batch and its signed head. */

/**
 * Once this many requests are queued, the batch starts without further waiting: one batch gathers while the previous
 * one is signed and written.
 */
const maxQueuedRequests = 32;

export interface BatchWindow {
  /** Announces entries that are still being checked, so that the queued requests wait for them too. */
  trackIncoming<T>(promise: Promise<T>): Promise<T>;
  /** Called when requests start to wait for the next batch. */
  addWaiting(count: number): void;
  /** Resolves when the next batch should start, with all waiting requests. */
  waitUntilReady(): Promise<void>;
}

/**
 * Lets the statements of many small requests share a head.
 * @param maxWaitMs the longest that a request waits for others
 */
export function createBatchWindow(maxWaitMs: number): BatchWindow {
  let incomingCount = 0;
  let waitingCount = 0;
  let firstArrivalAt = 0; // when the first request arrived
  let wake = (): void => {};

  const isReady = (): boolean => incomingCount === 0 || waitingCount >= maxQueuedRequests;
  return {
    async trackIncoming(promise) {
      incomingCount += 1;
      try {
        return await promise;
      } finally {
        incomingCount -= 1;
        if (incomingCount === 0) setImmediate(() => wake()); // entries that were just checked are about to join the queue
      }
    },
    addWaiting(count): void {
      if (waitingCount === 0) firstArrivalAt = performance.now();
      waitingCount += count;
      if (isReady()) wake();
    },
    async waitUntilReady(): Promise<void> {
      const remainingMs = firstArrivalAt + maxWaitMs - performance.now();
      if (!isReady() && remainingMs > 0) {
        const { promise, resolve } = Promise.withResolvers<void>();
        const timer = setTimeout(resolve, remainingMs);
        wake = resolve;
        await promise;
        clearTimeout(timer);
        wake = () => {};
      }
      waitingCount = 0;
    },
  };
}

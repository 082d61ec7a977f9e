/** Bounds the wait for work that cannot be cancelled. */

/**
 * The result of `work`, or that of `onTimeout` if `work` takes longer than `timeoutMs`. The work then goes on, and its
 * failure is ignored.
 */
export async function withTimeout<T, Fallback = undefined>(
  timeoutMs: number,
  work: Promise<T>,
  onTimeout: () => Fallback | Promise<Fallback> = () => undefined as Fallback,
): Promise<T | Fallback> {
  const { promise, resolve } = Promise.withResolvers<void>();
  const timer = setTimeout(resolve, Math.max(0, timeoutMs));
  return Promise.race([work, promise.then(onTimeout)]).finally(() => clearTimeout(timer));
}

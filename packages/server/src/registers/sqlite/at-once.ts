/** Adapts SQLite's synchronous calls to the port, which is asynchronous for remote databases. */

/** The same methods, without promises. */
export type AtOnce<T> = {
  readonly [K in keyof T]: T[K] extends (...args: infer A) => Promise<infer R> ? (...args: A) => R : T[K];
};

/** Wraps each method so that it resolves with its result, or rejects with its error. */
export function promised<T extends object>(methods: AtOnce<T>): T {
  const entries = Object.entries<(...args: unknown[]) => unknown>(methods as never).map(([name, method]) => [
    name,
    async (...args: unknown[]) => method(...args),
  ]);
  return Object.fromEntries(entries) as T;
}

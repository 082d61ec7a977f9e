/** The header and the parts of a page each ask for what they show. Those that ask at the same moment share a request. */

const justAsked = new Map<string, Promise<unknown>>();

/**
 * Calls `ask`, unless the code that is running now has already done so with that key. A later caller never joins a
 * request that is under way, since the answer could be older than a change that the caller has made.
 */
export function askOnce<T>(key: string, ask: () => Promise<T>): Promise<T> {
  if (!justAsked.has(key)) {
    justAsked.set(key, ask());
    queueMicrotask(() => justAsked.delete(key));
  }
  return justAsked.get(key) as Promise<T>;
}

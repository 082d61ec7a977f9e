/** A cache that keeps the most recently used entries, for work that is repeated thousands of times a second. */

export interface BoundedCache<Value> {
  get(key: string): Value | undefined;
  set(key: string, value: Value): void;
  delete(key: string): void;
}

/** Holds at most `maxEntries`. It drops the older half at once, which costs less than keeping the entries in order. */
export function createBoundedCache<Value>(maxEntries: number): BoundedCache<Value> {
  let newer = new Map<string, Value>();
  let older = new Map<string, Value>();

  function set(key: string, value: Value): void {
    if (newer.set(key, value).size < maxEntries / 2) return;
    older = newer;
    newer = new Map();
  }

  return {
    set,
    get(key) {
      const recentValue = newer.get(key);
      if (recentValue !== undefined) return recentValue;
      const value = older.get(key);
      if (value !== undefined) set(key, value);
      return value;
    },
    delete(key) {
      newer.delete(key);
      older.delete(key);
    },
  };
}

/** A cache that keeps the most recently used entries, for work that is repeated thousands of times a second. */

export interface BoundedCache<Value> {
  get(key: string): Value | undefined;
  set(key: string, value: Value): void;
  delete(key: string): void;
}

let sizeCeiling = Number.POSITIVE_INFINITY;

/**
 * Lowers the limit of every cache of this process, so that a test can outgrow them with little data. A single value above
 * the limit is then not kept at all, as if other requests had displaced it.
 */
export function limitCachesForTest(maxSize: number): Disposable {
  sizeCeiling = maxSize;
  return {
    [Symbol.dispose]() {
      sizeCeiling = Number.POSITIVE_INFINITY;
    },
  };
}

/**
 * Holds entries up to a total of `maxSize`. It drops the older half at once, which costs less than keeping the entries in
 * order.
 * @param sizeOf by default each entry counts as one. A value's size must not change while it is in the cache.
 */
export function createBoundedCache<Value>(
  maxSize: number,
  sizeOf: (value: Value) => number = () => 1,
): BoundedCache<Value> {
  let newer = new Map<string, Value>();
  let older = new Map<string, Value>();
  let newerSize = 0;

  function deleteNewer(key: string): void {
    const value = newer.get(key);
    if (value !== undefined && newer.delete(key)) newerSize -= sizeOf(value);
  }

  function set(key: string, value: Value): void {
    deleteNewer(key);
    if (sizeOf(value) > sizeCeiling) return;
    newer.set(key, value);
    newerSize += sizeOf(value);
    if (newerSize < Math.min(maxSize, sizeCeiling) / 2) return;
    older = newer;
    newer = new Map();
    newerSize = 0;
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
      deleteNewer(key);
      older.delete(key);
    },
  };
}

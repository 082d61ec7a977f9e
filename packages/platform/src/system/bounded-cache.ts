/** A cache of stored data. Tests can shrink it, to show that no request depends on all data fitting into it. */
import { LRUCache } from "lru-cache";

let sizeCeiling = Number.POSITIVE_INFINITY;

/**
 * Lowers the limit of every such cache, so that a test can outgrow them with little data. A single value above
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
 * Holds the most recently used entries, up to a total of `maxSize`. A larger value displaces all others.
 * @param sizeOf by default each entry counts as one. A value's size must not change while it is in the cache.
 */
export function createBoundedCache<Value extends NonNullable<unknown>>(
  maxSize: number,
  sizeOf: (value: Value) => number = () => 1,
): LRUCache<string, Value> {
  // The limit of an LRUCache is fixed, so a test makes the values count for more instead.
  const sizeCalculation = (value: Value): number =>
    Math.min(sizeOf(value), maxSize) * Math.max(1, Math.floor(maxSize / sizeCeiling));
  return new LRUCache({ maxSize, sizeCalculation });
}

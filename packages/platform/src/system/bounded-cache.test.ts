import assert from "node:assert/strict";
import { test } from "node:test";
import { createBoundedCache, limitCachesForTest } from "./bounded-cache.ts";

test("a value that is larger than the cache is kept, in place of all others", () => {
  const cache = createBoundedCache<number>(8, (size) => size);
  cache.set("small", 1).set("large", 100);
  assert.deepEqual([...cache.keys()], ["large"]);
});

test("a test can shrink a cache that already exists", () => {
  const cache = createBoundedCache<number>(1000, (size) => size);
  using _limit = limitCachesForTest(2);
  cache.set("a", 1).set("b", 1).set("c", 1).set("large", 3);
  assert.deepEqual([...cache.keys()], ["c", "b"]);
});

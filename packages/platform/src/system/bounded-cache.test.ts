import assert from "node:assert/strict";
import { test } from "node:test";
import { createBoundedCache } from "./bounded-cache.ts";

test("the cache keeps the newest value of what is in use, and drops the rest", () => {
  const cache = createBoundedCache<number>(8);
  cache.set("used", -1);
  cache.set("unused", -1);
  for (let value = 0; value < 100; value++) {
    cache.set(String(value), value);
    if (value === 50) cache.set("used", 50);
    assert.deepEqual([cache.get(String(value)), cache.get("used")], [value, value < 50 ? -1 : 50]);
  }
  assert.deepEqual([cache.get("unused"), cache.get("90")], [undefined, undefined]);
  cache.delete("used");
  assert.equal(cache.get("used"), undefined);
});

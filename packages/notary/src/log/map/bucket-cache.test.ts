import assert from "node:assert/strict";
import { test } from "node:test";
import { createBucketCache } from "./bucket-cache.ts";

const contentOf = (bucket: number, round: number): Uint8Array =>
  new Uint8Array(bucket === 7 ? 300_000 : 500 + ((bucket * round) % 1000)).fill((bucket + round) % 251);

test("the cache stays near its limit, and never loses an unsaved bucket or changes one that it returned", () => {
  const [limit, buckets, rounds] = [2 ** 20, 3000, 5];
  const isUnsaved = (bucket: number): boolean => bucket % 7 === 0;
  const cache = createBucketCache(limit, isUnsaved);
  cache.set(1, contentOf(1, 0));
  const early = cache.get(1);
  for (let round = 1; round <= rounds; round++)
    for (let bucket = 0; bucket < buckets; bucket++) cache.set(bucket, contentOf(bucket, round));

  assert.deepEqual(early, contentOf(1, 0));
  let size = 0;
  for (let bucket = 0; bucket < buckets; bucket++) {
    const found = cache.get(bucket);
    if (found !== undefined || isUnsaved(bucket)) assert.deepEqual(found, contentOf(bucket, rounds));
    size += found?.length ?? 0;
  }
  assert.ok(size < 1.5 * limit, `${size} bytes are cached`);
});

test("below its limit the cache drops nothing, however often other buckets are replaced", () => {
  const cache = createBucketCache(2 ** 24, () => false);
  for (let bucket = 0; bucket < 1000; bucket++) cache.set(bucket, contentOf(bucket, 0));
  for (let change = 0; change < 50_000; change++) cache.set(1000 + (change % 50), contentOf(0, 0));
  const kept = Array.from({ length: 1000 }, (_, bucket) => cache.get(bucket));
  assert.deepEqual(
    kept,
    Array.from({ length: 1000 }, (_, bucket) => contentOf(bucket, 0)),
  );
});

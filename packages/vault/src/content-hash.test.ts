// Needs a process of its own: it must see the start of the one thread that hashes.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Worker } from "node:worker_threads";
import { sha256 } from "@attestry/core";
import * as fc from "fast-check";
import { runs } from "../../core/test-kit/runs.ts";
import { sampleContent } from "../test-kit/sample-vault.ts";
import { type ContentHash, createContentHash } from "./content-hash.ts";

async function update(hash: ContentHash, piece: Uint8Array): Promise<void> {
  hash.buffer.set(piece);
  await hash.update(piece.length);
}

test("a hash whose thread ended gives no digest of the rest", async () => {
  const started = new Promise<Worker>((resolve) => process.once("worker", resolve));
  const hash = createContentHash();
  for (let i = 0; i < 3; i++) await update(hash, sampleContent(1000, i));
  await (await started).terminate();
  for (let i = 0; i < 9; i++) await update(hash, sampleContent(1000, i));
  await assert.rejects(hash.digest(), { code: "FATAL_INTERNAL" });
});

test("content is hashed correctly in any chunks, in parallel on one thread", async () => {
  const pieces = fc.array(fc.integer({ min: 0, max: 300_000 }), { maxLength: 8 });
  await fc.assert(
    fc.property(fc.array(pieces, { minLength: 1, maxLength: 5 }), async (contents) => {
      const digests = contents.map(async (lengths, seed) => {
        const content = sampleContent(
          lengths.reduce((sum, length) => sum + length, 0),
          seed,
        );
        const hash = createContentHash();
        let at = 0;
        for (const length of lengths) {
          await update(hash, content.subarray(at, at + length));
          at += length;
        }
        assert.deepEqual(await hash.digest(), sha256(content));
      });
      await Promise.all(digests);
    }),
    { numRuns: runs(20) },
  );
});

test("a cancelled hash does not affect the next one", async () => {
  for (const pieces of [0, 1, 2, 5]) {
    const hash = createContentHash();
    for (let i = 0; i < pieces; i++) await update(hash, sampleContent(1000, i));
    hash.dispose();
  }
  const hash = createContentHash();
  for (let i = 0; i < 3; i++) await update(hash, sampleContent(1000, i));
  const whole = Buffer.concat([0, 1, 2].map((seed) => sampleContent(1000, seed)));
  assert.deepEqual(await hash.digest(), sha256(whole));
});

import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { temporaryFolder } from "../../../../../packages/files/test-kit/folder.ts";
import { bucketPrefixes } from "../state/bucket-tree.ts";
import { createBucketSorter, openScratchFile, readLines } from "./bucket-sorter.ts";

test("texts of any length come back in the order of their keys, also if a large partition is read in parts", (t) => {
  const folder = temporaryFolder(t);
  const pairs = Array.from({ length: 3000 }, (_, at) => {
    const key = hash("sha256", String(at));
    // The partitions "ab" and "cd" get a third of the keys each. The keys in "cd" differ only in their last digits.
    const common = at % 3 === 0 ? "ab" : at % 3 === 1 ? "cd".repeat(30) : "";
    const rest = at % 3 === 1 ? (9999 - at).toString(16) : key.slice(common.length);
    return [common + rest, `é${"✓".repeat(at % 500 === 0 ? 40_000 : at % 50)}${at}`] as const;
  });
  const file = openScratchFile(folder);
  const sorter = createBucketSorter(file, 100_000);
  for (const [key, text] of pairs) sorter.add(key, text);
  sorter.finishWriting();
  assert.deepEqual(readdirSync(folder), [], "no value outlasts the process");
  const buckets = [...sorter.buckets()];
  assert.deepEqual([sorter.count(), buckets.map(([prefix]) => prefix)], [3000, bucketPrefixes]);
  assert.deepEqual(
    buckets.flatMap(([prefix, lines]) =>
      [...(lines ? readLines(lines) : [])].map(({ key, text }) => [key, text, prefix]),
    ),
    pairs.toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([key, text]) => [key, text, key.slice(0, 3)]),
  );
  file.close();
});

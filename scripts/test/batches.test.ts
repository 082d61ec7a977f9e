import assert from "node:assert/strict";
import { join } from "node:path";
import { after, test } from "node:test";
import { toBatches, toShards } from "./batches.ts";
import { createCostOf, mergeDurations, readDurations } from "./durations.ts";
import { listTestFiles, tierOf } from "./tiers.ts";

const earlierFolder = process.cwd();
process.chdir(join(import.meta.dirname, "../.."));
after(() => process.chdir(earlierFolder));

const allFiles = listTestFiles("release");
const costOf = createCostOf(readDurations(), "release");
const totalCostOf = (files: string[]) => files.reduce((sum, file) => sum + costOf(file), 0);

test("each tier has its own files and those of the tiers before it", () => {
  const tiersIn = (files: string[]) => [...new Set(files.map(tierOf))].sort();
  assert.deepEqual(tiersIn(listTestFiles("quick")), ["quick"]);
  assert.deepEqual(tiersIn(listTestFiles("full")), ["full", "quick"]);
  assert.deepEqual(tiersIn(allFiles), ["full", "quick", "release"]);
});

test("every test file is in exactly one batch, and the costliest batches come first", () => {
  const batches = toBatches(allFiles, costOf);
  assert.deepEqual(batches.flat().sort(), allFiles);
  assert.ok(batches.some((batch) => batch.join() === join("packages/core/src/browser.full.test.ts")));
  const costs = batches.map(totalCostOf);
  assert.deepEqual(
    costs,
    costs.toSorted((a, b) => b - a),
  );
});

test("a file that takes long runs alone and first, while its neighbours share a process", () => {
  const files = ["bytes", "unknown-feature", "vectors"].map((name) => join(`packages/core/src/${name}.test.ts`));
  const batches = toBatches(files, (file) => (file === files[1] ? 100 : 1));
  assert.deepEqual(batches, [[files[1]], [files[0], files[2]]]);
});

test("every test file is in exactly one shard, and the shards take about equally long", () => {
  const shards = toShards(allFiles, 4, costOf);
  assert.deepEqual(shards.flat().sort(), allFiles);
  const costs = shards.map(totalCostOf);
  assert.ok(Math.max(...costs) < 1.1 * Math.min(...costs), String(costs));
});

test("a file's cost is its figure in the nearest tier that is not deeper, or else a guess", () => {
  const durations = { quick: { "a.test.ts": 2 }, full: { "a.test.ts": 3 }, release: { "b.full.test.ts": 90 } };
  assert.equal(createCostOf(durations, "quick")("a.test.ts"), 2);
  assert.equal(createCostOf(durations, "release")("a.test.ts"), 3);
  assert.equal(createCostOf(durations, "release")("b.full.test.ts"), 90);
  assert.equal(createCostOf(durations, "full")("b.full.test.ts"), 10);
});

test("saving takes the figures of files that passed, and drops those of files that are gone", () => {
  const [passing, failing] = ["scripts/test/batches.test.ts", "scripts/test/affected-tests.test.ts"];
  const durations = { quick: { [passing]: 1, [failing]: 2, "gone.test.ts": 3 }, full: { [passing]: 4 }, release: {} };
  const result = { passed: 1, skipped: 0, leftToRelease: 0, isShortened: false, seconds: 99, processorSeconds: 7.04 };
  const results = [
    { ...result, file: passing, failed: 0 },
    { ...result, file: failing, failed: 1 },
  ];
  assert.deepEqual(mergeDurations(durations, "quick", results), {
    ...durations,
    quick: { [passing]: 7, [failing]: 2 },
  });
});

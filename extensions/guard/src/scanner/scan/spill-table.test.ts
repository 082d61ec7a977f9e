import assert from "node:assert/strict";
import { ftruncateSync } from "node:fs";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../../../../packages/files/test-kit/folder.ts";
import type { TableLayout } from "../catalogue/table-layout.ts";
import type { Snapshot } from "../sources/snapshot.ts";
import { createKeyHasher } from "../state/cells.ts";
import { createBucketSorter, openScratchFile } from "./bucket-sorter.ts";
import { createSpilledRows, readTable } from "./spill-table.ts";

function createSpill(t: TestContext) {
  const scratch = openScratchFile(temporaryFolder(t));
  t.after(scratch.close);
  return {
    scratch,
    spilled: createSpilledRows(
      createBucketSorter(scratch),
      { columnIndexes: [0], isKeyless: false },
      createKeyHasher("00", "deeds"),
    ),
  };
}

test("a scan that is stopped reads no further batch", async (t) => {
  const { spilled } = createSpill(t);
  const readRows: Snapshot["readRows"] = async function* () {
    yield* [[["1"]], [["2"]]];
  };
  const options = { rate: undefined, signal: AbortSignal.abort() };
  await assert.rejects(readTable({ readRows } as Snapshot, {} as TableLayout, spilled.add, options), {
    name: "AbortError",
  });
  assert.equal(spilled.sorter.count(), 1);
});

test("a scan reads no faster than its rate, in batches of a tenth of a second", async (t) => {
  const sizes: number[] = [];
  const readRows: Snapshot["readRows"] = async function* (_, size) {
    sizes.push(size);
    yield [["1"], ["2"], ["3"]];
  };
  const start = performance.now();
  await readTable({ readRows } as Snapshot, {} as TableLayout, createSpill(t).spilled.add, {
    rate: 30,
    signal: undefined,
  });
  assert.ok(performance.now() - start > 50);
  assert.deepEqual(sizes, [3]);
});

test("no more than a thousand null keys are held in memory", (t) => {
  const { spilled } = createSpill(t);
  for (let count = 0; count <= 1000; count++) spilled.add([null]);
  assert.deepEqual([spilled.nullKeys.length, spilled.sorter.count()], [1000, 0]);
});

test("a temporary file that is cut off ends the scan, so that no row seems removed", (t) => {
  const { spilled, scratch } = createSpill(t);
  spilled.add(["1"]);
  spilled.sorter.finishWriting();
  ftruncateSync(scratch.fd, scratch.bytesWritten - 1);
  assert.throws(() => [...spilled.sorter.buckets()], /cut off/);
});

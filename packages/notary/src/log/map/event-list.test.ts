import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeUtf8 } from "@attestry/core";
import { parseEntriesAfter } from "@attestry/core/map";
import * as fc from "fast-check";
import { createEntryList } from "../../../../core/src/map/entry-list.ts";
import { runs } from "../../../../core/test-kit/runs.ts";
import { createEventList } from "./event-list.ts";

const anyIndex = fc.oneof(fc.nat(12), fc.integer({ min: 0, max: 2 ** 48 - 1 }));
const anyIndexes = fc.uniqueArray(anyIndex).map((indexes) => indexes.sort((a, b) => a - b));

function encodeList(indexes: number[]): Uint8Array | undefined {
  const list = createEntryList();
  for (const index of indexes) list.append(index, encodeUtf8(String(index)));
  return indexes.length === 0 ? undefined : list.read();
}

test("the events of several keys are in the log's order, without those that a replaced key has signed", async () => {
  const property = fc.property(anyIndexes, anyIndex, (indexes, replacedAt) => {
    const isOfOldKey = (index: number) => index % 3 > 0;
    const events = createEventList([
      { list: encodeList(indexes.filter(isOfOldKey)), replacedAt },
      { list: encodeList(indexes.filter((index) => !isOfOldKey(index))), replacedAt: Number.POSITIVE_INFINITY },
    ]);
    assert.deepEqual(
      Array.from({ length: events.length }, (_, position) => events.indexAt(position)),
      indexes.filter((index) => !isOfOldKey(index) || index < replacedAt),
    );
    assert.equal(events.indexAt(-1), undefined);
    assert.equal(events.indexAt(events.length), undefined);
  });
  await fc.assert(property, { numRuns: runs(4000) });
});

test("the end of a list has exactly the entries after the given index", async () => {
  const property = fc.property(anyIndexes, anyIndex, (indexes, afterIndex) =>
    assert.deepEqual(
      parseEntriesAfter(encodeList(indexes), afterIndex),
      indexes.filter((index) => index > afterIndex),
    ),
  );
  await fc.assert(property, { numRuns: runs(4000) });
});

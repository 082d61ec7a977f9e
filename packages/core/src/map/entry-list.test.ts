import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { runs } from "../../test-kit/runs.ts";
import { concatBytes, encodeUtf8, sha256 } from "../index.ts";
import { createEntryList } from "./entry-list.ts";
import { encodeUint48 } from "./map-keys.ts";

const textOf = (number: number) => encodeUtf8(`statement ${number}`);
const itemOf = (index: number, number: number) => concatBytes(encodeUint48(index), sha256(textOf(number)).slice(0, 10));

test("a list has the first entry of each statement, and an append changes no bytes that were handed out", async () => {
  const numbers = fc.array(fc.nat(60), { maxLength: 100, size: "max" });
  const property = fc.property(fc.array(numbers, { maxLength: 3 }), (sessions) => {
    const itemsByNumber = new Map<number, Uint8Array>();
    const reads: [actual: Uint8Array, expected: Uint8Array][] = [];
    for (const session of sessions) {
      const list = createEntryList(reads.at(-1)?.[0]);
      for (const number of session) {
        list.append(reads.length, textOf(number));
        if (!itemsByNumber.has(number)) itemsByNumber.set(number, itemOf(reads.length, number));
        reads.push([list.read(), concatBytes(...itemsByNumber.values())]);
      }
    }
    for (const [actual, expected] of reads) assert.deepEqual(actual, expected);
  });
  await fc.assert(property, { numRuns: runs(50) });
});

test("tags that differ only in their last byte belong to different statements", () => {
  const items = Array.from({ length: 20 }, (_, number) => itemOf(number, number));
  const similarItems = items.map((item) => item.with(-1, (item.at(-1) as number) ^ 1));
  const list = createEntryList(concatBytes(...similarItems));
  for (const number of items.keys()) list.append(number, textOf(number));
  assert.deepEqual(list.read(), concatBytes(...similarItems, ...items));
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { findCandidates } from "./find-candidates.ts";
import type { LookUpRange } from "./store/log-store.ts";

const size = 3_000_000;

/** A key that every `step`th entry has, starting at `first`. */
type Spread = readonly [step: number, first: number];

/** One search below `to`, and how many rows it read. */
async function search(spreads: readonly Spread[], to = size) {
  let rows = 0;
  const lookUp = async ([key = 0]: Uint8Array, range: LookUpRange): Promise<number[]> => {
    const [step, first] = spreads[key] as Spread;
    const newest = first + Math.floor((range.to - 1 - first) / step) * step;
    const page = Array.from({ length: range.limit }, (_, at) => newest - at * step).filter((index) => index >= first);
    rows += page.length;
    return page;
  };
  const keys = spreads.map((_, at) => Uint8Array.of(at));
  const candidates = findCandidates({ lookUp }, keys, { from: 0, to, limit: 50 });
  const found: number[] = [];
  for (let index = await candidates.next(); index !== undefined; index = await candidates.next()) found.push(index);
  return { found, before: candidates.beforeIndex, rows };
}

test("a search for a rare and a frequent key reads few rows, in either order of the keys", async () => {
  const spreads: Spread[] = [
    [1, 0],
    [1_000_000, 7],
  ];
  for (const order of [spreads, spreads.toReversed()]) {
    const { found, before, rows } = await search(order);
    assert.deepEqual([found, before], [[2_000_007, 1_000_007, 7], 0]);
    assert.ok(rows < 1000, `${rows} rows`);
  }
});

test("a search for frequent keys without a common entry stops at its work limit", async () => {
  const { found, before, rows } = await search([
    [2, 0],
    [2, 1],
  ]);
  assert.deepEqual(found, []);
  assert.ok(before > 0 && before < size && rows < 60_000, `${rows} rows, down to ${before}`);
});

test("a search that continues after that limit misses nothing", async () => {
  const pages: number[][] = [];
  for (let to = size; to > 0;) {
    const { found, before } = await search(
      [
        [3, 0],
        [5000, 0],
      ],
      to,
    );
    pages.push(found);
    to = before;
  }
  assert.ok(pages.length > 1);
  assert.deepEqual(
    pages.flat().reverse(),
    Array.from({ length: 200 }, (_, at) => at * 15_000),
  );
});

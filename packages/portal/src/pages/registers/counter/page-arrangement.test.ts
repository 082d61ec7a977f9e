import assert from "node:assert/strict";
import { test } from "node:test";
import { type Arrangement, allPagesOf, fitToScan, removePage, restorePage, turnPage } from "./page-arrangement.ts";

const areaOn = (page: number) => ({ page, left: 0.1, top: 0.2, width: 0.4, height: 0.05 });
const arrangement: Arrangement = { pages: allPagesOf(3), areas: [1, 3, 2].map(areaOn) };

test("a black area turns with its page, and four turns change nothing", () => {
  const turned = turnPage(arrangement, 3);
  assert.deepEqual(turned.areas, [areaOn(1), { page: 3, left: 0.75, top: 0.1, width: 0.05, height: 0.4 }, areaOn(2)]);
  assert.deepEqual(turned.pages.at(-1), { page: 3, turns: 1 });
  assert.deepEqual(turnPage(turnPage(turnPage(turned, 3), 3), 3), arrangement);
});

test("a black area stays on its page when an earlier one is removed, and comes back with its own", () => {
  const [without, removed] = removePage(arrangement, 2);
  assert.deepEqual(without, { pages: arrangement.pages.toSpliced(1, 1), areas: [1, 2].map(areaOn) });
  assert.deepEqual(restorePage(without, removed), arrangement);
});

test("a new scan must be checked if an earlier one had a removed page or a black area", () => {
  const first = fitToScan(undefined, { scan: "first", pages: 3 });
  const rescan = (edited: Arrangement) => fitToScan({ ...first, arrangement: edited }, { scan: "second", pages: 2 });
  const [withoutLastPage] = removePage(first.arrangement, 3);
  assert.equal(rescan(withoutLastPage).hasLostEdits, true);
  assert.equal(fitToScan(rescan(withoutLastPage), { scan: "third", pages: 3 }).hasLostEdits, true);
  assert.equal(rescan(arrangement).hasLostEdits, true);
  assert.equal(rescan(turnPage(first.arrangement, 1)).hasLostEdits, false);
});

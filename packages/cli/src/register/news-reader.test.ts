import assert from "node:assert/strict";
import { test } from "node:test";
import type { RegisterNews } from "@attestry/core/client";
import { createNewsReader } from "./news-reader.ts";

/** @param states for each poll, the applications that the notary knows of, the oldest first */
async function follow(...states: number[][]): Promise<number[][]> {
  let news: RegisterNews[] = [];
  const read = createNewsReader(async ({ after = 0 }) => news.filter(({ id }) => id > after).toReversed());
  const told = [];
  for (const state of states) {
    news = state.map((application, index) => ({ id: index + 1, application, type: "lodged" }) as RegisterNews);
    told.push((await read()).map(({ application }) => application));
  }
  return told;
}

test("each event is given once", async () => {
  assert.deepEqual(await follow([], [1], [1], [1, 2, 3]), [[], [1], [], [3, 2]]);
});

test("events that have the ids of lost ones are given too", async () => {
  assert.deepEqual(await follow([1, 2, 3], [1, 100]), [[3, 2, 1], [100]]);
  assert.deepEqual(await follow([1, 2], [1, 100, 101]), [
    [2, 1],
    [101, 100],
  ]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { createVaultClient } from "@attestry/core/client";
import { readCasePage } from "./case-page.ts";

/** A client of a notary with 3,500 cases, of which those at these positions match. */
function searchAmong(matchingPositions: readonly number[]) {
  const examinedCounts: number[] = [];
  const vault = createVaultClient({
    url: "https://notary.invalid",
    async fetch(url) {
      const start = Number(new URL(String(url)).searchParams.get("cursor") ?? 3501) - 1;
      const candidates = Array.from({ length: start }, (_, offset) => ({ position: start - offset }));
      let examinedCount = 0;
      const page = await readCasePage(candidates, async ({ position }) => {
        examinedCount += 1;
        return matchingPositions.includes(position) ? { number: String(position), isOpen: true } : undefined;
      });
      examinedCounts.push(examinedCount);
      return Response.json(page);
    },
  });
  return { vault, examinedCounts };
}

test("a request gives up after a thousand cases that do not match, and says where to go on", async () => {
  const { vault, examinedCounts } = searchAmong([1]);
  assert.deepEqual(await vault.cases({ text: "quill" }, { mayStopEarly: true }), { cases: [], next: "2501" });
  assert.deepEqual(examinedCounts, [1000]);
});

test("the client goes on by itself, and misses no case at the end of a request", async () => {
  const positions = [2500, 2499, 1498, 1];
  const { cases, next } = await searchAmong(positions).vault.cases({ text: "quill" });
  assert.deepEqual(
    cases.map(({ number }) => Number(number)),
    positions,
  );
  assert.equal(next, undefined);
});

test("the client stops when it has a page's worth of cases", async () => {
  const { vault, examinedCounts } = searchAmong(Array.from({ length: 150 }, (_, offset) => 2000 - offset));
  const { cases, next } = await vault.cases({ text: "quill" });
  assert.equal(cases.length, 100);
  assert.equal(next, "1901");
  assert.deepEqual(examinedCounts, [1000, 600]);
});

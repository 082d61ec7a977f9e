import assert from "node:assert/strict";
import { test } from "node:test";
import type { FeedProgress } from "@attestry/core/client";
import { formatProgress, splitOffProgress } from "./feed-progress.ts";

test("a night's progress says when the time left is not known", () => {
  assert.equal(
    formatProgress({ phase: "reading", done: 6400 }),
    "Reading the export: 6,400 records so far. Time left: not known yet.",
  );
  assert.equal(
    formatProgress({ phase: "taking", done: 1999, total: 2000, secondsLeft: 7260 }),
    "Importing the export: 1,999 of 2,000 records (99%). Time left: about 2 h 1 min.",
  );
});

test("the lines of progress are taken out of an answer, wherever the network cuts it", async () => {
  const lines: FeedProgress[] = [
    { phase: "reading", done: 64 },
    { phase: "taking", done: 1, total: 2 },
  ];
  const result = { night: { name: 'año {"progress":' } };
  const text = `\n${lines.map((progress) => `${JSON.stringify({ progress })}\n\n`).join("")}${JSON.stringify(result)}`;
  const bytes = Buffer.from(text);
  for (const length of [1, 7, 50, bytes.length]) {
    const chunks = Array.from({ length: Math.ceil(bytes.length / length) }, (_, index) =>
      bytes.subarray(index * length, (index + 1) * length),
    );
    const body = new ReadableStream({
      start(controller) {
        for (const chunk of chunks) controller.enqueue(chunk);
        controller.close();
      },
    });
    const seen: FeedProgress[] = [];
    const response = splitOffProgress(new Response(body), (progress) => seen.push(progress));
    assert.deepEqual(await response.json(), result);
    assert.deepEqual(seen, lines);
  }
});

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { fetchFeed } from "./fetch-feed.ts";

test("a feed is recorded, and its repeats are marked, without a memory file that can be written", async (t) => {
  t.mock.method(globalThis, "fetch", async () => new Response("21"));
  const file = join(temporaryFolder(t), "file");
  writeFileSync(file, "");

  for (const options of [{}, { memoryPath: join(file, "feed.json") }]) {
    const reasons: (string | undefined)[] = [];
    const feed = { url: "http://feed.invalid/level", every: 1, ...options };
    for await (const { staleness } of fetchFeed(feed, t.signal, (reason) => assert.equal(reason, undefined)))
      if (reasons.push(staleness?.reason) === 2) break;
    assert.deepEqual(reasons, [undefined, "repeat"]);
  }
});

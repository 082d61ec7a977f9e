import assert from "node:assert/strict";
import { test } from "node:test";
import type { FeedNight } from "@attestry/core/client";
import { formatFeed } from "./format-feed.ts";

test("a night that was cut off is not said to be running", () => {
  const feed = {
    name: "deeds",
    openAlarms: 0,
    lastNight: { name: "monday", state: "running", counts: {} } as FeedNight,
  };
  assert.match(formatFeed(feed).join(), /is being imported/);
  assert.doesNotMatch(formatFeed({ ...feed, waiting: { name: "monday", code: "failed" } }).join(), /is being imported/);
});

/** A notary's counter and feeds without an HTTP server. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import type { ServerOptions } from "../src/app/server.ts";
import type { Feeds } from "../src/features/feeds/feeds.ts";
import type { OpenFeeds } from "../src/features/feeds/feeds-extension.ts";
import { openCounter, type TestCounter } from "./registers/open-counter.ts";

export interface FeedCounter extends TestCounter {
  readonly feeds: Feeds;
}

export async function openFeedCounter(t: TestContext, settings: Partial<ServerOptions>): Promise<FeedCounter> {
  const office = await openCounter(t, settings);
  const feeds = office.extensions.find(({ checks }) => "feeds" in checks) ?? assert.fail("The notary has no feeds.");
  return { ...office, feeds: feeds as OpenFeeds };
}

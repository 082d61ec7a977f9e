/** A notary's counter and feeds without an HTTP server. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { openCounter, type TestCounter } from "../../../../packages/registers/test-kit/open-counter.ts";
import type { ServerOptions } from "../../../../packages/server/src/app/server.ts";
import type { Feeds } from "../../src/server/feeds.ts";
import type { OpenFeeds } from "../../src/server/feeds-extension.ts";

export interface FeedCounter extends TestCounter {
  readonly feeds: Feeds;
}

export async function openFeedCounter(t: TestContext, settings: Partial<ServerOptions>): Promise<FeedCounter> {
  const office = await openCounter(t, settings);
  const feeds = office.extensions.find(({ checks }) => "feeds" in checks) ?? assert.fail("The notary has no feeds.");
  return { ...office, feeds: feeds as OpenFeeds };
}

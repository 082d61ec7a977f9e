/** The benchmark of feeds. */
import type { BenchParts } from "./figure.ts";

export const feedParts: BenchParts = {
  feed: async () => (await import("./feed.ts")).benchFeed,
};

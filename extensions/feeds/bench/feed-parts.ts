/** The benchmark of feeds. */
import type { BenchParts } from "../../../bench/figure.ts";

export const feedParts: BenchParts = {
  feed: async () => (await import("./feed.ts")).benchFeed,
};

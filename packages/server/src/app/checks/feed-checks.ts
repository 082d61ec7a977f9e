/** The check of the feeds from offices' own systems. */
import { listConditions } from "../../features/feeds/describe-feed.ts";
import type { Feeds } from "../../features/feeds/feeds.ts";
import type { CheckResult, Checks } from "./finding.ts";

export const feedChecks: Checks<Pick<Feeds, "list"> | undefined> = {
  feeds: async (feeds) =>
    ((await feeds?.list()) ?? []).flatMap((feed) =>
      listConditions(feed).map(
        ({ condition, ...facts }): CheckResult => ({ code: `feed-${condition}`, about: feed.name, ...facts }),
      ),
    ),
};

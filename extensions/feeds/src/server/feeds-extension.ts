/** The routes, the stored state and the check for feeds from offices' own systems. */
import { forbidCaching } from "@attestry/platform/internal/http";
import type { Finding, OpenExtension, ServerExtension } from "@attestry/registers/internal/extension";
import { type FeedCode, feedCodes } from "./feed-codes.ts";
import { createFeeds, type Feeds } from "./feeds.ts";
import { listConditions } from "./model/feed-conditions.ts";
import { feedRoutes } from "./routes/feed-routes.ts";
import { refusalRoutes } from "./routes/refusal-routes.ts";
import { sentExportRoutes } from "./routes/sent-export-routes.ts";
import { checkFeedsFolder } from "./sources/find-exports.ts";
import { alarmRows, detailRows, feedRows, nightRows } from "./store/feed-collections.ts";
import { createFeedFacts } from "./store/feed-facts.ts";
import { createFeedStore } from "./store/feed-store.ts";

export type OpenFeeds = Feeds & OpenExtension<FeedCode>;

export const feedsExtension: ServerExtension<FeedCode> = {
  collections: [feedRows, nightRows, alarmRows, detailRows],
  codes: feedCodes,

  createFeedFacts: ({ notary, access }, deriveSecret) =>
    createFeedFacts(createFeedStore({ access, deriveSecret, readLogSize: () => notary.status.head.size })),

  async open({ options, folder, registers, ...deps }): Promise<OpenFeeds | undefined> {
    if (options.feedsFolder !== undefined) checkFeedsFolder(options.feedsFolder, folder.folder);
    if (registers === undefined) return undefined;

    const feeds = createFeeds({ ...deps, registers, folder: options.feedsFolder, cacheFolder: folder.feedCache });

    return {
      ...feeds,
      routes: {
        feeds: [feedRoutes, refusalRoutes, sentExportRoutes].map((routes) => (scope) => {
          forbidCaching(scope);
          return routes(scope, feeds);
        }),
      },
      checks: { feeds: () => checkFeeds(feeds) },
    };
  },
};

export async function checkFeeds(feeds: Pick<Feeds, "list">): Promise<Finding<FeedCode>[]> {
  return (await feeds.list()).flatMap((feed) =>
    listConditions(feed).map(
      ({ condition, ...facts }): Finding<FeedCode> => ({ code: `feed-${condition}`, about: feed.name, ...facts }),
    ),
  );
}

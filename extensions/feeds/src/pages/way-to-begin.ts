/** Following the current system, as a new office's way to begin. */
import type { WayToBegin } from "@attestry/portal/internal/extension";
import { words as en } from "../words/en/feed-links.ts";
import { words as es } from "../words/es/feed-links.ts";
import { listOwnFeeds } from "./feed-client.ts";
import { feedsHref } from "./feed-hrefs.ts";

export const wayToBegin: WayToBegin = {
  href: feedsHref,
  preview: "feeds",
  words: { en: en.wayToBegin, es: es.wayToBegin },
  isTaken: async (session) => (await listOwnFeeds(session, "feed:read")).length > 0,
};

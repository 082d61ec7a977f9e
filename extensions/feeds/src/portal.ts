/** What feeds add to the portal. */
import { definePage } from "@attestry/portal/internal/define-page";
import type { ExtensionLink, PortalExtension } from "@attestry/portal/internal/extension";
import { feedsHref, setUpHref } from "./pages/feed-hrefs.ts";
import { words as en } from "./words/en/feed-links.ts";
import { words as es } from "./words/es/feed-links.ts";

const feedWords = {
  en: () => import("./words/en/register-feeds.ts"),
  es: () => import("./words/es/register-feeds.ts"),
};
const pageLink: ExtensionLink = { href: feedsHref, label: { en: en.page, es: es.page } };

export const feedsPortal: PortalExtension = {
  pages: [
    definePage("staff", /^\/staff\/feeds$/, () => import("./pages/index.tsx"), feedWords),
    definePage("staff", /^\/staff\/feeds\/(?<register>[^/]+)$/, () => import("./pages/feed-page.tsx"), feedWords),
    definePage(
      "staff",
      /^\/staff\/feeds\/(?<register>[^/]+)\/set-up$/,
      () => import("./pages/set-up/index.tsx"),
      feedWords,
    ),
  ],
  links: [
    { ...pageLink, place: "home", permission: "feed:read" },
    { ...pageLink, place: "admin", permission: "feed:read" },
  ],
  loadWayToBegin: async () => (await import("./pages/way-to-begin.ts")).wayToBegin,
  queues: {
    ...pageLink,
    list: async (session) => (await import("./pages/feed-queues.ts")).listFeedQueues(session),
  },
  linkForNewRegister: (register) => ({ href: setUpHref(register), label: { en: en.setUp, es: es.setUp } }),
  describeProposedFeed: async (register, proposal) =>
    (await import("./pages/proposed-feed.tsx")).describeProposedFeed(register, proposal),
};

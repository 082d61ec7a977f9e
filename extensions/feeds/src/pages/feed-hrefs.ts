/** Addresses of the feeds' pages. */
export const feedsHref = "/staff/feeds";
export const feedPageHref = (feed: string): string => `${feedsHref}/${encodeURIComponent(feed)}`;
export const setUpHref = (feed: string): string => `${feedPageHref(feed)}/set-up`;

/** Feeds' open alarms and refused rows, as queues of those who decide them. */

import { hasPermissionIn, officeRegisters, type Session } from "@attestry/portal/internal/app";
import type { ExtensionQueue } from "@attestry/portal/internal/extension";
import { words as en } from "../words/en/feed-links.ts";
import { words as es } from "../words/es/feed-links.ts";
import { createFeedsClient, listOwnFeeds } from "./feed-client.ts";
import { feedPageHref } from "./feed-hrefs.ts";

function createTitle(kind: "alarms" | "refusals", name: string): ExtensionQueue["titleIn"] {
  return (language, registerTitleOf) => {
    const words = language === "es" ? es : en;
    return words[kind](officeRegisters.includes(name) ? registerTitleOf(name) : words.cases);
  };
}

export async function listFeedQueues(session: Session): Promise<ExtensionQueue[]> {
  const feeds = await listOwnFeeds(session, "feed:decide");
  const isOwn = (name: string): boolean =>
    officeRegisters.includes(name)
      ? hasPermissionIn(session, name, "register:decide")
      : hasPermissionIn(session, undefined, "object:erase");
  const refusalQueues = feeds
    .filter(({ name, settings, openRefusals }) => isOwn(name) && settings !== undefined && openRefusals !== undefined)
    .map(({ name, openRefusals: count = 0 }) => ({
      titleIn: createTitle("refusals", name),
      href: feedPageHref(name),
      load: async () => ({ count, hasMore: false, oldest: undefined }),
    }));
  const alarmQueues = feeds
    .filter(({ name, settings, openAlarms }) => isOwn(name) && (settings !== undefined || openAlarms > 0))
    .map(({ name, openAlarms: count }) => ({
      titleIn: createTitle("alarms", name),
      href: feedPageHref(name),
      async load() {
        const newest = count === 0 ? [] : await createFeedsClient().listAlarms(name, { state: "open" });
        return { count, hasMore: false, oldest: newest.length < count ? undefined : newest.at(-1)?.raisedAt };
      },
    }));
  return [...alarmQueues, ...refusalQueues];
}

/** What a feed's state means. The checks, `attestry feed status` and the portal all ask here. */
import type { FeedSettings, FeedState } from "@attestry/core/client";
import { parseFeedMapping } from "@attestry/intake/feed";

export type FeedCondition =
  "working" | "untried" | "unapproved" | "unchosen" | "unanswered" | (typeof problems)[number];

/** In the other conditions nothing is wrong, although a person may still have to finish the set-up. */
const problems = ["awaited", "alarm", "refused", "unread", "failed", "overdue", "unreadable", "differs"] as const;

interface ConditionFacts {
  readonly condition: FeedCondition;
  readonly count?: number;
  readonly time?: string;
}

/** Whether the records have files, and the settings do not say whether exports repeat them. */
export function isUnanswered({ repeatsFiles, mapping }: FeedSettings): boolean {
  return repeatsFiles === undefined && parseFeedMapping(mapping).tables.some(({ files }) => files?.length);
}

export const hasProblem = (feed: FeedState): boolean =>
  listConditions(feed).some(({ condition }) => problems.some((problem) => problem === condition));

/** Empty for a feed that is stopped, and awaits no export and no choice. */
export function listConditions(feed: FeedState): ConditionFacts[] {
  const { settings, proposed, lastNight, overdueSince, openAlarms, openRefusals, unread = [], awaitedRecords } = feed;
  const conditions: ConditionFacts[] = openAlarms > 0 ? [{ condition: "alarm", count: openAlarms }] : [];
  // A notice tells of a feed's last problem, and this one follows from a person's own decision.
  if (awaitedRecords !== undefined) conditions.unshift({ condition: "awaited", count: awaitedRecords });
  // A notice tells of a feed's last problem, which a question must not displace.
  const questions: ConditionFacts[] = feed.publication?.needsChoice ? [{ condition: "unchosen" }] : [];
  if (settings === undefined)
    return [...questions, ...conditions, ...(proposed ? [{ condition: "unapproved" } as const] : [])];
  if (openRefusals !== undefined) conditions.push({ condition: "refused", count: openRefusals });
  if (unread.some(({ isListed }) => !isListed)) conditions.push({ condition: "unread" });
  if (feed.waiting?.code === "failed") conditions.push({ condition: "failed" });
  if (overdueSince !== undefined) conditions.push({ condition: "overdue", time: overdueSince });
  if (lastNight?.state === "unreadable") conditions.push({ condition: "unreadable" });
  if (feed.rejectedRecords) conditions.push({ condition: "differs", count: feed.rejectedRecords });
  if (conditions.length === 0) conditions.push({ condition: lastNight === undefined ? "untried" : "working" });
  if (isUnanswered(settings)) questions.push({ condition: "unanswered" });
  return [...questions, ...conditions];
}

/** What a feed's state says of its register. It follows from the rules in force, whatever the settings ask for. */
import type { FeedState } from "@attestry/core/client";
import { ifValid } from "@attestry/core/internal/fallback";
import { publicationOf } from "@attestry/core/internal/register";
import { parseRules } from "@attestry/core/register";
import { listProposals } from "@attestry/registers/internal/applications";
import { type ReadContext, skipMismatch } from "@attestry/registers/internal/store";
import { type FeedDefinition, toSettings } from "../model/feed-definition.ts";
import type { FeedStore, StoredFeed } from "../store/feed-store.ts";
import { readCounterState } from "./counter-state.ts";
import { approvesFeed, withFeedSteps } from "./feed-rules.ts";

/** Approved settings that were saved again wait for the officers, if the rules no longer fit them. */
async function findRenewal(context: ReadContext, definition: FeedDefinition): Promise<FeedState["proposed"]> {
  const proposals = await listProposals(context, definition.name);
  if (proposals.length === 0) return undefined;
  const { rules, text } = context.ruleBook.current(definition.name);
  const terms = ifValid(() => parseRules(withFeedSteps(text, definition)).terms);
  const proposal = proposals.find((candidate) => terms !== rules.terms && parseRules(candidate.text).terms === terms);
  if (proposal === undefined) return undefined;
  const { id, ledgerWait } = proposal;
  return { settings: toSettings(definition), proposal: id, ...(ledgerWait && { ledgerWait }) };
}

export async function describeRegister(
  context: ReadContext,
  store: FeedStore,
  feed: StoredFeed,
): Promise<Pick<FeedState, "publication" | "counter" | "proposed">> {
  if (feed.target !== "register" || !context.ruleBook.registers.includes(feed.name)) return {};
  const { rules } = context.ruleBook.current(feed.name);
  const approved = feed.definitions.findLast((definition) => approvesFeed(rules, definition));
  const needsChoice = (await context.feedFacts?.needsChoice(rules)) === true;
  const proposed = approved && approved === feed.definitions.at(-1) && (await findRenewal(context, approved));
  // Damage stops the counter too, and must not hide the feed's alarms.
  const counter =
    context.kindOf(feed.name).numbersOnRecording &&
    (await readCounterState(context, store, feed).catch(skipMismatch("closed" as const)));
  return {
    publication: { shows: publicationOf(rules), needsChoice },
    ...(counter && { counter }),
    ...(proposed && { proposed }),
  };
}

/** What a change of the rules means if it approves a feed. The page of approvals loads it only then. */
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { currentLanguage } from "@attestry/portal/internal/app";
import type { VNode } from "preact";
import { findFeed } from "./feed-client.ts";
import { FeedSummary } from "./feed-summary.tsx";
import { loadTarget } from "./feed-target.ts";

const dictionaries = {
  en: () => import("../words/en/register-feeds.ts"),
  es: () => import("../words/es/register-feeds.ts"),
};

/** An officer may approve without an account, and then cannot read the feed's settings. */
export async function describeProposedFeed(register: string, proposal: string): Promise<VNode> {
  const { words } = await dictionaries[currentLanguage()]();
  const [target, feed] = await Promise.all([
    loadTarget(words.mapping, register),
    findFeed(register).catch(fallbackIf(hasCode("POLICY_UNAUTHORISED", "POLICY_FORBIDDEN"), undefined)),
  ]);
  const unknownText = feed === undefined ? words.approval.signIn : words.approval.replaced;
  return (
    <>
      <p>
        <strong>{words.approval.intro}</strong>
      </p>
      {feed?.proposed?.proposal === proposal ? (
        <FeedSummary words={words} target={target} settings={feed.proposed.settings} />
      ) : (
        <p>{unknownText}</p>
      )}
    </>
  );
}

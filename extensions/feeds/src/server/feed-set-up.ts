/** Proposes, approves and stops a feed's settings. */
import { AttestryError } from "@attestry/core";
import type { FeedSettings } from "@attestry/core/client";
import { createKeyedLock } from "@attestry/core/lock";
import type { Principal } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import { toIsoTime } from "@attestry/platform/internal/system";
import { findApproved } from "./describe-feed.ts";
import { parseFeedDefinition } from "./model/feed-definition.ts";
import type { FeedTarget } from "./model/feed-target.ts";
import type { FeedStore, StoredFeed } from "./store/feed-store.ts";
import { approveFeed, listIdentities } from "./vault/approve-feed.ts";

/** Each method returns the feed as it is afterwards. */
export interface FeedSetUp {
  propose(principal: Principal, name: string, settings: FeedSettings): Promise<StoredFeed>;
  approve(principal: Principal, name: string, proposal: string): Promise<StoredFeed>;
  stop(principal: Principal, name: string): Promise<StoredFeed>;
}

export interface FeedSetUpDeps {
  readonly access: Pick<AccessControl, "sources">;
  readonly store: FeedStore;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readFeed(name: string): Promise<StoredFeed>;
  targetOf(feed: Pick<StoredFeed, "target" | "name">): FeedTarget;
}

export function createFeedSetUp({ access, store, now, readFeed, targetOf }: FeedSetUpDeps): FeedSetUp {
  // An approval must not bring back settings that are being stopped or replaced.
  const lock = createKeyedLock();

  async function propose(principal: Principal, name: string, settings: FeedSettings): Promise<StoredFeed> {
    const definition = parseFeedDefinition(name, settings);
    const earlier = (await store.listFeeds()).find((feed) => feed.name === name);
    if (definition.folder === undefined && definition.sender === undefined)
      throw new AttestryError("MALFORMED_REQUEST", "A feed needs a folder, or a token that sends its exports.");
    if (definition.target === "cases" && definition.publishes !== undefined)
      throw new AttestryError("MALFORMED_REQUEST", 'Cases are never public. Leave out "publishes".');
    if (earlier !== undefined && earlier.target !== definition.target)
      throw new AttestryError("CONFLICT_EXISTS", `The feed "${name}" has another target. Choose another name.`);
    const target = targetOf(definition);
    const approved = earlier && (await findApproved(earlier, target));
    const definitions =
      approved === undefined || approved.hash === definition.hash ? [definition] : [approved, definition];
    const approval = definition.target === "cases" && {
      proposedBy: await listIdentities(access, principal),
      approvedHash: approved?.hash,
    };
    const feed = { name, target: definition.target, definitions, proposedAt: toIsoTime(now()), ...approval };
    await target.propose(definition, () => store.putFeed(principal, feed));
    return feed;
  }

  return {
    propose: (principal, name, settings) => lock.run([name], () => propose(principal, name, settings)),
    approve: (principal, name, proposal) =>
      lock.run([name], async () => approveFeed({ access, store }, principal, await readFeed(name), proposal)),
    stop: (principal, name) =>
      lock.run([name], async () => {
        const feed = { ...(await readFeed(name)), definitions: [] };
        await store.putFeed(principal, feed);
        return feed;
      }),
  };
}

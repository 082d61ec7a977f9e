/** A feed for cases is approved by a custodian who has not proposed it. */
import { AttestryError } from "@attestry/core";
import {
  isCredential,
  listOwnerChain,
  localName,
  type Principal,
  type PrincipalRef,
  personIdOf,
  readTokenGrants,
} from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import type { FeedStore, StoredFeed } from "../store/feed-store.ts";

type Access = Pick<AccessControl, "sources">;

/**
 * The principal, and the people and tokens that own it, so that nobody approves their own settings with a token.
 * Whoever holds the data folder makes everybody's first account, and so does not count as an owner.
 */
export async function listIdentities({ sources }: Access, principal: PrincipalRef): Promise<string[]> {
  const chain = listOwnerChain(principal, readTokenGrants((await sources.readHistory()).actions));
  const identities = chain.flatMap((ref) => (isCredential(ref) ? `token ${ref.id}` : (personIdOf(ref) ?? [])));
  return identities.length > 0 ? identities : [localName];
}

/**
 * Safe to repeat.
 * @param principal a custodian of all cases
 * @param proposal the hash of the settings that the custodian has seen
 * @throws POLICY_FORBIDDEN, CONFLICT_EXISTS
 */
export async function approveFeed(
  { access, store }: { readonly access: Access; readonly store: FeedStore },
  principal: Principal,
  feed: StoredFeed,
  proposal: string,
): Promise<StoredFeed> {
  if (feed.target !== "cases")
    throw new AttestryError("POLICY_FORBIDDEN", "A register's officers approve its feed, as a change of its rules.");
  const identities = await listIdentities(access, principal);
  if (identities.some((identity) => feed.proposedBy?.includes(identity)))
    throw new AttestryError("POLICY_FORBIDDEN", "You have set this feed up, so another custodian must approve it.");
  const definition = feed.definitions.at(-1);
  if (definition?.hash !== proposal)
    throw new AttestryError("CONFLICT_EXISTS", "The feed was changed or stopped meanwhile. Read its settings again.");
  if (feed.approvedHash === proposal) return feed;
  const approved = { ...feed, definitions: [definition], approvedHash: proposal };
  await store.putFeed(principal, approved, "feed-approved");
  return approved;
}

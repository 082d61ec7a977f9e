/** The pages' client for feeds. */
import { createFeedClient, type FeedClient, type FeedState } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { fetchAs, type Session } from "@attestry/portal/internal/app";

/** The name of the feed that fills the vault's cases. A register's feed has the register's name. */
export const casesFeed = "cases";

/** @param session needed for changes, but not for reading */
export function createFeedsClient(session?: Session): FeedClient {
  return createFeedClient({ url: location.origin, ...(session && { fetch: fetchAs(session) }) });
}

/** Undefined if it was never set up. */
export function findFeed(name: string): Promise<FeedState | undefined> {
  return createFeedsClient()
    .get(name)
    .catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
}

/** The feeds for which this person has the permission, also by a role that is limited to one register. */
export async function listOwnFeeds(session: Session, permission: "feed:read" | "feed:decide"): Promise<FeedState[]> {
  if (session.permissions.includes(permission)) {
    const list = await createFeedsClient()
      .list()
      .catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
    return [...(list?.feeds ?? [])];
  }
  const scopes = session.registers?.filter(({ permissions }) => permissions.includes(permission)) ?? [];
  return (await Promise.all(scopes.map(({ register }) => findFeed(register)))).filter((feed) => feed !== undefined);
}

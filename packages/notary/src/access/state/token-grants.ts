/** Who made each token, and who answers for it now, according to the administrative actions. */
import type { RecordedAction } from "../action-event.ts";
import { localName, type PrincipalRef } from "../principal.ts";
import { actorOf } from "./action-actor.ts";

export interface NamedPrincipal extends PrincipalRef {
  readonly name: string;
}

export interface TokenGrant {
  readonly maker: NamedPrincipal;
  /**
   * The principal whose rights limit the token: its maker, or whoever it was taken over by or for. A device that
   * enrolled itself has no owner. A token whose action lacks `owned` has none either, because its maker may be long
   * gone; the exception is a token that the data folder's token made.
   */
  readonly owner: NamedPrincipal | undefined;
  /** The log's entry from which that owner counts. */
  readonly ownedSinceEntry: number;
  /** Those who have taken it over, in order. The last is its owner. */
  readonly laterOwners: readonly NamedPrincipal[];
}

export type TokenGrants = ReadonlyMap<string, TokenGrant>;

/** A history only grows, so its length tells whether the result is current. */
const cache = new WeakMap<readonly RecordedAction[], { readonly length: number; readonly grants: TokenGrants }>();

/** The grants by their tokens' ids. */
export function readTokenGrants(actions: readonly RecordedAction[]): TokenGrants {
  const cached = cache.get(actions);
  if (cached?.length === actions.length) return cached.grants;
  const grants = new Map<string, TokenGrant>();
  for (const recorded of actions) {
    const { action, facts, details, who, entryIndex: ownedSinceEntry } = recorded;
    if (action !== "token-added" && action !== "token-taken-over") continue;
    const id = String(facts["id"]);
    const actor = { ...actorOf(recorded, actions), name: who };
    const earlier = grants.get(id);
    if (action === "token-added") {
      const owner = details["owned"] === true || who === localName ? actor : undefined;
      grants.set(id, { maker: actor, owner, ownedSinceEntry, laterOwners: [] });
    } else if (earlier !== undefined) {
      const named = listOwnerChain(actor, grants).find(({ id: ownerId }) => ownerId === details["owner-id"]);
      const owner = named === undefined ? actor : { ...named, name: String(facts["owner"]) };
      grants.set(id, { ...earlier, owner, ownedSinceEntry, laterOwners: [...earlier.laterOwners, owner] });
    }
  }
  cache.set(actions, { length: actions.length, grants });
  return grants;
}

export const isCredential = ({ kind }: PrincipalRef): boolean => kind === "token" || kind === "certificate";

/** The principal, then its owner if it is a token, then that one's owner, and so on. */
export function listOwnerChain(start: PrincipalRef, grants: TokenGrants): PrincipalRef[] {
  const chain: PrincipalRef[] = [];
  for (let next: PrincipalRef | undefined = start; next !== undefined && !chain.includes(next);) {
    chain.push(next);
    next = isCredential(next) ? grants.get(next.id)?.owner : undefined;
  }
  return chain;
}

/** Which tokens are a person's. */

import { isSamePrincipal, type PrincipalRef } from "../principal.ts";
import type { ActionHistory } from "../state/action-history.ts";
import { listOwnerChain, readTokenGrants } from "../state/token-grants.ts";
import { isSameName, type Person, personIdOf } from "./person.ts";

/** Seconds after somebody has left in which a request that was under way may still record a token or key. */
export const inFlightGraceSeconds = 60;

export interface PersonToken extends PrincipalRef {
  /** Whether it has passed to somebody else, so that no change of this person ends it. */
  readonly isTakenOver: boolean;
}

/**
 * Lists a person's tokens and certificates, including revoked ones, in the order in which they were added:
 * - those that the person owns or once took over, directly or through another token;
 * - those whose secrets the person was shown, because the person made them, directly or with another of these tokens. A
 *   device's token does not count here, since the device gets it itself;
 * - those that bear the person's name, since they were probably made for that person. Such a token stays theirs,
 *   whoever owns it.
 */
export function findPersonTokens(person: Person, { actions, expectedSettings }: ActionHistory): PersonToken[] {
  const grants = readTokenGrants(actions);
  const cutoffTime = (person.leftAt ?? Number.POSITIVE_INFINITY) + inFlightGraceSeconds;
  const personTokens: PersonToken[] = [];
  const ownTokens: PrincipalRef[] = [];
  for (const [id, { kind, name, roles, addedAt }] of expectedSettings.tokens) {
    const token = { kind, id };
    const { maker, laterOwners = [] } = grants.get(id) ?? {};
    const isOwned = listOwnerChain(token, grants).some((owner) => personIdOf(owner) === person.id);
    const isInTime = addedAt <= cutoffTime;
    const isMadeWith = (tokens: readonly PrincipalRef[]): boolean =>
      isInTime && roles.join() !== "device" && maker !== undefined && isPersonOrTheirToken(maker, person, tokens);
    const isOwn =
      isOwned || (isInTime && isSameName(name, person.name)) || (laterOwners.length === 0 && isMadeWith(ownTokens));
    const earlierOwners = laterOwners.length > 0 && maker !== undefined ? [maker, ...laterOwners] : [];
    const wasOwn =
      isMadeWith(personTokens) || earlierOwners.some((owner) => isPersonOrTheirToken(owner, person, personTokens));
    if (isOwn) ownTokens.push(token);
    if (isOwn || wasOwn) personTokens.push({ ...token, isTakenOver: !isOwn });
  }
  return personTokens;
}

export function isPersonOrTheirToken(actor: PrincipalRef, { id }: Person, tokens: readonly PrincipalRef[]): boolean {
  return personIdOf(actor) === id || tokens.some((token) => isSamePrincipal(actor, token));
}

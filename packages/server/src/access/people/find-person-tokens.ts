/** Which tokens are a person's. */

import { isSamePrincipal, type PrincipalRef } from "../principal.ts";
import type { ActionHistory } from "../state/action-history.ts";
import { listOwnerChain, readTokenGrants } from "../state/token-grants.ts";
import { isSameName, type Person, personIdOf } from "./person.ts";

/** Seconds after somebody has left in which a request that was under way may still record a token or key. */
export const inFlightGraceSeconds = 60;

/**
 * Lists a person's tokens and certificates, including revoked ones, in the order in which they were added:
 * - those that the person owns, directly or through another token;
 * - those whose secrets the person was shown, because the person made them, directly or with another of these tokens. A
 *   device's token does not count here, since the device gets it itself. Nor does a token that somebody else has taken
 *   over;
 * - those that bear the person's name, since they were probably made for that person.
 */
export function findPersonTokens(person: Person, { actions, expectedSettings }: ActionHistory): PrincipalRef[] {
  const grants = readTokenGrants(actions);
  const cutoffTime = (person.leftAt ?? Number.POSITIVE_INFINITY) + inFlightGraceSeconds;
  const personTokens: PrincipalRef[] = [];
  for (const [id, { kind, name, roles, addedAt }] of expectedSettings.tokens) {
    const token = { kind, id };
    const { maker, isTakenOver } = grants.get(id) ?? {};
    const isOwned = listOwnerChain(token, grants).some((owner) => personIdOf(owner) === person.id);
    const isDevice = roles.join() === "device";
    const isMadeByPerson = !isDevice && !isTakenOver && maker && isPersonOrTheirToken(maker, person, personTokens);
    if (isOwned || (addedAt <= cutoffTime && (isMadeByPerson || isSameName(name, person.name))))
      personTokens.push(token);
  }
  return personTokens;
}

export function isPersonOrTheirToken(actor: PrincipalRef, { id }: Person, tokens: readonly PrincipalRef[]): boolean {
  return personIdOf(actor) === id || tokens.some((token) => isSamePrincipal(actor, token));
}

/** Which tokens are a person's. */

import { isSamePrincipal, type PrincipalRef } from "../principal.ts";
import type { ActionHistory } from "../state/action-history.ts";
import { listOwnerChain, readTokenGrants } from "../state/token-grants.ts";
import { isSameName, type Person, personIdOf } from "./person.ts";

/** Seconds after somebody has left in which a request that was under way may still record a token or key. */
export const inFlightGraceSeconds = 60;

/**
 * The tokens that the person owns, also through another token, and those whose secrets they were shown: those that they
 * made, also with another of these tokens. A device gets its token itself. Tokens and certificates that bear the person's
 * name count too, since they were probably made for them. One that somebody else has taken over is no longer its maker's.
 * Revoked ones are included. They are in the order in which they were added.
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

/** Which tokens are a person's. */

import type { Credential } from "../access-store.ts";
import type { RecordedAction } from "../action-event.ts";
import { isSamePrincipal, type PrincipalRef } from "../principal.ts";
import { listOwnerChain, readTokenGrants } from "../state/token-grants.ts";
import { isSameName, type Person, personIdOf } from "./person.ts";

/** Seconds after somebody has left in which a request that was under way may still record a token or key. */
export const inFlightGraceSeconds = 60;

/**
 * The tokens that the person owns, also through another token, and those whose secrets they were shown: those that they
 * made, also with another of these tokens. A device gets its token itself. Tokens and certificates that bear the person's
 * name count too, since they were probably made for them. One that somebody else has taken over is no longer its maker's.
 * Revoked ones are included.
 * @param tokens all, in the order in which they were added
 */
export function findPersonTokens(
  person: Person,
  tokens: readonly Credential[],
  actions: readonly RecordedAction[],
): Credential[] {
  const grants = readTokenGrants(actions);
  const cutoffTime = (person.leftAt ?? Number.POSITIVE_INFINITY) + inFlightGraceSeconds;
  const personTokens: Credential[] = [];
  for (const token of tokens) {
    const { maker, isTakenOver } = grants.get(token.id) ?? {};
    const isOwned = listOwnerChain(token, grants).some((owner) => personIdOf(owner) === person.id);
    const isDevice = token.roles.join() === "device";
    const isMadeByPerson = !isDevice && !isTakenOver && maker && isPersonOrTheirToken(maker, person, personTokens);
    if (isOwned || (token.addedAt <= cutoffTime && (isMadeByPerson || isSameName(token.name, person.name))))
      personTokens.push(token);
  }
  return personTokens;
}

export function isPersonOrTheirToken(actor: PrincipalRef, { id }: Person, tokens: readonly Credential[]): boolean {
  return personIdOf(actor) === id || tokens.some((token) => isSamePrincipal(actor, token));
}

/** Which tokens are a person's. */
import type { Credentials } from "../credentials.ts";
import type { ActionLog } from "../record-action.ts";
import type { Credential } from "../store.ts";
import { isSameName, type Person } from "./person.ts";

/** Seconds after somebody has left in which a request that was under way may still record a token or key. */
export const underWay = 60;

/**
 * The tokens and certificates in force that bear the person's name, and the tokens whose secrets they were shown: those
 * that they made, also with another of these tokens. A device gets its token itself.
 */
export async function findTokens(person: Person, credentials: Credentials, actions: ActionLog): Promise<Credential[]> {
  const listing = await actions.all();
  const added = ("atLeast" in listing ? listing.atLeast : listing).filter(({ action }) => action === "token-added");
  const makers = new Map(added.map(({ facts, who }) => [facts["id"], who]));
  const until = (person.leftAt ?? Number.POSITIVE_INFINITY) + underWay;
  const own: Credential[] = [];
  for (const token of await credentials.list()) {
    const maker = makers.get(token.id);
    const wasHeld = ({ name, revokedAt = token.addedAt }: Credential): boolean =>
      name === maker && token.addedAt <= revokedAt + underWay;
    const wasShown = token.kind === "token" && token.roles.join() !== "device";
    const isMade = wasShown && (maker === person.name || own.some(wasHeld));
    if (token.addedAt <= until && (isMade || isSameName(token.name, person.name))) own.push(token);
  }
  return own.filter(({ revokedAt }) => revokedAt === undefined);
}

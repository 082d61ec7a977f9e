/** Whom a person has let in. Such an account is its holder's own, so it is shown for review, and does not end. */
import type { AccessControl } from "../../access/access-control.ts";
import { findPersonTokens, isPersonOrTheirToken } from "../../access/people/find-person-tokens.ts";
import type { Person } from "../../access/people/person.ts";
import { isInvitationAction } from "../../access/principal-status.ts";
import { actorOf } from "../../access/state/action-actor.ts";

/** Returns a function that names those whose present passkey was made with a link from the person, or from their tokens. */
export async function loadInvitedLookup(
  access: Pick<AccessControl, "people" | "credentials" | "sources">,
): Promise<(person: Person) => string[]> {
  const { actions } = await access.sources.readHistory();
  const lastInvitations = new Map(actions.filter(isInvitationAction).map((action) => [action.facts["id"], action]));
  const accounts = (await access.people.list()).flatMap(({ id, name, party }) => {
    const invitation = party === undefined ? undefined : lastInvitations.get(id);
    return invitation === undefined ? [] : [{ id, name, maker: actorOf(invitation, actions) }];
  });
  const allTokens = await access.credentials.list();
  return (person) => {
    const tokens = findPersonTokens(person, allTokens, actions);
    return accounts
      .filter(({ id, maker }) => id !== person.id && isPersonOrTheirToken(maker, person, tokens))
      .map(({ name }) => name);
  };
}

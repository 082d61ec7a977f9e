/** Whom a person has let in. Such an account is its holder's own, so it is shown for review, and does not end. */

import { actorOf, findPersonTokens, isPersonOrTheirToken, type Person } from "@attestry/notary/internal/access";
import { type AccessControl, isInvitationAction, listLoggedPeople } from "@attestry/notary/internal/access-store";

/** Returns a function that names those whose present passkey was made with a link from the person, or from their tokens. */
export async function loadInvitedLookup(sources: AccessControl["sources"]): Promise<(person: Person) => string[]> {
  const history = await sources.readHistory();
  const { actions } = history;
  const lastInvitations = new Map(actions.filter(isInvitationAction).map((action) => [action.facts["id"], action]));
  const accounts = (await listLoggedPeople(sources)).flatMap(({ id, name, party }) => {
    const invitation = !party ? undefined : lastInvitations.get(id);
    return invitation === undefined ? [] : [{ id, name, maker: actorOf(invitation, actions) }];
  });
  return (person) => {
    const tokens = findPersonTokens(person, history);
    return accounts
      .filter(({ id, maker }) => id !== person.id && isPersonOrTheirToken(maker, person, tokens))
      .map(({ name }) => name);
  };
}

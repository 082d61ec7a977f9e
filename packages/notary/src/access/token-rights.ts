/**
 * What a token may do now. A token never has more rights than its owner, who may be another token. An administrator can
 * give any role, so an administrator's token keeps all the roles that it was given, except those that the administrator
 * has lost since. Anybody else's token has only the roles that its owner holds.
 */
import { readLoggedCredential } from "./collections/credential-rows.ts";
import type { RunningSources } from "./collections/recorded-actions.ts";
import { listLoggedPeople } from "./people/logged-people.ts";
import { personIdOf } from "./people/person.ts";
import type { PrincipalRef } from "./principal.ts";
import { isRole, type Role } from "./roles.ts";
import { isCredential, readTokenGrants } from "./state/token-grants.ts";

export interface TokenRights {
  /** Empty if it has ended. */
  readonly roles: readonly Role[];
  /** Why it has ended, for the server's log. */
  readonly endReason?: string;
}

export type TokenRightsReader = (id: string) => Promise<TokenRights>;

interface OwnerRoles {
  readonly current: readonly string[];
  /** The roles that the owner has held at any time since the token became theirs. */
  listEarlier(): readonly unknown[];
}

/** @param now whole seconds of Unix time */
export function createTokenRightsReader(sources: RunningSources, now: () => number): TokenRightsReader {
  async function readPersonRoles(id: string, sinceEntry: number): Promise<OwnerRoles> {
    const { actions } = await sources.readHistory();
    const person = (await listLoggedPeople(sources)).find((candidate) => candidate.id === id);
    return {
      current: person?.left_at === null ? person.roles.split(" ") : [],
      listEarlier() {
        const changes = actions.filter(({ action, facts }) => action.startsWith("staff-") && facts["id"] === id);
        const start = changes.findLastIndex(({ entryIndex }) => entryIndex < sinceEntry);
        return changes.slice(Math.max(start, 0)).flatMap(({ facts: { roles } }) => (Array.isArray(roles) ? roles : []));
      },
    };
  }

  /** Undefined for the holder of the data folder, who always has every role. */
  async function readOwnerRoles(
    owner: PrincipalRef,
    sinceEntry: number,
    visited: readonly string[],
  ): Promise<OwnerRoles | undefined> {
    const personId = personIdOf(owner);
    if (personId !== undefined) return readPersonRoles(personId, sinceEntry);
    if (!isCredential(owner)) return undefined;
    const given = (await sources.readHistory()).expectedSettings.tokens.get(owner.id)?.roles ?? [];
    return { current: (await readRights(owner.id, visited)).roles, listEarlier: () => given };
  }

  /**
   * @param visited the tokens that this one owns, directly or not. They are tracked because two notaries that act at
   *   the same moment could create a cycle of owners.
   */
  async function readRights(id: string, visited: readonly string[]): Promise<TokenRights> {
    const ended = (endReason: string): TokenRights => ({ roles: [], endReason });
    const { expectedSettings, actions } = await sources.readHistory();
    const token = expectedSettings.tokens.get(id);
    if (token === undefined) return ended("unknown token");
    const { kind, name, revoked_at, expires_at } = await readLoggedCredential(sources.notaryState, id, token);
    if (revoked_at !== null) return ended(`${kind} ${name} was revoked`);
    if (expires_at !== null && now() >= expires_at) return ended(`${kind} ${name} has expired`);
    if (visited.includes(id)) return ended(`${kind} ${name} is its own owner`);
    const given = token.roles.filter(isRole);
    const { owner, ownedSinceEntry = 0 } = readTokenGrants(actions).get(id) ?? {};
    const ownerRoles = owner && (await readOwnerRoles(owner, ownedSinceEntry, [...visited, id]));
    if (ownerRoles === undefined) return { roles: given };
    const { current, listEarlier } = ownerRoles;
    const roles = given.filter(
      (role) => current.includes(role) || (current.includes("administrator") && !listEarlier().includes(role)),
    );
    return roles.length > 0 ? { roles } : ended(`the owner of ${kind} ${name}, ${owner?.name}, has lost its rights`);
  }

  return (id) => readRights(id, []);
}

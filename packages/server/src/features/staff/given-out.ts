/** What a member of staff has given out and still works: tokens, disclosure links, invitations and enrollment codes. */

import type { Disclosures } from "@attestry/evidence/internal/disclosure";
import {
  actorOf,
  can,
  describeOwnership,
  findPersonTokens,
  isCredential,
  isPersonOrTheirToken,
  listOwnerChain,
  type Person,
  type Principal,
  type PrincipalRef,
  type RecordedAction,
  readTokenGrants,
} from "@attestry/notary/internal/access";
import {
  type AccessControl,
  enrollmentCodeTtlSeconds,
  isInvitationAction,
} from "@attestry/notary/internal/access-store";

export interface Grant extends PrincipalRef {
  readonly kind: "token" | "certificate" | "disclosure-link" | "invitation" | "enrollment-code";
  /** Of the token, the invited person, the device or the recipient. Empty if the viewer may not know it. */
  readonly name: string;
  /** Whole seconds of Unix time. */
  readonly madeAt: number;
  /** Set if somebody else has taken over the token, or the token that made it. */
  readonly isTakenOver?: true;
  /** The roles that a token lacks because its owner does. */
  readonly lostRoles?: readonly string[];
  /** When a token stops because a token that owns it expires. */
  readonly ownerExpiresAt?: number | undefined;
}

export interface GivenOut {
  /** Reads the log once, and returns a function that finds a person's grants in it. */
  loadLookup(viewer: Principal): Promise<(person: Person) => Promise<Grant[]>>;
}

interface GrantWithMaker {
  readonly grant: Grant;
  readonly maker: PrincipalRef;
}

export function createGivenOut(access: AccessControl, disclosures: Disclosures | undefined): GivenOut {
  const { credentials, principals, sources } = access;

  /** Those that have ended are included. */
  function listInvitations(actions: readonly RecordedAction[]): GrantWithMaker[] {
    const newestTime = actions.at(-1)?.time ?? 0;
    const makings = new Map<string, readonly [Grant["kind"], RecordedAction]>();
    for (const action of actions) {
      if (isInvitationAction(action)) makings.set(String(action.facts["id"]), ["invitation", action]);
      if (action.action === "device-invited" && newestTime < action.time + enrollmentCodeTtlSeconds)
        makings.set(String(action.details["key"]), ["enrollment-code", action]);
    }
    return [...makings].map(([id, [kind, making]]) => ({
      grant: { kind, id, name: String(making.facts["name"]), madeAt: making.time },
      maker: actorOf(making, actions),
    }));
  }

  async function listOpenLinks(actions: readonly RecordedAction[], viewer: Principal): Promise<GrantWithMaker[]> {
    const creations = actions.filter(
      ({ action, facts }) => action === "disclosure-changed" && facts["state"] === "packing",
    );
    const creationsById = new Map(creations.map((creation) => [creation.facts["id"], creation]));
    return ((await disclosures?.listActive()) ?? []).flatMap(({ id, recipient, made_at: madeAt }) => {
      const creation = creationsById.get(id);
      // Administrators read no records, and a recipient's name tells of a case.
      const name = can(viewer, "object:export") ? recipient : "";
      const grant = { kind: "disclosure-link", id, name, madeAt } as const;
      return creation === undefined ? [] : [{ grant, maker: actorOf(creation, actions) }];
    });
  }

  async function findOwnerExpiry(token: PrincipalRef, actions: readonly RecordedAction[]): Promise<number | undefined> {
    const owners = listOwnerChain(token, readTokenGrants(actions)).slice(1).filter(isCredential);
    const times = (await Promise.all(owners.map(({ id }) => credentials.read(id)))).flatMap(
      (owner) => owner?.expiresAt ?? [],
    );
    return times.length === 0 ? undefined : Math.min(...times);
  }

  const loadLookup: GivenOut["loadLookup"] = async (viewer) => {
    const history = await sources.readHistory();
    const links = await listOpenLinks(history.actions, viewer);
    const invitations = listInvitations(history.actions);
    return async (person) => {
      const tokens = findPersonTokens(person, history);
      const grants: Grant[] = [];
      for (const { id, isTakenOver } of tokens) {
        const token = await credentials.read(id);
        if (token === undefined || token.revokedAt !== undefined) continue;
        const { kind, name, addedAt: madeAt } = token;
        const { lostRoles } = await describeOwnership(access, token);
        const ownerExpiresAt = await findOwnerExpiry(token, history.actions);
        grants.push({
          kind,
          id,
          name,
          madeAt,
          ownerExpiresAt,
          ...(isTakenOver && { isTakenOver }),
          ...(lostRoles && { lostRoles }),
        });
      }
      const ownTokens = tokens.filter(({ isTakenOver }) => !isTakenOver);
      for (const { grant, maker } of links) {
        if (isPersonOrTheirToken(maker, person, ownTokens)) grants.push(grant);
        else if (isPersonOrTheirToken(maker, person, tokens)) grants.push({ ...grant, isTakenOver: true });
      }
      // A token's invitations end with the token, not with the person.
      for (const { grant, maker } of invitations)
        if (isPersonOrTheirToken(maker, person, []) && !(await principals.hasEnded(grant))) grants.push(grant);
      return grants;
    };
  };

  return { loadLookup };
}

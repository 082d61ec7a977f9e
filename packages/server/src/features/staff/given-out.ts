/** What a member of staff has given out and still works: tokens, disclosure links, invitations and enrollment codes. */
import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { AccessControl } from "../../access/access-control.ts";
import type { RecordedAction } from "../../access/action-event.ts";
import { enrollmentCodeTtlSeconds } from "../../access/invitations.ts";
import { findPersonTokens, isPersonOrTheirToken } from "../../access/people/find-person-tokens.ts";
import { type Person, personIdOf } from "../../access/people/person.ts";
import type { PrincipalRef } from "../../access/principal.ts";
import { isInvitationAction } from "../../access/principal-status.ts";
import { can, type Principal } from "../../access/roles.ts";
import { actorOf } from "../../access/state/action-actor.ts";
import { isCredential, listOwnerChain, readTokenGrants } from "../../access/state/token-grants.ts";
import type { Disclosures } from "../evidence/disclosure/disclosures.ts";

export interface Grant extends PrincipalRef {
  readonly kind: "token" | "certificate" | "disclosure-link" | "invitation" | "enrollment-code";
  /** Of the token, the invited person, the device or the recipient. Empty if the viewer may not know it. */
  readonly name: string;
  /** Whole seconds of Unix time. */
  readonly madeAt: number;
}

export interface GivenOut {
  /** Reads the log once, and returns a function that finds a person's grants in it. */
  loadLookup(viewer: Principal): Promise<(person: Person) => Promise<Grant[]>>;
  /** Call it before anything ends. @throws CONFLICT_EXISTS for an id that is not of the person's tokens and links */
  checkKept(actor: Principal, personId: string, keptIds: readonly string[]): Promise<void>;
  /**
   * Ends the person's tokens and disclosure links. Invitations end by themselves. The actor takes over each kept token
   * that would otherwise stop: because the person is dismissed, or because the token that owns it ends. Safe to repeat.
   */
  endAllBut(actor: Principal, person: Person, choice: EndingChoice): Promise<void>;
}

interface EndingChoice {
  readonly keptIds: readonly string[];
  /** Whether the person leaves, or loses the role administrator. */
  readonly isDismissed: boolean;
}

interface GrantWithMaker {
  readonly grant: Grant;
  readonly maker: PrincipalRef;
}

const isKeepable = ({ kind }: Grant): boolean => kind !== "invitation" && kind !== "enrollment-code";

export function createGivenOut(access: AccessControl, disclosures: Disclosures | undefined): GivenOut {
  const { credentials, people, principals, sources } = access;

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

  const loadLookup: GivenOut["loadLookup"] = async (viewer) => {
    const history = await sources.readHistory();
    const links = await listOpenLinks(history.actions, viewer);
    const invitations = listInvitations(history.actions);
    return async (person) => {
      const tokens = findPersonTokens(person, history);
      const grants: Grant[] = [];
      for (const { id } of tokens) {
        const token = await credentials.read(id);
        if (token !== undefined && token.revokedAt === undefined)
          grants.push({ kind: token.kind, id, name: token.name, madeAt: token.addedAt });
      }
      for (const { grant, maker } of links) if (isPersonOrTheirToken(maker, person, tokens)) grants.push(grant);
      // A token's invitations end with the token, not with the person.
      for (const { grant, maker } of invitations)
        if (isPersonOrTheirToken(maker, person, []) && !(await principals.hasEnded(grant))) grants.push(grant);
      return grants;
    };
  };

  const listKeepable = async (actor: Principal, person: Person): Promise<Grant[]> =>
    (await (await loadLookup(actor))(person)).filter(isKeepable);

  async function takeOverKept(actor: Principal, person: Person, { keptIds, isDismissed }: EndingChoice): Promise<void> {
    const tokens = (await listKeepable(actor, person)).filter(isCredential);
    const endingIds = tokens.map(({ id }) => id).filter((id) => !keptIds.includes(id));
    const isEnding = (owner: PrincipalRef): boolean =>
      isCredential(owner) ? endingIds.includes(owner.id) : isDismissed && personIdOf(owner) === person.id;
    for (const token of tokens.filter(({ id }) => keptIds.includes(id))) {
      const grants = readTokenGrants((await sources.readHistory()).actions);
      const wouldStop = (principal: PrincipalRef): boolean => listOwnerChain(principal, grants).some(isEnding);
      // An actor whose own rights end with this change cannot answer for a token.
      if (wouldStop(token) && !wouldStop(actor)) await credentials.takeOver(actor, token.id, { isKept: true });
    }
  }

  return {
    loadLookup,
    async checkKept(actor, personId, keptIds) {
      const person = keptIds.length === 0 ? undefined : await people.read(personId);
      if (person === undefined) return;
      const grants = await listKeepable(actor, person);
      const unknownId = keptIds.find((id) => !grants.some((grant) => grant.id === id));
      if (unknownId === undefined) return;
      const message = `${person.name} has no token or link "${unknownId}" that still works. Nothing was changed. List the staff again.`;
      throw new AttestryError("CONFLICT_EXISTS", message);
    },
    async endAllBut(actor, person, choice) {
      const grants = await listKeepable(actor, person);
      if (choice.keptIds.length > 0) await takeOverKept(actor, person, choice);
      for (const { kind, id } of grants) {
        if (choice.keptIds.includes(id)) continue;
        if (kind === "disclosure-link") await disclosures?.withdraw(actor, id);
        else await credentials.revoke(actor, id).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
      }
    },
  };
}

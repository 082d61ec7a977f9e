/** What a change of staff does to the person's tokens and disclosure links: each ends, or is kept and goes on working. */
import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { Disclosures } from "@attestry/evidence/internal/disclosure";
import {
  isCredential,
  listOwnerChain,
  type NamedPrincipal,
  type Person,
  type Principal,
  type PrincipalRef,
  personIdOf,
  readTokenGrants,
} from "@attestry/notary/internal/access";
import type { AccessControl, ActionHistory } from "@attestry/notary/internal/access-store";
import type { GivenOut, Grant } from "./given-out.ts";

export interface StaffChange {
  readonly actor: Principal;
  /** As they were before the change. */
  readonly person: Person;
  /** Empty for somebody who leaves; undefined if the change is not about roles. */
  readonly nextRoles: readonly string[] | undefined;
  readonly keptIds: readonly string[];
}

export interface SettlementDeps {
  readonly access: AccessControl;
  readonly givenOut: GivenOut;
  readonly disclosures: Disclosures | undefined;
}

interface Step {
  readonly grant: Grant;
  readonly action: "end" | "take-over" | "refuse";
}

/**
 * Checks that all that is to be kept can be, and changes nothing.
 * @returns a function that ends what is not kept, and has the actor take over the kept tokens that need a new owner. It
 *   looks at the person's grants anew each time.
 * @throws CONFLICT_EXISTS for an id that is not of the person's tokens and links; POLICY_FORBIDDEN with the fault
 *   `cannot-keep`
 */
export async function prepareSettlement(
  { access: { credentials, sources }, givenOut, disclosures }: SettlementDeps,
  change: StaffChange,
): Promise<() => Promise<void>> {
  const { actor, person, keptIds } = change;
  const listKeepable = async (): Promise<Grant[]> =>
    (await (await givenOut.loadLookup(actor))(person)).filter(
      (grant) => isCredential(grant) || grant.kind === "disclosure-link",
    );
  if (keptIds.length > 0) checkKept(change, await listKeepable(), await sources.readHistory());

  return async () => {
    // What a token gave out changes hands with it. So that is settled first, and a retry after a failure still finds it.
    for (const { grant, action } of planSteps(change, await listKeepable(), await sources.readHistory()).reverse()) {
      if (action === "take-over")
        await credentials.takeOver(actor, grant.id, findLastingOwner(actor, grant, await sources.readHistory()));
      if (action !== "end") continue;
      if (grant.kind === "disclosure-link") await disclosures?.withdraw(actor, grant.id);
      else await credentials.revoke(actor, grant.id).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
    }
  };
}

/**
 * Who gets a token in the actor's place, so that it does not stop when a script's token expires: the owner of the last
 * token in the actor's chain that expires. Undefined if the actor gets it.
 */
function findLastingOwner(
  actor: Principal,
  token: Grant,
  { actions, expectedSettings: { tokens } }: ActionHistory,
): NamedPrincipal | undefined {
  // A script must not outlast its own token. So it passes on only what would have lasted without it, and nothing that
  // could make further tokens in another's name.
  if (token.ownerExpiresAt !== undefined || token.lostRoles !== undefined) return undefined;
  if (tokens.get(token.id)?.roles.includes("administrator")) return undefined;
  const grants = readTokenGrants(actions);
  const expiring = listOwnerChain(actor, grants).findLast(
    (principal) => isCredential(principal) && tokens.get(principal.id)?.expiresAt !== undefined,
  );
  return expiring && grants.get(expiring.id)?.owner;
}

function checkKept(change: StaffChange, grants: readonly Grant[], history: ActionHistory): void {
  const unknownId = change.keptIds.find((id) => !grants.some((grant) => grant.id === id));
  if (unknownId !== undefined) {
    const message = `${change.person.name} has no token or link "${unknownId}" that still works. Nothing was changed. List the staff again.`;
    throw new AttestryError("CONFLICT_EXISTS", message);
  }
  const refused = planSteps(change, grants, history).find(({ action }) => action === "refuse");
  if (refused === undefined) return;
  const message = `You cannot keep "${refused.grant.name}", since this change takes rights from you too. Nothing was changed. Another administrator can make the change, or take the token over first.`;
  throw new AttestryError("POLICY_FORBIDDEN", message, { data: { fault: "cannot-keep" } });
}

/** The steps, in the order of `grants`. A grant that stays as it is has none. */
function planSteps(
  { actor, person, nextRoles, keptIds }: StaffChange,
  grants: readonly Grant[],
  { actions, expectedSettings }: ActionHistory,
): Step[] {
  const tokenGrants = readTokenGrants(actions);
  const ownGrants = grants.filter(({ isTakenOver }) => !isTakenOver);
  // Grants end before the leaving is logged, so one that outlasted it was kept.
  const wasKept = ({ madeAt }: Grant): boolean => person.leftAt !== undefined && madeAt <= person.leftAt;
  const endingIds = ownGrants.filter((grant) => !keptIds.includes(grant.id) && !wasKept(grant)).map(({ id }) => id);

  const dependsOnEndingToken = (principal: PrincipalRef): boolean =>
    listOwnerChain(principal, tokenGrants).some((owner) => isCredential(owner) && endingIds.includes(owner.id));
  const dependsOnChangedRoles = (principal: PrincipalRef): boolean =>
    nextRoles !== undefined && listOwnerChain(principal, tokenGrants).some((owner) => personIdOf(owner) === person.id);
  const staysAdministrator = nextRoles?.includes("administrator") === true;
  // As in token-rights.ts, an administrator's token keeps the roles that its owner never had.
  const isRoleLost = (role: string): boolean =>
    !nextRoles?.includes(role) && (!staysAdministrator || person.roles.includes(role));
  const wouldLackRoles = (token: Grant): boolean =>
    dependsOnEndingToken(token) ||
    (dependsOnChangedRoles(token) &&
      (token.lostRoles !== undefined || expectedSettings.tokens.get(token.id)?.roles.some(isRoleLost) === true));
  const canTakeOver = (token: Grant): boolean =>
    !listOwnerChain(actor, tokenGrants).some(({ id }) => id === token.id) &&
    !dependsOnEndingToken(actor) &&
    (!dependsOnChangedRoles(actor) || (staysAdministrator && !isCredential(actor)));

  return ownGrants.flatMap((grant): Step[] => {
    if (endingIds.includes(grant.id)) return [{ grant, action: "end" }];
    if (!isCredential(grant) || !keptIds.includes(grant.id)) return [];
    if (wouldLackRoles(grant)) return [{ grant, action: canTakeOver(grant) ? "take-over" : "refuse" }];
    // The token works either way, but only an administrator can look after it.
    const hasOtherOwner = tokenGrants.get(grant.id)?.owner !== undefined && !dependsOnChangedRoles(grant);
    const needsOwner = nextRoles !== undefined && !staysAdministrator && !hasOtherOwner;
    return needsOwner && canTakeOver(grant) ? [{ grant, action: "take-over" }] : [];
  });
}

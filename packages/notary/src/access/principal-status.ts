/** When each kind of principal ends. Disclosure links are defined by their feature. */
import type { RecordedAction } from "./action-event.ts";
import type { RunningSources } from "./collections/recorded-actions.ts";
import { enrollmentCodeTtlSeconds, type Invitations } from "./invitations.ts";
import { listLoggedPeople } from "./people/logged-people.ts";
import { personIdOf, providerPersonIdOf } from "./people/person.ts";
import type { PrincipalRef } from "./principal.ts";
import type { PrincipalCheck, PrincipalStatus } from "./principal-check.ts";
import { type ActorRecord, actorOf } from "./state/action-actor.ts";
import { isCredential } from "./state/token-grants.ts";
import type { TokenRightsReader } from "./token-rights.ts";

export interface StatusDeps {
  readonly sources: RunningSources;
  readonly invitations: Invitations;
  readonly readTokenRights: TokenRightsReader;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

export function defineAccessKinds({ defineKind }: PrincipalCheck, deps: StatusDeps): void {
  const { sources, invitations, readTokenRights, now } = deps;
  const readCredentialStatus = async (id: string): Promise<PrincipalStatus> => ({
    endReason: (await readTokenRights(id)).endReason,
  });

  /**
   * Whether the maker of an invitation or code may still invite. If the maker is a token, being in force is not enough:
   * a token may keep other roles after it has lost the role that lets it invite.
   */
  async function readMakerStatus(making: ActorRecord, actions: readonly RecordedAction[]): Promise<PrincipalStatus> {
    const maker = actorOf(making, actions);
    const mayInvite = isCredential(maker)
      ? (await readTokenRights(maker.id)).roles.includes("administrator")
      : hasKeptRightToInvite(maker, making, actions);
    return mayInvite ? { actsFor: maker } : { endReason: `its maker, ${making.who}, lost the right to invite` };
  }

  // Principals of these kinds end only with their secret or their session; there is no list of them to check.
  for (const kind of ["local", "operator"] as const) defineKind(kind, async () => ({}));
  defineKind("token", readCredentialStatus);
  defineKind("certificate", readCredentialStatus);

  // The list may lack some of a provider's users, so somebody who is not listed has not left.
  defineKind("sso", async (name) => {
    const id = providerPersonIdOf(name);
    const person = (await listLoggedPeople(sources)).find((candidate) => candidate.id === id);
    return person === undefined || person.left_at === null ? {} : { endReason: `${name} has left` };
  });

  defineKind("person", async (id) => {
    const person = (await listLoggedPeople(sources)).find((candidate) => candidate.id === id);
    return person?.left_at === null ? {} : { endReason: `${person?.name ?? "the person"} has left` };
  });

  defineKind("key", async (party) => {
    for (const { id, name, party: currentParty, former_parties } of await listLoggedPeople(sources)) {
      if (currentParty === party) return { actsFor: { kind: "person", id } };
      if (former_parties.includes(party)) return { endReason: `it is a former passkey of ${name}` };
    }
    return {};
  });

  defineKind("invitation", async (id) => {
    const expiresAt = (await listLoggedPeople(sources)).find((person) => person.id === id)?.expires_at ?? 0;
    const { actions } = await sources.readHistory();
    const making = actions.findLast((action) => isInvitationAction(action) && action.facts["id"] === id);
    if (making === undefined || now() >= expiresAt) return { endReason: "the invitation was used, or has expired" };
    return readMakerStatus(making, actions);
  });

  defineKind("enrollment-code", async (key) => {
    const code = await invitations.find(key);
    if (code === undefined || now() >= code.expiresAt) return { endReason: "device code" };
    const { actions } = await sources.readHistory();
    const making = actions.findLast(({ action, details }) => action === "device-invited" && details["key"] === key);
    if (making !== undefined) return readMakerStatus(making, actions);
    // A code may have no action. The time when it was made then gives its place among all actions.
    const madeAt = code.expiresAt - enrollmentCodeTtlSeconds;
    const entryIndex = (actions.findLast(({ time }) => time <= madeAt)?.entryIndex ?? 0) + 0.5;
    return readMakerStatus({ who: code.inviterName, signInMethod: code.inviterKind, entryIndex }, actions);
  });
}

/** Whether the action made a link for the member of staff in its fact `id`. */
export function isInvitationAction({ action }: RecordedAction): boolean {
  return action === "staff-invited" || action === "staff-passkey-reset";
}

/**
 * An invitation or code lasts only while its maker has been able to invite without a break. So it stays ended when a
 * person gets a new passkey, or the role again.
 */
function hasKeptRightToInvite(maker: PrincipalRef, making: ActorRecord, actions: readonly RecordedAction[]): boolean {
  const personId = personIdOf(maker);
  if (personId === undefined) return true;
  // The action that made the invitation is left out, since an administrator may reset their own passkey.
  const changes = actions.filter(
    ({ action, facts, entryIndex }) =>
      action.startsWith("staff-") && facts["id"] === personId && entryIndex !== making.entryIndex,
  );
  const start = changes.findLastIndex(({ entryIndex }) => entryIndex < making.entryIndex);
  return changes.slice(Math.max(start, 0)).every(({ facts: { passkey, roles } }) => {
    const canSignIn = maker.kind === "sso" || typeof passkey === "string";
    return canSignIn && Array.isArray(roles) && roles.includes("administrator");
  });
}

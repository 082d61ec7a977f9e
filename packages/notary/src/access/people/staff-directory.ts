/** The staff: invitations, roles, lost passkeys, and leaving (docs/set-up/staff.md). */

import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { secondsPerDay } from "@attestry/core/internal/units";
import { createLock } from "@attestry/core/lock";
import type { RegisterParty } from "@attestry/core/register";
import { createDerivedStore } from "../../log/state/derived-collection.ts";
import { findRows } from "../../log/state/stored-rows.ts";
import type { AccessRow } from "../access-schema.ts";
import type { ActionName } from "../action-event.ts";
import type { ActionLog } from "../action-log.ts";
import { personRows } from "../collections/person-rows.ts";
import type { RunningSources } from "../collections/recorded-actions.ts";
import type { Enrollment, ListedIssuer } from "../enrollment.ts";
import { isSamePrincipal } from "../principal.ts";
import { type PrincipalCheck, refusalOf } from "../principal-check.ts";
import type { Principal } from "../roles.ts";
import { generateSecret, hashSecret } from "../secrets.ts";
import { findPersonKeys } from "./find-person-keys.ts";
import { listLoggedPeople } from "./logged-people.ts";
import {
  isAdministrator,
  isSameName,
  type Person,
  parseName,
  personFromRow,
  principalOfPerson,
  toPersonRow,
} from "./person.ts";
import { createProviderUsers, type ProviderUsers, requirePasskeyUser } from "./provider-users.ts";

export interface StaffInvite {
  readonly person: Person;
  /** The link's secret, which is not returned again. */
  readonly secret: string;
  readonly expiresAt: number;
}

/**
 * Each change is in the log and durable when it resolves, and counts on every notary from then on. All methods throw
 * UNAVAILABLE_MISMATCH for an edited row; changes also NOT_FOUND, and as `ActionLog.perform`.
 */
export interface StaffDirectory extends ProviderUsers {
  /** Everybody, including those who have left, in the order of their invitations. */
  list(): Promise<Person[]>;
  read(id: string): Promise<Person | undefined>;
  /** The passkeys that members of the staff once had. */
  listFormerPasskeys(): Promise<RegisterParty[]>;
  /** Whose passkey this is now. */
  findByParty(party: RegisterParty): Promise<Person | undefined>;
  /** @throws POLICY_SIGN_IN if the link does not work */
  findInvited(secret: string): Promise<Person>;
  /** Whether the person's link works. */
  hasValidInvitation(person: Person): Promise<boolean>;
  /** When each former passkey ended, in whole seconds of Unix time. */
  listEndedPasskeys(): Promise<ReadonlyMap<RegisterParty, number>>;
  /** The enrolled keys that are withdrawn when the person leaves. */
  keysOf(person: Person): Promise<ListedIssuer[]>;
  /**
   * Somebody of that name who has no passkey gets a new link, and these roles.
   * @param name undefined to let the person give it
   * @throws MALFORMED_REQUEST, CONFLICT_EXISTS
   */
  invite(actor: Principal, name: string | undefined, roles: readonly string[], days?: number): Promise<StaffInvite>;
  /** @param name counts only if the invitation has none @throws POLICY_SIGN_IN, CONFLICT_EXISTS */
  accept(secret: string, party: RegisterParty, name: string): Promise<Person>;
  /**
   * @param settleGivenOut ends or hands over their tokens and links. It runs before the change, so that a kept token
   *   never stops, and again after it.
   * @throws POLICY_LOCK_OUT
   */
  setRoles(
    actor: Principal,
    id: string,
    roles: readonly string[],
    settleGivenOut?: () => Promise<void>,
  ): Promise<Person>;
  /** Ends the passkey, and invites the person to make another. @throws POLICY_LOCK_OUT */
  resetPasskey(actor: Principal, id: string, days?: number): Promise<StaffInvite>;
  /**
   * Ends passkey, sessions, roles, enrolled keys and invitations. Safe to repeat.
   * @param endGivenOut ends their tokens and disclosure links
   * @param checkMayLeave throws to refuse. It runs before anything ends, and again together with the change.
   * @throws POLICY_LOCK_OUT
   */
  offboard(
    actor: Principal,
    id: string,
    endGivenOut: () => Promise<void>,
    checkMayLeave?: (person: Person) => Promise<void>,
  ): Promise<Person>;
}

export interface StaffDirectoryDeps {
  readonly sources: RunningSources;
  readonly actions: ActionLog;
  readonly enrollment: Enrollment;
  readonly principals: PrincipalCheck;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

export function createStaffDirectory({
  sources,
  actions,
  enrollment,
  principals,
  now,
}: StaffDirectoryDeps): StaffDirectory {
  const lock = createLock();
  const rows = createDerivedStore(personRows, sources);
  const list = async (): Promise<Person[]> => (await rows.list()).map(personFromRow);
  const listLogged = async (): Promise<Person[]> => (await listLoggedPeople(sources)).map(personFromRow);
  const keysOf = (person: Person): Promise<ListedIssuer[]> => findPersonKeys(person, enrollment, actions);

  async function read(id: string): Promise<Person | undefined> {
    const row = await rows.read({ id });
    return row && personFromRow(row);
  }

  /** The table only suggests the row, so that one edited row does not lock everybody out. */
  async function findBy(column: "party" | "invitation", value: string): Promise<Person | undefined> {
    for (const { id } of await findRows(await sources.tablesOf(personRows.schema), personRows, { [column]: value })) {
      const row: AccessRow<"people"> | undefined = await rows.read({ id: String(id) });
      if (row?.[column] === value) return personFromRow(row);
    }
    return undefined;
  }

  async function hasValidInvitation({ id, invitation }: Person): Promise<boolean> {
    return invitation !== undefined && !(await principals.hasEnded({ kind: "invitation", id }));
  }

  async function findInvited(secret: string): Promise<Person> {
    const person = await findBy("invitation", hashSecret(secret));
    if (person === undefined) throw refusalOf("invitation", "no such invitation");
    await principals.checkMayAct({ kind: "invitation", id: person.id });
    return person;
  }

  /** @param actor undefined if the person acts themselves */
  function changePerson(
    actor: Principal | undefined,
    action: ActionName,
    computeChange: (people: readonly Person[]) => Person | Promise<Person>,
  ): Promise<Person> {
    return lock.run(async () => {
      // The table's version is read before the decision, so the action fails if another notary changes anybody meanwhile.
      const { statedFacts } = await rows.prepareRemove({ id: "" });
      // The log has all that is needed about the others. The person's own row is checked before it is written.
      const person = await computeChange(await listLogged());
      const facts = { id: person.id, name: person.name, roles: [...person.roles], passkey: person.party ?? null };
      const { details } = await rows.preparePut(toPersonRow(person));
      await actions.perform(actor ?? principalOfPerson(person), { action, facts, details, statedFacts });
      return person;
    });
  }

  async function changeWithInvite(
    actor: Principal,
    action: ActionName,
    days: number,
    computeChange: (people: readonly Person[]) => Person,
  ): Promise<StaffInvite> {
    const secret = generateSecret();
    const expiresAt = now() + days * secondsPerDay;
    const person = await changePerson(actor, action, (people) => {
      const invitation = {
        secretHash: hashSecret(secret),
        invitedBy: actor.kind === "person" ? actor.id : undefined,
        expiresAt,
      };
      return { ...computeChange(people), invitation };
    });
    return { person, secret, expiresAt };
  }

  async function revokeKeys(actor: Principal, person: Person): Promise<void> {
    for (const { id } of await keysOf(person))
      await enrollment.revoke(actor, id, leftReason).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
  }

  return {
    ...createProviderUsers({ read, changePerson, now }),
    list,
    listFormerPasskeys: async () => (await listLogged()).flatMap(({ formerParties }) => formerParties),
    read,
    hasValidInvitation,
    findInvited,
    keysOf,
    async listEndedPasskeys() {
      const formerParties = new Set((await list()).flatMap((person) => person.formerParties));
      const partyByPerson = new Map<unknown, unknown>();
      const endTimes = new Map<RegisterParty, number>();
      for (const { action, facts, time } of (await sources.readHistory()).actions) {
        if (!action.startsWith("staff-")) continue;
        const earlierParty = String(partyByPerson.get(facts["id"]));
        if (formerParties.has(earlierParty)) endTimes.set(earlierParty, time);
        partyByPerson.set(facts["id"], facts["passkey"]);
      }
      return endTimes;
    },
    findByParty: (party) => findBy("party", party),

    invite: (actor, nameInput, roles, days = defaultInviteDays) =>
      changeWithInvite(actor, "staff-invited", days, (people) => {
        const name = nameInput === undefined ? "" : parseName(nameInput);
        const existing = findActiveByName(people, name);
        if (existing?.party !== undefined) throw nameTakenError(existing);
        const blank = { party: undefined, formerParties: [], invitation: undefined, leftAt: undefined };
        return { ...(existing ?? { ...blank, id: newId(), name, addedAt: now() }), roles };
      }),

    accept: (secret, party, nameInput) =>
      changePerson(undefined, "staff-joined", async (people) => {
        const person = await findInvited(secret);
        const name = person.name === "" ? parseName(nameInput) : person.name;
        const namesake = findActiveByName(people, name);
        if (namesake !== undefined && namesake.id !== person.id) throw nameTakenError(namesake);
        if (people.some((candidate) => candidate.party === party || candidate.formerParties.includes(party)))
          throw new AttestryError("CONFLICT_EXISTS", "This passkey is or was in use here. Make a new one.");
        return { ...person, name, party, invitation: undefined };
      }),

    async setRoles(actor, id, roles, settleGivenOut) {
      const computeChange = (people: readonly Person[]): Person => {
        const person = requirePasskeyUser(requireActive(people, id));
        if (!roles.includes("administrator")) checkNotLastAdministrator(people, person);
        return { ...person, roles };
      };
      computeChange(await listLogged()); // a change that is refused must end nothing
      await settleGivenOut?.();
      const person = await changePerson(actor, "staff-roles-changed", computeChange);
      await settleGivenOut?.();
      return person;
    },

    resetPasskey: (actor, id, days = defaultInviteDays) =>
      changeWithInvite(actor, "staff-passkey-reset", days, (people) => {
        const person = requirePasskeyUser(requireActive(people, id));
        if (isSamePrincipal(actor, { kind: "person", id })) checkNotLastAdministrator(people, person); // anybody else who may do this stays able to
        return withoutPasskey(person);
      }),

    async offboard(actor, id, endGivenOut, checkMayLeave) {
      async function endTokensAndKeys(person: Person): Promise<void> {
        await endGivenOut();
        await revokeKeys(actor, person);
      }
      const computeChange = async (people: readonly Person[]): Promise<Person> => {
        const person = requireActive(people, id);
        checkNotLastAdministrator(people, person);
        await checkMayLeave?.(person);
        return { ...withoutPasskey(person), roles: [], invitation: undefined, leftAt: now() };
      };
      const existing = await read(id);
      // Tokens and keys are ended first, so that nobody is listed as gone while their tokens or keys still work. They
      // are ended again afterwards, in case a new one was made meanwhile.
      if (existing?.leftAt === undefined) await endTokensAndKeys(await computeChange(await listLogged()));
      const person = existing?.leftAt === undefined ? await changePerson(actor, "staff-left", computeChange) : existing;
      await endTokensAndKeys(person);
      return person;
    },
  };
}

/** How long a link works. */
const defaultInviteDays = 7;

/** Everybody can read why a key was withdrawn, so this names nobody. */
const leftReason = "Its holder has left the agency";

const newId = (): string => hashSecret(generateSecret()).slice(0, 16);

function findActiveByName(people: readonly Person[], name: string): Person | undefined {
  return people.find((candidate) => candidate.leftAt === undefined && isSameName(candidate.name, name));
}

/** @throws NOT_FOUND */
function requireActive(people: readonly Person[], id: string): Person {
  const person = people.find((candidate) => candidate.id === id);
  if (person === undefined) throw new AttestryError("NOT_FOUND", "Nobody has this id.");
  if (person.leftAt !== undefined) throw new AttestryError("NOT_FOUND", `${person.name} has left. Invite them again.`);
  return person;
}

function withoutPasskey(person: Person): Person {
  const { party, formerParties } = person;
  return {
    ...person,
    party: undefined,
    formerParties: party === undefined ? formerParties : [...formerParties, party],
  };
}

function nameTakenError({ name }: Person): AttestryError {
  const message = `${name} is on the staff already. For another person, add an initial; for a lost passkey, reset it.`;
  return new AttestryError("CONFLICT_EXISTS", message, { data: { reason: "name" } });
}

/** @throws POLICY_LOCK_OUT */
function checkNotLastAdministrator(people: readonly Person[], person: Person): void {
  if (!isAdministrator(person) || people.some((other) => other.id !== person.id && isAdministrator(other))) return;
  const message = `${person.name} is the last administrator. First make somebody an administrator who has a passkey.`;
  throw new AttestryError("POLICY_LOCK_OUT", message);
}

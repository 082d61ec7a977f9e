/** Users of single sign-on in the list of staff. Their provider gives their roles, but they leave here like anybody else. */
import { AttestryError } from "@attestry/core";
import { columnWidths } from "@attestry/platform/internal/sql";
import type { ActionName } from "../action-event.ts";
import type { Principal } from "../roles.ts";
import { type Person, providerOf, providerPersonIdOf } from "./person.ts";

export interface ProviderUsers {
  /**
   * Lists the user at their first sign-in, and records their roles whenever the provider gives others.
   * @param user without roles if the provider gives none; they are then not added
   * @throws POLICY_FORBIDDEN if they have left
   */
  recordSignIn(user: Principal): Promise<void>;
  /** Lets a provider's user who had left sign in again. Safe to repeat. @throws NOT_FOUND */
  readmit(actor: Principal, id: string): Promise<Person>;
}

export interface ProviderUsersDeps {
  read(id: string): Promise<Person | undefined>;
  changePerson(actor: Principal, action: ActionName, change: (people: readonly Person[]) => Person): Promise<Person>;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

export function createProviderUsers({ read, changePerson, now }: ProviderUsersDeps): ProviderUsers {
  return {
    async recordSignIn(user) {
      const id = providerPersonIdOf(user.id);
      const roles = [...user.roles].sort();
      const listed = refuseIfLeft(await read(id));
      if ((listed?.roles ?? []).join() === roles.join()) return;
      const name = user.name.slice(0, columnWidths.name).toWellFormed();
      const blank = { party: undefined, formerParties: [], invitation: undefined, leftAt: undefined };
      await changePerson(user, listed === undefined ? "staff-joined" : "staff-roles-changed", (people) => {
        const current = refuseIfLeft(people.find((person) => person.id === id));
        return { ...(current ?? { ...blank, id, name, addedAt: now() }), roles };
      });
    },

    async readmit(actor, id) {
      const person = await read(id);
      if (person === undefined || providerOf(person) === undefined)
        throw new AttestryError("NOT_FOUND", "No user of single sign-on has this id. Invite anybody else again.");
      if (person.leftAt === undefined) return person;
      return changePerson(actor, "staff-readmitted", () => ({ ...person, leftAt: undefined }));
    },
  };
}

function refuseIfLeft(person: Person | undefined): Person | undefined {
  if (person?.leftAt === undefined) return person;
  throw new AttestryError("POLICY_FORBIDDEN", undefined, { data: { why: `${person.name} has left` } });
}

/** @throws MALFORMED_REQUEST for a provider's user, whose roles and sign-in are not the notary's to change */
export function requirePasskeyUser(person: Person): Person {
  if (providerOf(person) === undefined) return person;
  const message = `${person.name} signs in through a provider, which gives their roles. Change those there, or record that they have left.`;
  throw new AttestryError("MALFORMED_REQUEST", message);
}

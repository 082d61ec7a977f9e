/** A member of staff: their row, name and roles. */
import { AttestryError, tidyText } from "@attestry/core";
import type { RegisterParty } from "@attestry/core/register";
import type { AccessRow } from "../access-schema.ts";
import { normalizeCaseNumber } from "../case-number.ts";
import type { PrincipalRef } from "../principal.ts";
import { isRole, localPrincipal, type Principal, type Role } from "../roles.ts";
import { hashSecret } from "../secrets.ts";

export interface Person {
  /** Not a secret. */
  readonly id: string;
  /** Unique among those who have not left. Empty for a first administrator who has not given it yet. `PROVIDER:NAME` for a user of single sign-on. */
  readonly name: string;
  /** Each is a role, `role:register` or `role:case`. */
  readonly roles: readonly string[];
  /** The thumbprint of their passkey, which is also their key in registers. */
  readonly party: RegisterParty | undefined;
  /** The passkeys that they had before. None of them ever signs in again. */
  readonly formerParties: readonly RegisterParty[];
  readonly invitation: PendingInvitation | undefined;
  /** Whole seconds of Unix time, as all times here. */
  readonly addedAt: number;
  readonly leftAt: number | undefined;
}

interface PendingInvitation {
  /** SHA-256 of the link's secret, in hexadecimal. */
  readonly secretHash: string;
  /** The id of the person who made the link, and so has seen it; undefined if that was no member of staff. */
  readonly invitedBy: string | undefined;
  readonly expiresAt: number;
}

const splitWords = (text: string): string[] => text.split(" ").filter((word) => word !== "");

export function personFromRow(row: AccessRow<"people">): Person {
  const { id, name, invitation: secretHash, invited_by: invitedBy, expires_at: expiresAt } = row;
  return {
    id,
    name,
    roles: splitWords(row.roles),
    party: row.party ?? undefined,
    formerParties: splitWords(row.former_parties),
    invitation:
      secretHash === null || expiresAt === null
        ? undefined
        : { secretHash, invitedBy: invitedBy ?? undefined, expiresAt },
    addedAt: row.added_at,
    leftAt: row.left_at ?? undefined,
  };
}

export function toPersonRow({ id, name, roles, invitation, ...person }: Person): AccessRow<"people"> {
  return {
    id,
    name,
    roles: roles.join(" "),
    party: person.party ?? null,
    former_parties: person.formerParties.join(" "),
    invitation: invitation?.secretHash ?? null,
    invited_by: invitation?.invitedBy ?? null,
    expires_at: invitation?.expiresAt ?? null,
    added_at: person.addedAt,
    left_at: person.leftAt ?? null,
  };
}

/** The id of the OpenID provider through which the person signs in; undefined for staff with passkeys. */
export function providerOf({ name }: Pick<Person, "name">): string | undefined {
  return name.includes(":") ? name.split(":")[0] : undefined;
}

/**
 * The id of a provider's user in the list of staff. It is derived from the user's whole name, which may be too long to
 * fit into a row.
 */
export const providerPersonIdOf = (name: string): string => hashSecret(`sso ${name}`).slice(0, 16);

/** The principal's id in the list of staff; undefined for kinds that are never listed there. */
export function personIdOf({ kind, id }: PrincipalRef): string | undefined {
  if (kind === "sso") return providerPersonIdOf(id);
  return kind === "person" ? id : undefined;
}

/** Whether they can sign in, and manage the others. */
export function isAdministrator({ party, roles }: Person): boolean {
  return party !== undefined && roles.includes("administrator");
}

const staffRoles: readonly Role[] = ["reader", "creator", "custodian", "administrator", "auditor", "registrar"];
const registerRoles: readonly Role[] = ["registrar", "auditor"];
const caseRoles: readonly string[] = ["reader", "custodian"];

/** Returns the roles without repetitions. @throws MALFORMED_REQUEST */
export function parseRoles(input: readonly string[], registers: readonly string[]): string[] {
  const malformedError = (text: string): AttestryError => new AttestryError("MALFORMED_REQUEST", text);
  const normalized = input.map((roleText) => {
    const [role, caseNumber] = splitRole(roleText);
    if (caseNumber === undefined || !caseRoles.includes(role)) return roleText;
    if (normalizeCaseNumber(caseNumber) === "")
      throw malformedError(`Give the case's number after the colon, like ${role}:2026-1187.`);
    return `${role}:${normalizeCaseNumber(caseNumber)}`;
  });
  for (const roleText of normalized) {
    const [role, register] = splitRole(roleText);
    if (!isRole(role) || !staffRoles.includes(role))
      throw malformedError(`People's roles are ${staffRoles.join(", ")}; not "${roleText}".`);
    // `reader:land` is a mistake, not a case.
    if (register === undefined || (caseRoles.includes(role) && !registers.includes(register))) continue;
    if (!registerRoles.includes(role))
      throw malformedError(
        `Only ${registerRoles.join(" and ")} can be limited to a register, and reader and custodian to a case; not "${role}".`,
      );
    if (!registers.includes(register))
      throw malformedError(`There is no register "${register}". This notary keeps ${registers.join(", ") || "none"}.`);
  }
  return [...new Set(normalized)];
}

function splitRole(text: string): readonly [role: string, register: string | undefined] {
  const colonIndex = text.indexOf(":");
  return colonIndex < 0 ? [text, undefined] : [text.slice(0, colonIndex), text.slice(colonIndex + 1)];
}

/** A role that this version does not know allows nothing. */
export function principalOfPerson({ id, name, roles: roleTexts }: Person): Principal {
  const parts = roleTexts.map(splitRole);
  const scoped = parts.flatMap(([role, scope]) => (isRole(role) && scope !== undefined ? [{ role, scope }] : []));
  const limited = scoped.flatMap(({ role, scope }) =>
    registerRoles.includes(role) ? [{ role, register: scope }] : [],
  );
  const cases = scoped.flatMap(({ role, scope }) => (caseRoles.includes(role) ? [{ role, caseNumber: scope }] : []));
  return {
    kind: "person",
    id,
    name,
    roles: new Set(roleTexts.filter(isRole)),
    registerRoles: limited,
    caseRoles: cases,
  };
}

/** Whether two names could be taken for one another. */
export function isSameName(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}

/**
 * Tidies and checks a person's name. It must have no colon and no bracket, because the names of OpenID users have a
 * colon, and the notary's own names have a bracket.
 * @throws MALFORMED_REQUEST
 */
export function parseName(text: string): string {
  const name = tidyText(text).replaceAll(/ +/g, " ");
  if (/^[^\p{C}\u2028\u2029:()]{1,64}$/u.test(name) && !isSameName(name, localPrincipal.name)) return name;
  const message = `A name has 1 to 64 characters on one line, without colons and brackets, and is not "${localPrincipal.name}".`;
  throw new AttestryError("MALFORMED_REQUEST", message);
}

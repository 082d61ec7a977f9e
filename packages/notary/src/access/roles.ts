/**
 * Roles and permissions, and the principal of a request. Nothing else in the server decides whether somebody may do
 * something.
 */
import {
  type AccountKind,
  accountKindOf,
  localName,
  ownerKeyOf,
  type PrincipalRef,
  type SignInMethod,
} from "./principal.ts";

export const roles = [
  "reader",
  "creator",
  "custodian",
  "administrator",
  "auditor",
  "registrar",
  "device",
  "issuer",
] as const;
export type Role = (typeof roles)[number];

export const permissions = [
  "object:read",
  "object:download",
  "object:upload",
  "object:store",
  "object:export",
  "object:hold",
  "object:classify",
  "object:erase",
  "class:read",
  "vault:manage",
  "custody:read",
  "issuer:manage",
  "access:manage",
  "action:read",
  "audit:run",
  "register:read",
  "register:decide",
  "register:appoint",
  "register:configure",
  "device:read",
  "device:report",
  "guard:read",
  "guard:acknowledge",
  "entry:notarize",
  "feed:read",
  "feed:decide",
] as const;
export type Permission = (typeof permissions)[number];

/**
 * Separation of duties: administrators grant access and read no records; custodians keep records and grant no access;
 * registrars decide on registers and appoint nobody; auditors check everything and change nothing. An issuer stores
 * only what it notarizes, and without `object:read` downloads only what it has stored.
 */
const permissionsByRole: Readonly<Record<Role, ReadonlySet<Permission>>> = {
  reader: new Set(["object:read", "object:download"]),
  creator: new Set(["object:upload", "object:store", "class:read"]),
  custodian: new Set([
    "object:read",
    "object:download",
    "object:upload",
    "object:store",
    "object:export",
    "object:hold",
    "object:classify",
    "object:erase",
    "class:read",
    "custody:read",
    "feed:read",
    "feed:decide",
  ]),
  administrator: new Set([
    "class:read",
    "vault:manage",
    "issuer:manage",
    "access:manage",
    "action:read",
    "audit:run",
    "register:appoint",
    "register:configure",
    "device:read",
    "guard:read",
    "feed:read",
  ]),
  auditor: new Set([
    "class:read",
    "custody:read",
    "action:read",
    "audit:run",
    "register:read",
    "device:read",
    "guard:read",
    "feed:read",
  ]),
  registrar: new Set([
    "register:read",
    "register:decide",
    "register:configure",
    "guard:read",
    "guard:acknowledge",
    "feed:read",
    "feed:decide",
  ]),
  device: new Set(["object:upload", "object:store", "class:read", "device:report"]),
  issuer: new Set(["entry:notarize", "object:upload", "object:download", "class:read"]),
};

/** Who makes a request, with an account. */
export interface Principal extends PrincipalRef {
  readonly kind: AccountKind;
  /** For people to read. A token can have a person's name, so never compare it. */
  readonly name: string;
  readonly roles: ReadonlySet<Role>;
  /** Roles that count only in one register. */
  readonly registerRoles?: readonly { readonly role: Role; readonly register: string }[];
  /** Roles that count only for the exhibits of one case, by its folded number. */
  readonly caseRoles?: readonly { readonly role: Role; readonly caseNumber: string }[];
  /**
   * The key in registers of the passkey that opened this request's session. Only `Sessions.find` sets it: a token, a
   * link or a provider proves no key, whoever it names.
   */
  readonly sessionParty?: string | undefined;
}

/** A role that is limited to a case neither adds records nor destroys them. */
const deniedToCaseRoles: readonly Permission[] = ["object:upload", "object:store", "object:erase"];

/** The folded numbers of the cases in which a limited role gives the principal that permission. */
export function permittedCaseNumbers({ caseRoles = [] }: Principal, permission: Permission): string[] {
  if (deniedToCaseRoles.includes(permission)) return [];
  return caseRoles.filter(({ role }) => permissionsByRole[role].has(permission)).map(({ caseNumber }) => caseNumber);
}

/** The principal with the roles that count in a request about that register. */
export function withRegisterRoles(principal: Principal, register: string | undefined): Principal {
  const registerRoles =
    principal.registerRoles?.filter((limitedRole) => limitedRole.register === register).map(({ role }) => role) ?? [];
  return registerRoles.length === 0
    ? principal
    : { ...principal, roles: new Set([...principal.roles, ...registerRoles]) };
}

/** Whether any of the principal's roles has the permission. */
export function can(principal: Pick<Principal, "roles">, permission: Permission): boolean {
  return [...principal.roles].some((role) => permissionsByRole[role].has(permission));
}

/** All permissions of a principal, in the order of `permissions`. */
export function permissionsOf(principal: Pick<Principal, "roles">): Permission[] {
  return permissions.filter((permission) => can(principal, permission));
}

export function isRole(text: unknown): text is Role {
  return (roles as readonly unknown[]).includes(text);
}

/**
 * Anybody with access to the data folder has its keys, so the local administrator has every role: refusing some would
 * protect nothing, and the first run on a local machine needs no configuration.
 */
export const localPrincipal: Principal = createLocalPrincipal(localName, roles);

/** The notary itself, or a command on its machine. */
export function createLocalPrincipal(name: string, heldRoles: readonly Role[] = []): Principal {
  return { kind: "local", id: name, name, roles: new Set(heldRoles) };
}

/** The actor of an action that is recorded on behalf of somebody who is known only from a stored name. */
export function createAbsentPrincipal(name: string, method: SignInMethod): Principal {
  return { kind: accountKindOf(name, method), id: "", name, roles: new Set() };
}

/**
 * The principal's name with its kind, as custody events and papers show it (docs/format/custody.md). No person's name has
 * a bracket or a colon, so a token never reads as a person.
 */
export function labelOf({ kind, name, roles: heldRoles }: Principal): string {
  if (kind !== "token" && kind !== "certificate") return name;
  const isDevice = heldRoles.size === 1 && heldRoles.has("device");
  return `${name} (${isDevice ? "device" : kind})`;
}

/** The name in a label of `labelOf`, if that is a device's. */
export const deviceNameOfLabel = (label: string): string | undefined => /^(.+) \(device\)$/.exec(label)?.[1];

/** Whether a label of `labelOf` is a program's, and not a person's. */
export const isProgramLabel = (label: string): boolean => / \((token|certificate|device)\)$/.test(label);

/** @param owner from `ownerKeyOf`; or a bare name, which a stored upload or export may have */
export function isOwner(principal: Principal, owner: string): boolean {
  return owner === ownerKeyOf(principal) || owner === principal.name;
}

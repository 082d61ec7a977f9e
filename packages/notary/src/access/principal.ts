/** Whoever a request can come from. Principals are told apart by kind and id, never by a name. */

/**
 * The kinds that hold roles:
 *
 * | kind | is | id |
 * |---|---|---|
 * | `local` | `admin.token`, or the notary itself | its fixed name |
 * | `operator` | a session from the one-time link of `admin.token` | `administrator` |
 * | `person` | a member of staff | their id in the list of staff |
 * | `sso` | a user of an OpenID provider | `PROVIDER:NAME`, which the provider vouches for |
 * | `token`, `certificate` | a program or a device | its id in the list of tokens |
 */
export type AccountKind = "local" | "operator" | "person" | "sso" | "token" | "certificate";

/**
 * The other kinds hold no role:
 *
 * | kind | is | id |
 * |---|---|---|
 * | `key` | a passkey or key file that signs a pass, an approval or an answer in a register | its thumbprint |
 * | `invitation` | the link with which a member of staff makes a passkey | that person's id |
 * | `enrollment-code` | the code with which a device enrolls | the code's hash |
 * | `disclosure-link` | a disclosure's link, and the sessions that it opens | the disclosure's id |
 */
export type PrincipalKind = AccountKind | "key" | "invitation" | "enrollment-code" | "disclosure-link";

export interface PrincipalRef {
  readonly kind: PrincipalKind;
  readonly id: string;
}

/** How an account signed in, as recorded actions and stored rows say it (docs/format/administration.md). */
export type SignInMethod = "token" | "certificate" | "session" | "local";

export function isSamePrincipal(a: PrincipalRef, b: PrincipalRef): boolean {
  return a.kind === b.kind && a.id === b.id;
}

export function signInMethodOf(kind: AccountKind): SignInMethod {
  return kind === "operator" || kind === "person" || kind === "sso" ? "session" : kind;
}

/** The name of whoever holds `admin.token`. No person and no token can have it. */
export const localName = "administrator";

/** The kind of an account of which a record has only the name and the method. No person's name has a colon. */
export function accountKindOf(name: string, method: SignInMethod): AccountKind {
  if (method !== "session") return method;
  if (name === localName) return "operator";
  return name.includes(":") ? "sso" : "person";
}

/** Marks what only this principal may continue, such as an upload. No name begins with a bracket. */
export function ownerKeyOf({ kind, id }: PrincipalRef): string {
  return `(${kind} ${id})`;
}

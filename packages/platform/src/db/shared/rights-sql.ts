/** What giving rights to a role needs from each kind of database. */

export const missingPrivilegeMessage =
  "The database user lacks a privilege. Run attestry grant as the database's owner (docs/set-up/storage.md#postgresql).";

/** The roles to give rights to. SQL Server calls them users. */
export interface GrantRoles {
  /** The role of running notaries. */
  readonly notary?: string | undefined;
  /** The role of audits, which only read. */
  readonly auditor?: string | undefined;
}

/**
 * Where a role's right comes from: the `owner`, who can revoke it; a role of which it is a `member`; `public`; a role
 * with the `option` to pass the right on; or a grant on the whole `database`.
 */
export type RightSource = "owner" | "member" | "public" | "option" | "database";

/** A row of `listRights`. `table` is null for the schema; `other` names the role behind `member` and `option`. */
export type RightRow = readonly [right: string, table: string | null, source: RightSource, other: string];

export interface RightsSql {
  /** A query with one row for each table of the schema `attestry`: its name. */
  readonly listTables: string;
  /** A query with one row: 1 if this login may give every right, else 0. */
  readonly mayGrant: string;
  /** A query with a role's name as its value. No row if there is no such role; 1 if it is owner or administrator, else 0. */
  readonly findRole: string;
  /** A query with two roles' names as its values, and one row: 1 if the first is a member of the second. */
  readonly isMember: string;
  /** A query with a role's name as its value: a `RightRow` for each of its rights on the schema and its tables. */
  readonly listRights: string;
  /** The schema `attestry`, as GRANT and REVOKE name it. */
  readonly schema: string;
  /** The statements around a script that has its whole effect or none. */
  readonly transaction: { readonly begin: readonly string[]; readonly commit: string };
  /** A role's name as an identifier. */
  quote(name: string): string;
  /** The statement that creates a role. This and the functions below take the quoted name. */
  createRole(role: string): string;
  /** The statements that let a role read every table and add rows to it. */
  grantToNotary(role: string): string[];
  /** The statements that let a role audit. */
  grantToAuditor(role: string): string[];
}

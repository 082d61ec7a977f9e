/** `@attestry/server/internal/grant`: gives a shared database's roles the rights that the schemas declare. */
import { AttestryError } from "@attestry/core";
import type { Database, GrantRoles, Querier, RightRow, RightSource, RightsSql } from "@attestry/platform/internal/db";
import { postgresRights } from "@attestry/platform/internal/postgres";
import {
  listMissingSnapshotOptions,
  snapshotsOffProblem,
  snapshotsOffRemedy,
  sqlServerRights,
} from "@attestry/platform/internal/sqlserver";
import { sharedSchemas } from "../all-schemas.ts";

export { openSharedDatabase } from "@attestry/platform/internal/db";

export interface GrantOptions extends GrantRoles {
  /** Changes nothing, and so needs no login as the owner. */
  readonly isDryRun?: boolean | undefined;
}

export interface Privilege {
  /** Such as INSERT. */
  readonly right: string;
  /** Null for the schema. */
  readonly table: string | null;
}

export interface GrantResult {
  /** The statements, as a script that an administrator can run. */
  readonly script: string[];
  /** The rights that the statements take away. */
  readonly revoked: (Privilege & { readonly role: string })[];
}

/**
 * Leaves the roles with exactly their rights on the tables that exist, or changes nothing.
 * @throws USAGE when there are no tables, the login is not their owner, or a role is missing or would keep too much;
 *   UNAVAILABLE_STORAGE
 */
export function grantRights(database: Database, options: GrantOptions): Promise<GrantResult> {
  const { notary: notaryRole, auditor: auditorRole, isDryRun = false } = options;
  const sql = database.kind === "postgres" ? postgresRights : sqlServerRights;
  return database.transaction(async (querier) => {
    const tables = (await querier.query(sql.listTables)).map(([name]) => String(name));
    if (!tables.includes("entry")) throw new AttestryError("USAGE", noTablesMessage);
    if (!isDryRun && (await querier.query(sql.mayGrant))[0]?.[0] !== 1)
      throw new AttestryError("USAGE", notOwnerMessage);
    const roles = [notaryRole, auditorRole].filter((role) => role !== undefined);
    const statements: string[] = [];
    const revoked: GrantResult["revoked"] = [];
    for (const role of roles) {
      await checkRole(querier, sql, role);
      const quotedRole = sql.quote(role);
      for (const { right, table } of await findExcessRights(querier, sql, role, role === notaryRole)) {
        revoked.push({ role, right, table });
        statements.push(
          `REVOKE ${right} ON ${table === null ? sql.schema : `attestry.${sql.quote(table)}`} FROM ${quotedRole}`,
        );
      }
      if (role === notaryRole)
        statements.push(...sql.grantToNotary(quotedRole), ...grantChangeStatements(tables, quotedRole));
      else statements.push(...sql.grantToAuditor(quotedRole));
    }
    // The rights that the auditor would get this way may not exist yet.
    if (
      notaryRole !== undefined &&
      auditorRole !== undefined &&
      (await querier.query(sql.isMember, [auditorRole, notaryRole]))[0]?.[0] === 1
    )
      throw excessRightsError(sql.quote(auditorRole), "a notary's rights", hints.member(sql.quote(notaryRole)));
    if (!isDryRun) {
      for (const statement of statements) await querier.query(statement);
      // A REVOKE that does not match the grantor succeeds, and takes nothing away.
      for (const role of roles) {
        const remaining = await findExcessRights(querier, sql, role, role === notaryRole);
        if (remaining.length > 0) throw excessRightsError(sql.quote(role), describeRights(remaining), hints.owner(""));
      }
    }
    const script = [...sql.transaction.begin, ...statements, sql.transaction.commit].map((text) => `${text};`);
    return { script, revoked };
  });
}

/** What else the owner must do, as lines of SQL that begin with a comment; none if all is set. */
export async function listSetUpAdvice(database: Database): Promise<string[]> {
  const statements = await listMissingSnapshotOptions(database);
  return statements.length === 0 ? [] : [`-- ${snapshotsOffProblem} ${snapshotsOffRemedy}`, ...statements];
}

/** Such as "DELETE on attestry.peer; INSERT on 12 tables". */
export function describeRights(rights: readonly Privilege[]): string {
  const descriptions = [...Map.groupBy(rights, ({ right }) => right)].map(([right, group]) => {
    const tables = group.map(({ table }) => table);
    if (tables.includes(null)) return `${right} on the schema attestry`;
    return `${right} on ${tables.length > 1 ? `${tables.length} tables` : `attestry.${tables[0]}`}`;
  });
  return descriptions.join("; ");
}

const noTablesMessage =
  "This user finds no tables of a notary in the database. Start a notary once as the database's owner, which creates them. Then run attestry grant as the owner.";
const notOwnerMessage =
  "This user does not own the schema attestry and all its tables. Put an address with the owner's login into ATTESTRY_DATABASE, which overrides a folder's settings. Or add --dry-run, and give the SQL to the database's administrator.";

const hints: Readonly<Record<RightSource, (otherRole: string) => string>> = {
  owner: () => "Have the database's administrator revoke that.",
  member: (otherRole) => `It is a member of ${otherRole}. Have the database's administrator end that membership.`,
  public: () => "That was granted to PUBLIC, which means every role. Revoke it from PUBLIC.",
  option: (otherRole) =>
    `The role ${otherRole} may pass that on. Revoke it from ${otherRole}, with CASCADE, which also takes it from those who got it that way.`,
  database: () => "That was granted on the whole database. Revoke it there.",
};

function excessRightsError(role: string, rights: string, hint: string): AttestryError {
  return new AttestryError(
    "USAGE",
    `Nothing was changed, because the role ${role} would still have ${rights}. ${hint}`,
  );
}

/** @throws USAGE when the role is missing, or is owner or administrator */
async function checkRole(querier: Querier, sql: RightsSql, name: string): Promise<void> {
  const role = sql.quote(name);
  const [found] = await querier.query(sql.findRole, [name]);
  if (found === undefined) {
    const hint = `Check the spelling, or have the administrator create it: ${sql.createRole(role)}`;
    throw new AttestryError("USAGE", `The database has no role ${role}. ${hint}`);
  }
  if (found[0] === 0) return;
  const hint =
    "Name a role that is neither owner nor administrator, nor a member of such a role. A role that may create roles counts as an administrator.";
  throw new AttestryError("USAGE", `The role ${role} can change or delete the log's entries. ${hint}`);
}

/** The rights that the role has and does not need. @throws USAGE when the owner cannot simply revoke one of them */
async function findExcessRights(
  querier: Querier,
  sql: RightsSql,
  role: string,
  isNotary: boolean,
): Promise<Privilege[]> {
  const excessRights = ((await querier.query(sql.listRights, [role])) as RightRow[])
    .map(([right, table, source, otherRole]) => ({ right, table, source, hint: hints[source](sql.quote(otherRole)) }))
    .filter((privilege) => !isRightNeeded(privilege, isNotary));
  const hint = excessRights.find(({ source }) => source !== "owner")?.hint;
  if (hint === undefined) return excessRights;
  throw excessRightsError(
    sql.quote(role),
    describeRights(excessRights.filter((privilege) => privilege.hint === hint)),
    hint,
  );
}

/** What a notary may do to each table's rows, besides reading and adding them. */
const allowedChanges: ReadonlyMap<string | null, readonly string[]> = new Map(
  sharedSchemas
    .flatMap(({ tables }) => Object.entries(tables))
    .map(([name, { allowedChanges, sharedName = name }]) => [sharedName, allowedChanges]),
);

function isRightNeeded({ right, table }: Privilege, isNotary: boolean): boolean {
  const writeRights = isNotary ? ["INSERT", ...(allowedChanges.get(table) ?? [])] : [];
  return ["USAGE", "SELECT", ...writeRights].includes(right);
}

/** The statements that let the notary change the rows that may change. */
function grantChangeStatements(existingTables: readonly (string | null)[], role: string): string[] {
  return [...allowedChanges].flatMap(([table, rights]) =>
    rights.length > 0 && existingTables.includes(table)
      ? `GRANT ${rights.join(", ")} ON attestry.${table} TO ${role}`
      : [],
  );
}

/** `@attestry/server/internal/grant`: gives a shared database's roles the rights that the schemas declare. */
import { AttestryError } from "@attestry/core";
import { postgresRights } from "../../db/postgres/rights.ts";
import type { Database, Querier } from "../../db/shared/database.ts";
import type { RightsSql, Roles } from "../../db/shared/rights.ts";
import { sqlServerRights } from "../../db/sqlserver/rights.ts";
import { sharedSchemas } from "../schemas.ts";

export { openSharedDatabase } from "../../db/storage.ts";

export interface GrantOptions extends Roles {
  /** Changes nothing, and so needs no login as the owner. */
  readonly isDryRun?: boolean | undefined;
}

/**
 * Gives the roles their rights on the tables that exist, all or none. It takes no right away.
 * @returns The statements, as a script that an administrator can run.
 * @throws USAGE when there are no tables, the login is not their owner, or a role is missing or can change entries;
 *   UNAVAILABLE_STORAGE
 */
export function grantRights(database: Database, options: GrantOptions): Promise<string[]> {
  const { notary, auditor, isDryRun = false } = options;
  const sql = database.kind === "postgres" ? postgresRights : sqlServerRights;
  return database.transaction(async (on) => {
    const tables = (await on.query(sql.listTables)).map(([name]) => String(name));
    if (!tables.includes("entry")) throw new AttestryError("USAGE", noTables);
    if (!isDryRun && (await on.query(sql.mayGrant))[0]?.[0] !== 1) throw new AttestryError("USAGE", notOwner);
    const grants: string[] = [];
    if (notary !== undefined) {
      const role = await findRole(on, sql, notary);
      grants.push(...sql.forNotary(role), ...forChanges(tables, role));
    }
    if (auditor !== undefined) grants.push(...sql.forAuditor(await findRole(on, sql, auditor)));
    if (!isDryRun) for (const grant of grants) await on.query(grant);
    return [...sql.transaction.begin, ...grants, sql.transaction.commit].map((statement) => `${statement};`);
  });
}

const noTables =
  "This user finds no tables of a notary in the database. Start a notary once as the database's owner, which creates them. Then run attestry grant as the owner.";
const notOwner =
  "This user does not own the schema attestry and all its tables. Put the database's owner into the address. Or add --dry-run, and give the SQL to the database's administrator.";

/** The role's name, quoted. @throws USAGE */
async function findRole(on: Querier, sql: RightsSql, name: string): Promise<string> {
  const role = sql.quote(name);
  const [found] = await on.query(sql.findRole, [name]);
  if (found === undefined) {
    const cure = `Check the spelling, or have the administrator create it: ${sql.createRole(role)}`;
    throw new AttestryError("USAGE", `The database has no role ${role}. ${cure}`);
  }
  if (found[0] === 0) return role;
  const cure = "Name a role that is neither owner nor administrator, or revoke its rights on attestry.entry.";
  throw new AttestryError("USAGE", `The role ${role} can change or delete the log's entries. ${cure}`);
}

/** The statements that let the notary change the rows that may change. */
function forChanges(existing: readonly string[], role: string): string[] {
  return sharedSchemas
    .flatMap(({ tables }) => Object.entries(tables))
    .flatMap(([name, { may, sharedName = name }]) =>
      may.length > 0 && existing.includes(sharedName)
        ? `GRANT ${may.join(", ")} ON attestry.${sharedName} TO ${role}`
        : [],
    );
}

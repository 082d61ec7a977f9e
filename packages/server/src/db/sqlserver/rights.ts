/** Giving rights in SQL Server (Transact-SQL, "GRANT" and "Security functions"). */
import type { RightsSql } from "../shared/rights.ts";

export const sqlServerRights: RightsSql = {
  listTables: "SELECT name FROM sys.tables WHERE schema_id = SCHEMA_ID('attestry')",
  mayGrant: "SELECT HAS_PERMS_BY_NAME(QUOTENAME(DB_NAME()), 'DATABASE', 'CONTROL')",
  // Every user is a member of `public`, so it does not count as a role.
  findRole: `SELECT CASE WHEN name = 'dbo' OR 1 IN (IS_ROLEMEMBER('db_owner', name), IS_ROLEMEMBER('db_datawriter', name))
    THEN 1 ELSE 0 END FROM sys.database_principals WHERE name = @1 AND name <> 'public'`,
  transaction: { begin: ["SET XACT_ABORT ON", "BEGIN TRANSACTION"], commit: "COMMIT TRANSACTION" },
  quote: (name) => `[${name.replaceAll("]", "]]")}]`,
  createRole: (role) => `CREATE USER ${role} (for an identity of Entra ID, add FROM EXTERNAL PROVIDER)`,
  forNotary: (role) => [
    `GRANT SELECT, INSERT ON SCHEMA::attestry TO ${role}`,
    `GRANT EXECUTE ON TYPE::attestry.list TO ${role}`,
  ],
  forAuditor: (role) => [
    `GRANT SELECT ON SCHEMA::attestry TO ${role}`,
    `GRANT EXECUTE ON TYPE::attestry.list TO ${role}`,
    `GRANT VIEW DEFINITION TO ${role}`, // to see security policies, which may be in any schema
  ],
};

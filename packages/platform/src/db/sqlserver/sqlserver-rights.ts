/** Giving rights in SQL Server (Transact-SQL, "GRANT" and "Security functions"). */
import type { RightsSql } from "../shared/rights-sql.ts";

export const sqlServerRights: RightsSql = {
  listTables: "SELECT name FROM sys.tables WHERE schema_id = SCHEMA_ID('attestry')",
  mayGrant: "SELECT HAS_PERMS_BY_NAME(QUOTENAME(DB_NAME()), 'DATABASE', 'CONTROL')",
  // Every user is a member of `public`, so it does not count as a role.
  findRole: `SELECT CASE WHEN name = 'dbo' OR 1 IN (IS_ROLEMEMBER('db_owner', name), IS_ROLEMEMBER('db_datawriter', name),
    IS_ROLEMEMBER('db_ddladmin', name)) THEN 1 ELSE 0 END FROM sys.database_principals WHERE name = @1 AND name <> 'public'`,
  isMember: "SELECT IS_ROLEMEMBER(@2, @1)",
  // The classes are 0 for the database, 1 for a table, 3 for a schema. The state W is a grant with the grant option.
  listRights: `SELECT DISTINCT CASE WHEN p.state = 'W' THEN 'GRANT OPTION FOR ' ELSE '' END + p.permission_name, t.name,
      CASE WHEN g.name = 'public' THEN 'public' WHEN g.name <> @1 THEN 'member' WHEN p.class = 0 THEN 'database'
        WHEN p.state = 'W' THEN 'option' ELSE 'owner' END, g.name
    FROM sys.database_permissions AS p JOIN sys.database_principals AS g ON g.principal_id = p.grantee_principal_id
      LEFT JOIN sys.tables AS t ON p.class = 1 AND t.object_id = p.major_id
    WHERE p.state IN ('G', 'W') AND (g.name IN (@1, 'public') OR IS_ROLEMEMBER(g.name, @1) = 1)
      AND (t.schema_id = SCHEMA_ID('attestry') OR (p.class = 3 AND p.major_id = SCHEMA_ID('attestry')) OR (p.class = 0
        AND p.permission_name IN ('INSERT', 'UPDATE', 'DELETE', 'ALTER', 'ALTER ANY SCHEMA', 'CONTROL', 'TAKE OWNERSHIP')))`,
  schema: "SCHEMA::attestry",
  transaction: { begin: ["SET XACT_ABORT ON", "BEGIN TRANSACTION"], commit: "COMMIT TRANSACTION" },
  quote: (name) => `[${name.replaceAll("]", "]]")}]`,
  createRole: (role) => `CREATE USER ${role} (for an identity of Entra ID, add FROM EXTERNAL PROVIDER)`,
  grantToNotary: (role) => [
    `GRANT SELECT, INSERT ON SCHEMA::attestry TO ${role}`,
    `GRANT EXECUTE ON TYPE::attestry.list TO ${role}`,
  ],
  grantToAuditor: (role) => [
    `GRANT SELECT ON SCHEMA::attestry TO ${role}`,
    `GRANT EXECUTE ON TYPE::attestry.list TO ${role}`,
    `GRANT VIEW DEFINITION TO ${role}`, // to see security policies, which may be in any schema
  ],
};

/** Giving rights in PostgreSQL (PostgreSQL 18, §5.8: privileges). */
import type { RightsSql } from "../shared/rights-sql.ts";

const tablesFromClause = `pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
  WHERE n.nspname = 'attestry' AND c.relkind IN ('r', 'p')`;

// MEMBER also counts roles whose rights are not inherited, since SET ROLE gives them. The grantee 0 is PUBLIC.
const listRightsSql = `WITH me AS (SELECT oid FROM pg_catalog.pg_roles WHERE rolname::text = $1),
  tables AS (SELECT c.oid, c.relname::text AS name, c.relowner AS owner, c.relacl AS acl FROM ${tablesFromClause}),
  granted AS (SELECT name, owner, a.* FROM (
      SELECT name, owner, acl FROM tables
      UNION ALL SELECT name, owner, attacl FROM tables JOIN pg_catalog.pg_attribute ON attrelid = tables.oid AND NOT attisdropped
      UNION ALL SELECT NULL, nspowner, nspacl FROM pg_catalog.pg_namespace WHERE nspname = 'attestry'
    ) AS objects, aclexplode(acl) a),
  held AS (SELECT name, owner, grantor, grantee, unnest(ARRAY[privilege_type,
      CASE WHEN is_grantable THEN 'GRANT OPTION FOR ' || privilege_type END]) AS privilege FROM granted
    UNION ALL SELECT name, owner, owner, r.oid, privilege_type FROM tables, aclexplode(acldefault('r', owner)), pg_catalog.pg_roles r
      WHERE starts_with(r.rolname, 'pg_') AND has_table_privilege(r.oid, tables.oid, privilege_type)
        AND NOT has_table_privilege('public', tables.oid, privilege_type))
  SELECT privilege, name, source, pg_get_userbyid(other)::text FROM me, held h, LATERAL (
    SELECT CASE WHEN grantor = owner THEN 'owner' ELSE 'option' END, grantor WHERE grantee = me.oid
    UNION ALL SELECT 'option', me.oid WHERE grantee = me.oid AND starts_with(privilege, 'GRANT')
      AND EXISTS (SELECT FROM granted g WHERE g.grantor = me.oid AND g.name IS NOT DISTINCT FROM h.name)
    UNION ALL SELECT 'public', grantor WHERE grantee = 0
    UNION ALL SELECT 'member', roleid FROM pg_catalog.pg_auth_members
      WHERE member = me.oid AND pg_has_role(roleid, nullif(grantee, 0), 'MEMBER')
  ) AS sources (source, other) WHERE privilege IS NOT NULL GROUP BY 1, 2, 3, 4 ORDER BY 1, 2, 3, 4`;

export const postgresRights: RightsSql = {
  listTables: `SELECT c.relname::text FROM ${tablesFromClause}`,
  // Asked beforehand, because a GRANT by somebody who may not give the right can end with a mere warning.
  mayGrant: `SELECT bool_and(pg_has_role(c.relowner, 'USAGE') AND has_schema_privilege(n.oid, 'USAGE WITH GRANT OPTION'))::int
    FROM ${tablesFromClause}`,
  // Before PostgreSQL 16, a role that may create roles can make itself a member of the owner.
  // Compared as text: the type `name` would cut the value to 63 bytes, and so match another role.
  findRole: `SELECT EXISTS (SELECT FROM pg_catalog.pg_roles m, ${tablesFromClause} AND pg_has_role(r.oid, m.oid, 'MEMBER')
      AND (m.rolsuper OR m.rolcreaterole OR m.rolname IN ('pg_write_server_files', 'pg_execute_server_program')
        OR m.oid IN (c.relowner, n.nspowner, (SELECT datdba FROM pg_catalog.pg_database WHERE datname = current_database()))))::int
    FROM pg_catalog.pg_roles r WHERE r.rolname::text = $1`,
  isMember: "SELECT pg_has_role($1::name, $2::name, 'MEMBER')::int",
  listRights: listRightsSql,
  schema: "SCHEMA attestry",
  transaction: { begin: ["BEGIN"], commit: "COMMIT" },
  quote: (name) => `"${name.replaceAll('"', '""')}"`,
  createRole: (role) => `CREATE ROLE ${role} LOGIN PASSWORD '…'`,
  grantToNotary: (role) => [
    `GRANT USAGE ON SCHEMA attestry TO ${role}`,
    `GRANT SELECT, INSERT ON ALL TABLES IN SCHEMA attestry TO ${role}`,
  ],
  grantToAuditor: (role) => [
    `GRANT USAGE ON SCHEMA attestry TO ${role}`,
    `GRANT SELECT ON ALL TABLES IN SCHEMA attestry TO ${role}`,
  ],
};

/** Giving rights in PostgreSQL (PostgreSQL 18, §5.8: privileges). */
import type { RightsSql } from "../shared/rights.ts";

const tables = `pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
  WHERE n.nspname = 'attestry' AND c.relkind IN ('r', 'p')`;

export const postgresRights: RightsSql = {
  listTables: `SELECT c.relname::text FROM ${tables}`,
  // Asked beforehand, because a GRANT by somebody who may not give the right can end with a mere warning.
  mayGrant: `SELECT bool_and(pg_has_role(c.relowner, 'USAGE') AND has_schema_privilege(n.oid, 'USAGE WITH GRANT OPTION'))::int
    FROM ${tables}`,
  // Compared as text: the type `name` would cut the value to 63 bytes, and so match another role.
  findRole: `SELECT (SELECT pg_has_role(r.oid, c.relowner, 'MEMBER') OR has_table_privilege(r.oid, c.oid, 'DELETE, TRUNCATE')
      OR has_any_column_privilege(r.oid, c.oid, 'UPDATE') FROM ${tables} AND c.relname = 'entry')::int
    FROM pg_catalog.pg_roles r WHERE r.rolname::text = $1`,
  transaction: { begin: ["BEGIN"], commit: "COMMIT" },
  quote: (name) => `"${name.replaceAll('"', '""')}"`,
  createRole: (role) => `CREATE ROLE ${role} LOGIN PASSWORD '…'`,
  forNotary: (role) => [
    `GRANT USAGE ON SCHEMA attestry TO ${role}`,
    `GRANT SELECT, INSERT ON ALL TABLES IN SCHEMA attestry TO ${role}`,
  ],
  forAuditor: (role) => [
    `GRANT USAGE ON SCHEMA attestry TO ${role}`,
    `GRANT SELECT ON ALL TABLES IN SCHEMA attestry TO ${role}`,
  ],
};

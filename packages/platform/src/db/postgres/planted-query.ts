/**
 * What can change or hide the reads and writes of the notary's tables in PostgreSQL (PostgreSQL 18, §52: system
 * catalogs), in rows as `findForeignCode` reads them.
 */
export const plantedQuery = `
  WITH home AS (SELECT oid FROM pg_catalog.pg_namespace WHERE nspname = 'attestry'),
  own AS (SELECT c.*, c.relname::text AS "table", format('attestry.%I', c.relname) AS path
    FROM pg_catalog.pg_class c WHERE relnamespace = (SELECT oid FROM home) AND relkind IN ('r', 'p', 'v', 'm', 'f')),
  of_extension AS (SELECT objid FROM pg_catalog.pg_depend WHERE deptype = 'e')
  SELECT 1, 'trigger', tgname::text, "table", pg_get_triggerdef(t.oid) || E';\\n' || (
      SELECT prosrc FROM pg_catalog.pg_proc WHERE oid = tgfoid), format('DROP TRIGGER %I ON %s', tgname, path)
    FROM pg_catalog.pg_trigger t JOIN own ON own.oid = tgrelid WHERE NOT tgisinternal
  UNION ALL SELECT 2, 'rule', rulename::text, "table", pg_get_ruledef(r.oid), format('DROP RULE %I ON %s', rulename, path)
    FROM pg_catalog.pg_rewrite r JOIN own ON own.oid = ev_class WHERE ev_type <> '1'
  UNION ALL SELECT 3, 'policy', polname::text, "table",
      concat_ws(' WITH CHECK ', pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid)),
      format('DROP POLICY %I ON %s', polname, path)
    FROM pg_catalog.pg_policy JOIN own ON own.oid = polrelid
  UNION ALL SELECT 4, 'setting', 'row level security', "table", '',
      format('ALTER TABLE %s DISABLE ROW LEVEL SECURITY, NO FORCE ROW LEVEL SECURITY', path)
    FROM own WHERE relrowsecurity OR relforcerowsecurity
  UNION ALL SELECT 5, 'setting', 'unlogged', "table", '', format('ALTER TABLE %s SET LOGGED', path)
    FROM own WHERE relpersistence = 'u'
  UNION ALL SELECT 6, 'inheriting table', inhrelid::regclass::text, "table", '',
      format('ALTER TABLE %s NO INHERIT %s', inhrelid::regclass, path)
    FROM pg_catalog.pg_inherits JOIN own ON own.oid = inhparent WHERE relkind = 'r'
  UNION ALL SELECT 7, 'parent table', inhparent::regclass::text, "table", '',
      format('ALTER TABLE %s NO INHERIT %s', path, inhparent::regclass)
    FROM pg_catalog.pg_inherits JOIN own ON own.oid = inhrelid
    WHERE NOT relispartition AND inhparent NOT IN (SELECT oid FROM own)
  UNION ALL SELECT 8, 'foreign key', conname::text, "table", pg_get_constraintdef(k.oid),
      format('ALTER TABLE %s DROP CONSTRAINT %I', path, conname)
    FROM pg_catalog.pg_constraint k JOIN own ON own.oid = conrelid
    WHERE contype = 'f' AND (confrelid NOT IN (SELECT oid FROM own) OR confupdtype NOT IN ('a', 'r') OR confdeltype IN ('n', 'd'))
  UNION ALL SELECT 9, 'view', "table", "table", pg_get_viewdef(oid), format('DROP VIEW IF EXISTS %s CASCADE', path)
    FROM own WHERE relkind = 'v' AND oid NOT IN (SELECT objid FROM of_extension)
  UNION ALL SELECT 10, 'operator', oprname::text, '', oid::regoperator::text,
      format('DROP OPERATOR attestry.%s (%s, %s) CASCADE', oprname, coalesce(nullif(oprleft, 0)::regtype::text, 'NONE'), oprright::regtype)
    FROM pg_catalog.pg_operator WHERE oprnamespace = (SELECT oid FROM home) AND oid NOT IN (SELECT objid FROM of_extension)
  UNION ALL SELECT 11, 'function', proname::text, '', prosrc,
      format('DROP ROUTINE IF EXISTS attestry.%I(%s) CASCADE', proname, pg_get_function_identity_arguments(oid))
    FROM pg_catalog.pg_proc WHERE pronamespace = (SELECT oid FROM home) AND oid NOT IN (SELECT objid FROM of_extension)
  ORDER BY 1, 4, 3`;

/** Describes tables from PostgreSQL's catalogue, with a fixed number of queries however many there are. */
import { fallbackIf } from "@attestry/core/internal/fallback";
import { type PostgresRelation, withTreeSql } from "./postgres-locks.ts";
import { type PostgresSession, withSavepoint } from "./postgres-session.ts";
import {
  createContentColumn,
  type Definition,
  isTableFault,
  type Row,
  type Snapshot,
  type SourceColumn,
  type SourceTable,
} from "./snapshot.ts";

const viewDependenciesSql = `pg_depend d JOIN pg_rewrite r ON d.classid = 'pg_rewrite'::regclass AND r.oid = d.objid AND r.ev_type = '1'
  AND d.refclassid = 'pg_class'::regclass`;

/** As `withTreeSql`. In `above`, `id` is also each view that shows the table `root`; `shown` adds what those views read. */
export const withViewsSql: string = `${withTreeSql},
  above(root, id) AS (SELECT * FROM tree UNION SELECT root, ev_class FROM above JOIN (${viewDependenciesSql}) ON refobjid = id),
  shown(id) AS (SELECT id FROM above UNION SELECT refobjid FROM shown JOIN (${viewDependenciesSql}) ON ev_class = id)`;

const digestSql = (text: string): string => `encode(sha256(convert_to(${text}, 'SQL_ASCII')), 'hex')`;

/**
 * Each definition's table (null for none), kind, name, text and version. A version is made of object ids, so it stays
 * when something is renamed; a text stays when a dump is restored.
 * @param includesTexts whether texts are wanted, for which the server locks what they name
 */
function definitionsQuery(includesTexts: boolean): string {
  const textOrNull = (text: string): string => (includesTexts ? text : "NULL");
  const roles = "ARRAY(SELECT pg_get_userbyid(one) FROM unnest(polroles) one ORDER BY 1)";
  return `${withViewsSql},
    owners(root, id, suffix) AS (
      SELECT root, id, CASE WHEN root = id THEN '' ELSE ' ON ' || id::regclass END FROM tree UNION ALL
      SELECT NULL, id, ' ON ' || id::regclass FROM shown JOIN pg_class ON oid = id
      WHERE relkind IN ('v', 'm') AND id <> ALL ($1::oid[])),
    found(root, kind, name, text, version, class, object) AS (
      SELECT NULL::oid, 'view', id::regclass::text, concat_ws(' ', ${textOrNull("pg_get_viewdef(id)")}, reloptions),
        concat_ws(' ', ev_action, reloptions, ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = id AND attnum > 0 ORDER BY attnum)),
        r.tableoid, r.oid
      FROM shown JOIN pg_class c ON c.oid = id JOIN pg_rewrite r ON ev_class = id AND ev_type = '1'
      UNION ALL SELECT root, 'rule', rulename || suffix, concat_ws(' ', ${textOrNull("pg_get_ruledef(oid)")}, ev_enabled),
        concat_ws(' ', oid, ev_type, ev_enabled, is_instead, ev_qual, ev_action), r.tableoid, oid
      FROM owners JOIN pg_rewrite r ON ev_class = id AND ev_type <> '1'
      UNION ALL SELECT root, 'trigger', tgname || suffix, concat_ws(' ', ${textOrNull("pg_get_triggerdef(oid)")}, tgenabled),
        concat_ws(' ', tgfoid, tgtype, tgenabled, tgdeferrable, tginitdeferred, tgattr, tgargs, tgqual), t.tableoid, oid
      FROM owners JOIN pg_trigger t ON tgrelid = id
      WHERE CASE tgparentid WHEN 0 THEN NOT tgisinternal ELSE tgconstraint = 0 AND tgenabled <> (
        SELECT p.tgenabled FROM pg_trigger p WHERE p.oid = t.tgparentid) END
      UNION ALL SELECT root, 'policy', polname || suffix, concat_ws(' ', polcmd, polpermissive, ${roles},
          ${textOrNull("pg_get_expr(polqual, id)")}, 'check', ${textOrNull("pg_get_expr(polwithcheck, id)")}),
        concat_ws(' ', polcmd, polpermissive, polroles, polqual, 'check', polwithcheck), p.tableoid, oid
      FROM owners JOIN pg_policy p ON polrelid = id
      UNION ALL SELECT root, 'policy', 'ROW LEVEL SECURITY' || suffix, relforcerowsecurity::text, NULL, NULL, NULL
      FROM owners JOIN pg_class ON oid = id WHERE relrowsecurity
      UNION ALL SELECT root, 'constraint', conname::text, ${textOrNull("pg_get_constraintdef(oid)")},
        concat_ws(' ', contype, conkey, confrelid, confkey, confupdtype, confdeltype, condeferrable, convalidated, conbin), NULL, NULL
      FROM tree JOIN pg_constraint ON conrelid = id WHERE root = id AND contype NOT IN ('n', 't') AND conparentid = 0
      UNION ALL SELECT root, 'column', attname::text, concat_ws(' ', attnotnull, attidentity, attgenerated, ${textOrNull("pg_get_expr(adbin, id)")}),
        concat_ws(' ', attnotnull, attidentity, attgenerated, adbin), NULL, NULL
      FROM tree JOIN pg_attribute ON attrelid = id LEFT JOIN pg_attrdef ON adrelid = id AND adnum = attnum
      WHERE root = id AND attnum > 0 AND NOT attisdropped)
    SELECT root, kind, name, ${digestSql(includesTexts ? "text" : "coalesce(version, text)")}, ${digestSql("version")} FROM found
    UNION ALL SELECT NULL, 'function', oid::regprocedure::text, ${digestSql("pg_get_functiondef(oid)")}, NULL FROM pg_proc
    WHERE prokind <> 'a' AND oid IN (SELECT refobjid FROM found JOIN pg_depend ON classid = class AND objid = object
      WHERE refclassid = 'pg_proc'::regclass)
    UNION ALL SELECT NULL, 'setting', concat_ws(' ', 'search_path', 'ROLE ' || pg_get_userbyid(nullif(setrole, 0)), 'DATABASE ' || datname),
      ${digestSql("one")}, NULL
    FROM pg_db_role_setting LEFT JOIN pg_database ON oid = setdatabase, unnest(setconfig) one
    WHERE (setdatabase = 0 OR datname = current_database()) AND one LIKE 'search\\_path=%'
    ORDER BY 1, 2, 3`;
}

const columnsQuery = `SELECT attrelid, attnum, attname, format_type(atttypid, atttypmod), array_position(conkey, attnum),
    attgenerated <> '', has_column_privilege(attrelid, attnum, 'SELECT'), 'oid'::regtype IN (atttypid, typbasetype)
  FROM pg_attribute JOIN pg_type t ON t.oid = atttypid LEFT JOIN pg_constraint ON conrelid = attrelid AND contype = 'p'
  WHERE attrelid = ANY ($1::oid[]) AND attnum > 0 AND NOT attisdropped ORDER BY attrelid, attnum`;

const partitionsQuery = `${withTreeSql} SELECT root, id, id::regclass FROM tree WHERE root <> id ORDER BY 1, 2`;

/** Call it in the snapshot's transaction. */
export async function describeTables(
  session: PostgresSession,
  relations: readonly PostgresRelation[],
): Promise<Pick<Snapshot, "tables" | "definitions">> {
  const queryByTable = async (query: string): Promise<Map<unknown, Row[]>> =>
    Map.groupBy(await session.query(query, [relations.map(({ id }) => id)]), ([table]) => table);
  const columns = await queryByTable(columnsQuery);
  const partitions = await queryByTable(partitionsQuery);
  // While another session has locked something that a definition names, versions alone tell what changed.
  const definitions =
    (await withSavepoint(session, () => queryByTable(definitionsQuery(true))).catch(
      fallbackIf(isTableFault, undefined),
    )) ?? (await queryByTable(definitionsQuery(false)));
  const definitionsOf = (id: string | null): Definition[] =>
    (definitions.get(id) ?? []).map(
      ([, kind, name, text, version]) => ({ kind, name, text, version: version ?? undefined }) as Definition,
    );
  const tables = relations.map((relation): SourceTable => {
    const columnRows = columns.get(relation.id) ?? [];
    const key = columnRows.filter((column) => column[4] !== null).sort((a, b) => Number(a[4]) - Number(b[4]));
    const largeObjectColumns = columnRows.filter(
      ([, , , , , , mayRead, isLarge]) => mayRead === "t" && isLarge === "t",
    );
    return {
      ...relation,
      key: key.map(([, , name]) => name as string),
      columns: [
        ...columnRows.map(columnOf),
        ...largeObjectColumns.map(([, , name]) => createContentColumn(name as string)),
      ],
      partitions: (partitions.get(relation.id) ?? []).map(([, id, name]) => ({
        id: id as string,
        name: name as string,
      })),
      definitions: definitionsOf(relation.id),
    };
  });
  return { tables, definitions: definitionsOf(null) };
}

function columnOf([, id, name, type, , isGenerated, mayRead]: Row): SourceColumn {
  return { id, name, type, isGenerated: isGenerated === "t", isWithheld: mayRead !== "t" } as SourceColumn;
}

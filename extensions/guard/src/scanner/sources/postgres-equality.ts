/** Asks PostgreSQL which texts are the same value of a column. */
import {
  openSession,
  type PostgresConnection,
  type PostgresSession,
  sqlStateOf,
  withSavepoint,
} from "./postgres-session.ts";
import { isTableFault, type SourceTable, type ValueLabeler } from "./snapshot.ts";

/** The types in which equal values have one text, unless a collation says otherwise. */
const exactTypes = "{int2,int4,int8,oid,bool,text,varchar,uuid,date,time,timestamp,timestamptz,bytea}";

/** The type is without its length, since a cast to that would cut a text. */
const castQuery = `SELECT format_type(base.oid, -1) || CASE attcollation WHEN 0 THEN '' ELSE ' COLLATE ' || attcollation::regcollation END
  FROM pg_attribute JOIN pg_type own ON own.oid = atttypid JOIN pg_type base ON base.oid = coalesce(nullif(own.typbasetype, 0), own.oid)
  LEFT JOIN pg_collation c ON c.oid = attcollation WHERE attrelid = $1::oid AND attname = $2
  AND (NOT collisdeterministic OR base.typtype <> 'e' AND base.oid <> ALL ('${exactTypes}'::regtype[]::oid[]))`;

/** As `Snapshot.readEquality`. @param session in the snapshot's transaction */
export async function readPostgresEquality(
  session: PostgresSession,
  connect: () => Promise<PostgresConnection>,
  table: SourceTable,
  column: string,
): Promise<ValueLabeler | undefined> {
  const [[cast] = []] = await withSavepoint(session, () => session.query(castQuery, [table.id, column]));
  if (cast == null) return undefined;
  return async (texts) => {
    const laterSession = await openSession(connect);
    try {
      await laterSession.begin();
      const ranks = await rankValues(laterSession, cast, texts).catch(async (error: unknown) => {
        if (!isInvalidValue(error)) throw error;
        return rankValues(laterSession, cast, await selectValid(laterSession, cast, texts));
      });
      return texts.map((text) => ranks.get(text) ?? `invalid ${text}`);
    } finally {
      await laterSession.close();
    }
  };
}

/** Sorting uses the type's own equality, which `=` finds only in a schema on the search path. */
async function rankValues(
  session: PostgresSession,
  cast: string,
  texts: readonly string[],
): Promise<Map<unknown, string>> {
  const query = `SELECT place, dense_rank() OVER (ORDER BY item::${cast}) FROM unnest($1::text[]) WITH ORDINALITY AS items(item, place)`;
  const rows = await withSavepoint(session, () => session.query(query, [texts]));
  return new Map(rows.map(([place, rank]) => [texts[Number(place) - 1], rank as string]));
}

/** A key that was removed under an earlier type may be no value of the present one. */
function isInvalidValue(error: unknown): boolean {
  return isTableFault(error) && /^2[23]/.test(String(sqlStateOf(error)));
}

async function selectValid(
  session: PostgresSession,
  cast: string,
  texts: readonly string[],
): Promise<readonly string[]> {
  try {
    await rankValues(session, cast, texts);
    return texts;
  } catch (error) {
    if (!isInvalidValue(error)) throw error;
    if (texts.length <= 1) return [];
    const middle = texts.length >> 1;
    const first = await selectValid(session, cast, texts.slice(0, middle));
    return [...first, ...(await selectValid(session, cast, texts.slice(middle)))];
  }
}

/** Checks that a PostgreSQL publication sends every change of the guarded tables, and makes no updates fail. */
import { type Settings, usage } from "../settings.ts";
import type { PostgresConnection } from "../sources/postgres-session.ts";
import { quoteName } from "../sources/source.ts";

export interface Publication {
  /**
   * Differs after any change to the publication, even one that was reverted, because it is made of the row versions
   * (`xmin`) in PostgreSQL's catalogue.
   */
  readonly version: string;
  /** Why changes could be missing from the stream, and how to fix that. */
  readonly fault: string | undefined;
}

type Published = Pick<Settings, "tables"> & { readonly publication: string };

interface Relation {
  readonly id: number;
  readonly sql: string;
  readonly kind: string;
}

async function findRelation(session: PostgresConnection, name: string): Promise<Relation> {
  const [[id, schema, table, kind] = []] = await session.query(
    `SELECT c.oid, nspname, relname, relkind FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
     WHERE relkind IN ('r', 'p', 'v', 'm', 'f') AND relpersistence <> 't'
       AND $1::text IN (relname::text, nspname || '.' || relname) ORDER BY nspname <> 'public'`,
    [name],
  );
  if (!id || !schema || !table || !kind) throw usage(`The source has no table ${name}.`);
  return { id: Number(id), sql: `${quoteName(schema)}.${quoteName(table)}`, kind };
}

export async function examinePublication(session: PostgresConnection, settings: Published): Promise<Publication> {
  const relations: Relation[] = [];
  for (const { name } of settings.tables) relations.push(await findRelation(session, name));
  const [found] = await session.query(
    `SELECT concat_ws(' ', p.oid, p.xmin, (SELECT string_agg(r.oid || '/' || r.xmin, ' ' ORDER BY r.oid)
         FROM pg_publication_rel r WHERE prpubid = p.oid AND prrelid = ANY ($2::oid[]))),
       puballtables, pubinsert AND pubupdate AND pubdelete AND pubtruncate, pubviaroot, p.oid
     FROM pg_publication p WHERE pubname = $1`,
    [settings.publication, relations.map(({ id }) => id)],
  );
  const [version, isOfAll, isOfEveryChange, isByRoot, id] = found ?? [];
  let fault: string | undefined;
  let isListed = true;
  for (const [at, relation] of relations.entries()) {
    fault ??= await faultOfTable(session, relation, settings.tables[at]?.key);
    // `prqual` (row filter) and `prattrs` (column list) exist only from PostgreSQL 15 on, so they are read via JSON.
    const listed = await session.query(
      `SELECT 1 FROM pg_publication_rel r WHERE prpubid = $1 AND prrelid = $2
         AND to_jsonb(r) ->> 'prqual' IS NULL AND to_jsonb(r) ->> 'prattrs' IS NULL`,
      [id ?? 0, relation.id],
    );
    isListed &&= listed.length > 0 && (relation.kind !== "p" || isByRoot === "t");
  }
  const tables = relations.map(({ sql }) => sql).join(", ");
  const create = `CREATE PUBLICATION ${quoteName(settings.publication)} FOR TABLE ${tables} WITH (publish_via_partition_root)`;
  const cure = `The tables' owner creates it: ${create}`;
  if (found === undefined) fault ??= `There is no publication ${settings.publication}. ${cure}`;
  if (isOfAll === "t")
    fault ??= `A publication FOR ALL TABLES makes updates fail in every table without a key. Drop it. ${cure}`;
  if (isOfEveryChange !== "t" || !isListed)
    fault ??= `The publication ${settings.publication} leaves out a table, rows, columns or a kind of change. Drop it. ${cure}`;
  return { version: version ?? "", fault };
}

async function faultOfTable(
  session: PostgresConnection,
  { id, sql, kind }: Relation,
  chosenKey: readonly string[] | undefined,
): Promise<string | undefined> {
  const [[identity, hasKey, hasChildren, persistence] = []] = await session.query(
    `SELECT relreplident, EXISTS (SELECT FROM pg_constraint WHERE conrelid = c.oid AND contype = 'p' AND NOT condeferrable),
       EXISTS (SELECT FROM pg_inherits WHERE inhparent = c.oid), relpersistence
     FROM pg_class c WHERE oid = $1`,
    [id],
  );
  const alone = "Guard it without --stream.";
  if (!"rp".includes(kind) || persistence !== "p" || (kind === "r" && hasChildren === "t"))
    return `The stream cannot follow ${sql}, which is a view, unlogged, or inherited from. ${alone}`;
  if (hasKey !== "t" || chosenKey !== undefined)
    return `The stream needs the primary key of ${sql}: publishing a table without one makes its updates fail. ${alone}`;
  if (identity !== "d" && identity !== "f")
    return `The stream would not name the rows of ${sql}. Its owner mends that: ALTER TABLE ${sql} REPLICA IDENTITY DEFAULT`;
  return undefined;
}

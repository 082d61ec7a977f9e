/**
 * Begins a snapshot of PostgreSQL. It takes the locks that SELECT would take, but first, because a table that is
 * rewritten after the snapshot would look empty (PostgreSQL's manual, §13.6). It does not wait for one lock while it
 * holds another, since that could end the application's transaction as a deadlock.
 */
import type { AttestryError } from "@attestry/core";
import { usageError } from "../guard-settings.ts";
import { type PostgresSession, sqlStateOf, withSavepoint } from "./postgres-session.ts";
import {
  type ChooseRelations,
  createTableFault,
  isTableFault,
  quoteName,
  type Relation,
  retryUntilStable,
} from "./snapshot.ts";

export interface PostgresRelation extends Relation {
  readonly id: string;
  /** `pg_class.relkind`. */
  readonly kind: string;
  /** Whether the login has SELECT on the table, and not only on columns. */
  readonly mayReadAll: boolean;
  readonly fault?: AttestryError | undefined;
}

export function quoteQualifiedName({ schema = "public", name }: Pick<Relation, "schema" | "name">): string {
  return `${quoteName(schema)}.${quoteName(name)}`;
}

/** The start of a query in which `tree` has each table of the array $1 as `root`, with itself and its partitions as `id`. */
export const withTreeSql = `WITH RECURSIVE tree(root, id) AS (
  SELECT one, one FROM unnest($1::oid[]) one UNION SELECT root, inhrelid FROM tree JOIN pg_inherits ON inhparent = id)`;

/** How long a locked table is retried before it counts as unreadable. */
const lockRetryTimeoutMs = 5000;

/** Leaves the session in a transaction that has its snapshot. @returns the chosen tables, with a fault if they have one */
export function beginSnapshot(
  session: PostgresSession,
  chooseRelations: ChooseRelations,
): Promise<readonly PostgresRelation[]> {
  const listChosenRelations = async (): Promise<readonly PostgresRelation[]> =>
    chooseRelations(await listRelations(session)) as readonly PostgresRelation[];
  const start = performance.now();
  let waitedMs = 0;
  async function begin(): Promise<readonly PostgresRelation[] | undefined> {
    waitedMs = performance.now() - start;
    const relations = await listChosenRelations();
    await checkLockCapacity(session, relations);
    await session.begin();
    const lockedRelations = await lockAll(session, relations, waitedMs < lockRetryTimeoutMs);
    const isListUnchanged =
      lockedRelations !== undefined && JSON.stringify(await listChosenRelations()) === JSON.stringify(relations);
    if (isListUnchanged && !(await isRewritten(session, lockedRelations))) return lockedRelations;
    await session.end();
    return undefined;
  }
  return retryUntilStable(
    begin,
    () => waitedMs <= 2 * lockRetryTimeoutMs,
    "its tables are being altered all the time. Try again later.",
  );
}

async function listRelations(session: PostgresSession): Promise<PostgresRelation[]> {
  const rows = (await session.query(
    `SELECT c.oid, nspname, relname, relkind,
       relkind NOT IN ('r', 'p') OR relispartition OR nspname IN ('pg_catalog', 'information_schema'),
       has_table_privilege(c.oid, 'SELECT'),
       has_schema_privilege(n.oid, 'USAGE') AND has_any_column_privilege(c.oid, 'SELECT'), row_security_active(c.oid)
     FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
     WHERE relkind IN ('r', 'p', 'v', 'm', 'f') AND relpersistence <> 't' ORDER BY 2, 3`,
  )) as [string, string, string, string, ...string[]][];
  const deniedFault = createTableFault(
    "The login may not read it. It needs USAGE on the schema, and SELECT on the table or on columns.",
  );
  const rowSecurityFault = createTableFault(
    "It has row security, which could hide rows from the guard. Let the guard's login see all rows: ALTER ROLE … BYPASSRLS",
  );
  function faultOf(mayRead: string | undefined, isFiltered: string | undefined): AttestryError | undefined {
    if (mayRead !== "t") return deniedFault;
    return isFiltered === "t" ? rowSecurityFault : undefined;
  }
  return rows.map(([id, schema, name, kind, isView, mayReadAll, mayRead, isFiltered]) => ({
    id,
    schema,
    name,
    kind,
    isInDefaultSchema: schema === "public",
    isView: isView === "t",
    ...(kind === "f" && { isLink: true }),
    mayReadAll: mayReadAll === "t",
    fault: faultOf(mayRead, isFiltered),
  }));
}

/** All sessions share one table of locks. If the guard filled it, the application's statements would fail. */
async function checkLockCapacity(session: PostgresSession, relations: readonly PostgresRelation[]): Promise<void> {
  const [[neededLocks, lockCapacity] = []] = await session.query(
    `${withTreeSql} SELECT count(DISTINCT id),
       current_setting('max_locks_per_transaction')::int8 * current_setting('max_connections')::int8 FROM tree`,
    [relations.map(({ id }) => id)],
  );
  if (Number(neededLocks) <= Number(lockCapacity) / 2) return;
  const hint = "Raise max_locks_per_transaction, or divide the tables among several guards.";
  throw usageError(
    `Reading ${neededLocks} tables and partitions would take over half of the server's ${lockCapacity} locks. ${hint}`,
  );
}

/** Undefined if a table is in use, or has just been renamed, and `mayRetry`. */
async function lockAll(
  session: PostgresSession,
  relations: readonly PostgresRelation[],
  mayRetry: boolean,
): Promise<PostgresRelation[] | undefined> {
  // LOCK needs SELECT on the whole table. A query locks too, but takes the snapshot, so those come last.
  const canLock = ({ kind, mayReadAll }: PostgresRelation): boolean => mayReadAll && "rpv".includes(kind);
  const lockOrder = relations.filter(({ fault }) => fault === undefined).sort((a, b) => +canLock(b) - +canLock(a));
  const lockStatementOf = (relation: PostgresRelation): string =>
    canLock(relation)
      ? `LOCK TABLE ${quoteQualifiedName(relation)} IN ACCESS SHARE MODE NOWAIT`
      : `SELECT FROM ${quoteQualifiedName(relation)} LIMIT 0`;
  async function lock(tables: readonly PostgresRelation[]): Promise<AttestryError | undefined> {
    try {
      await withSavepoint(session, () => session.query(tables.map(lockStatementOf).join("; ")), "RELEASE attempt");
      return undefined;
    } catch (error) {
      if (isTableFault(error)) return error;
      throw error;
    }
  }
  const failure = await lock(lockOrder);
  if (failure === undefined) return [...relations];
  if (mayRetry && ["55P03", "42P01", "3F000"].includes(String(sqlStateOf(failure)))) return undefined;
  const faults = new Map<PostgresRelation, AttestryError | undefined>();
  for (const relation of lockOrder) faults.set(relation, await lock([relation]));
  return relations.map((relation) => ({ ...relation, fault: relation.fault ?? faults.get(relation) }));
}

/** Whether a table got a new file between the snapshot and its lock. */
async function isRewritten(session: PostgresSession, tables: readonly PostgresRelation[]): Promise<boolean> {
  const query = `${withTreeSql} SELECT FROM tree JOIN pg_class ON oid = id WHERE relfilenode NOT IN (0, pg_relation_filenode(id))`;
  return (await session.query(query, [tables.flatMap(({ id, fault }) => (fault ? [] : id))])).length > 0;
}

/** Checks that a PostgreSQL publication sends every change of the guarded tables, and makes no updates fail. */
import type { TableLayout } from "../catalogue/table-layout.ts";
import type { GuardSettings } from "../guard-settings.ts";
import { quoteQualifiedName, withTreeSql } from "../sources/postgres-locks.ts";
import { quoteName, type SnapshotPosition } from "../sources/snapshot.ts";

export interface Publication {
  /**
   * Differs after any change to the publication or to how it has these tables, even one that was reverted, because it
   * is made of the row versions (`xmin`) in PostgreSQL's catalogue. Empty if there is no publication.
   */
  versionOf(tables: ReadonlySet<string>): string;
  /** Whether it exists, and has every kind of change. */
  readonly isWhole: boolean;
  /** The ids of the tables whose changes it sends. */
  readonly followedTableIds: ReadonlySet<string>;
  /** Why the stream lacks changes that it must have, and how to fix that. With `all`, it may lack whole tables. */
  readonly fault: string | undefined;
  /** As `fault`, for a guard that is being added: also if the stream lacks a table that it could have. */
  readonly setupFault: string | undefined;
}

export type PublicationSettings = Pick<GuardSettings, "tables" | "all"> & { readonly publication: string };

// `prqual` (row filter) and `prattrs` (column list) exist only from PostgreSQL 15 on, so they are read via JSON.
const publishedTablesQuery = `SELECT prrelid, r.oid || '/' || r.xmin, to_jsonb(r) ->> 'prqual' IS NULL AND to_jsonb(r) ->> 'prattrs' IS NULL
  FROM pg_publication_rel r WHERE prpubid = $1 ORDER BY r.oid`;

const tablesQuery = `${withTreeSql} SELECT root, c.relkind, c.relreplident,
    EXISTS (SELECT FROM pg_constraint WHERE conrelid = root AND contype = 'p' AND NOT condeferrable),
    bool_and(m.relkind IN ('r', 'p') AND m.relpersistence = 'p' AND (id = root OR m.relispartition))
  FROM tree JOIN pg_class c ON c.oid = root JOIN pg_class m ON m.oid = id GROUP BY 1, 2, 3`;

export async function inspectPublication(
  query: SnapshotPosition["query"],
  settings: PublicationSettings,
  layouts: readonly TableLayout[],
): Promise<Publication> {
  const name = settings.publication;
  const [[version, isForAllTables, hasEveryChangeKind, isViaRoot, id] = []] = await query(
    `SELECT oid || ' ' || xmin, puballtables, pubinsert AND pubupdate AND pubdelete AND pubtruncate, pubviaroot, oid
     FROM pg_publication WHERE pubname = $1`,
    [name],
  );
  const publishedTables = new Map(
    (await query(publishedTablesQuery, [id ?? 0])).map(([table, ...rest]) => [table as string, rest]),
  );
  const tableInfoById = new Map(
    (await query(tablesQuery, [layouts.map(({ sourceTable }) => sourceTable.id)])).map((row) => [row[0], row]),
  );
  const tablesWithCustomKey = new Set(settings.tables.flatMap((table) => (table.key ? table.name : [])));
  const followedTableIds = new Set<string>();
  const streamableTables = [] as string[];
  let [unstreamableReason, brokenUpdatesReason]: [string?, string?] = [];
  for (const { name: table, sourceTable, isKeyless } of layouts) {
    const quotedName = quoteQualifiedName(sourceTable);
    const [tableId = "", kind, identity, hasKey, isLogged] = tableInfoById.get(sourceTable.id) ?? [];
    const usesPrimaryKey = hasKey === "t" && !isKeyless && !tablesWithCustomKey.has(table);
    const reason = describeTableFault(
      quotedName,
      isLogged === "t",
      usesPrimaryKey,
      identity === "d" || identity === "f",
    );
    if (reason !== undefined) unstreamableReason ??= reason;
    else streamableTables.push(quotedName);
    const isListed = publishedTables.has(tableId as string);
    const isUnfiltered = publishedTables.get(tableId as string)?.[1] === "t";
    if (reason === undefined && isUnfiltered && (kind !== "p" || isViaRoot === "t"))
      followedTableIds.add(tableId as string);
    if (isListed && hasKey !== "t" && identity === "d")
      brokenUpdatesReason ??= `Publishing ${quotedName}, which has no primary key, makes its updates fail. Its owner mends that: ALTER PUBLICATION ${quoteName(name)} DROP TABLE ${quotedName}`;
  }
  const createSql = `CREATE PUBLICATION ${quoteName(name)} FOR TABLE ${streamableTables.join(", ") || "…"} WITH (publish_via_partition_root)`;
  const hint = `The tables' owner creates it: ${createSql}`;
  const incompleteMessage = `The publication ${name} leaves out a table, rows, columns or a kind of change. Drop it. ${hint}`;
  const publicationFault = [
    id === undefined && `There is no publication ${name}. ${hint}`,
    isForAllTables === "t" &&
      `A publication FOR ALL TABLES makes updates fail in every table without a key. Drop it. ${hint}`,
    hasEveryChangeKind !== "t" && incompleteMessage,
  ].find((message) => message !== false);
  const setupFault =
    (settings.all ? brokenUpdatesReason : unstreamableReason) ??
    publicationFault ??
    (followedTableIds.size < streamableTables.length ? incompleteMessage : undefined);
  return {
    versionOf: (tables) =>
      version
        ? [version, ...[...publishedTables].flatMap(([table, [row]]) => (tables.has(table) ? row : []))].join(" ")
        : "",
    isWhole: publicationFault === undefined,
    followedTableIds,
    fault: settings.all ? publicationFault : setupFault,
    setupFault,
  };
}

function describeTableFault(
  quotedName: string,
  isLogged: boolean,
  hasKey: boolean,
  sendsKey: boolean,
): string | undefined {
  const hint = "Guard it without --stream, or with --all.";
  if (!isLogged) return `The stream cannot follow ${quotedName}, which is a view, unlogged, or inherited from. ${hint}`;
  if (!hasKey)
    return `The stream needs the primary key of ${quotedName}: publishing a table without one makes its updates fail. ${hint}`;
  if (sendsKey) return undefined;
  return `The stream would not name the rows of ${quotedName}. Its owner mends that: ALTER TABLE ${quotedName} REPLICA IDENTITY DEFAULT`;
}

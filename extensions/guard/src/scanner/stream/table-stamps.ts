/**
 * Finds what the stream cannot have seen. PostgreSQL publishes neither ALTER TABLE nor the upkeep of partitions, but both
 * leave new row versions (`xmin`) in its catalogue, even if they are undone. A table's stamps are those versions.
 */
import { withViewsSql } from "../sources/postgres-catalogue.ts";
import { quoteQualifiedName } from "../sources/postgres-locks.ts";
import type { SnapshotPosition, SourceTable } from "../sources/snapshot.ts";

export interface TableStamps {
  readonly id: string;
  /** By catalogue object, such as `column 3`. For a table with a policy, also whether policies apply. */
  readonly parts: Readonly<Record<string, string>>;
  /** By their ids. `link` is the version of its attachment, and `file` changes when it is emptied or rewritten. */
  readonly partitions: Readonly<Record<string, { name: string; link: string; file: string; isMadeInPlace: boolean }>>;
}

export interface PartitionChange {
  readonly name: string;
  /** `made`: created as a partition, and never detached or rewritten since. */
  readonly change: "made" | "moved" | "rewritten";
}

// The table's own row in pg_class changes with VACUUM FULL and GRANT too; that of its row type only with its name.
const partsQuery = `${withViewsSql}
  SELECT root, 'table', concat_ws(' ', t.xmin, relkind = 'r' AND relhassubclass OR NULL)
    FROM tree JOIN pg_class c ON c.oid = root AND id = root JOIN pg_type t ON t.oid = reltype
  UNION ALL SELECT attrelid, 'column ' || attnum, concat_ws(' ', a.xmin, atthasmissing, d.oid)
    FROM pg_attribute a LEFT JOIN pg_attrdef d ON adrelid = attrelid AND adnum = attnum
    WHERE attrelid = ANY ($1::oid[]) AND attnum > 0 AND NOT attisdropped
  UNION ALL SELECT attrelid, 'label ' || e.oid, e.xmin::text FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
    JOIN pg_enum e ON enumtypid IN (atttypid, typbasetype, typelem) WHERE attrelid = ANY ($1::oid[])
  UNION ALL SELECT polrelid, 'policy ' || polname, p.xmin::text FROM pg_policy p WHERE polrelid = ANY ($1::oid[])
  UNION ALL SELECT oid, concat_ws(' ', 'security', relfilenode, relacl), xmin::text FROM pg_class
    WHERE oid = ANY ($1::oid[]) AND oid IN (SELECT polrelid FROM pg_policy)
  UNION ALL SELECT root, 'function ' || f.oid, f.xmin::text FROM pg_proc f JOIN pg_depend ON refclassid = f.tableoid AND refobjid = f.oid
    JOIN (SELECT root, r.tableoid, r.oid FROM above JOIN pg_rewrite r ON ev_class = id
      UNION ALL SELECT root, p.tableoid, p.oid FROM tree JOIN pg_policy p ON polrelid = id) callers(root, class, object)
    ON classid = class AND objid = object
  UNION ALL SELECT root, 'rule ' || rulename || ' ON ' || id::regclass, r.xmin::text FROM above JOIN pg_rewrite r ON ev_class = id`;

const partitionsQuery = `${withViewsSql}
  SELECT root, id, id::regclass, i.xmin, relfilenode, i.xmin = t.xmin AND relfilenode IN (0, id)
  FROM tree JOIN pg_inherits i ON inhrelid = id AND id <> root JOIN pg_class c ON c.oid = id JOIN pg_type t ON t.oid = reltype`;

/** The stamps of these tables, by their ids. */
export async function readTableStamps(
  { query }: SnapshotPosition,
  ids: readonly string[],
): Promise<Map<string, TableStamps>> {
  type StampRow = [string, string, string, string, string, string];
  const queryByTable = async (text: string): Promise<Map<string, StampRow[]>> =>
    Map.groupBy((await query(text, [ids])) as StampRow[], ([id]) => id);
  const parts = await queryByTable(partsQuery);
  const partitions = await queryByTable(partitionsQuery);
  const stampsOf = (id: string): TableStamps => ({
    id,
    parts: Object.fromEntries((parts.get(id) ?? []).map(([, part, stamp]) => [part, stamp])),
    partitions: Object.fromEntries(
      (partitions.get(id) ?? []).map(([, partitionId, name, link, file, isMade]) => [
        partitionId,
        { name, link, file, isMadeInPlace: isMade === "t" },
      ]),
    ),
  });
  return new Map(ids.map((id) => [id, stampsOf(id)]));
}

/** Whether the table, a column, or something that shows them was altered in between. */
export function isAltered(oldStamps: TableStamps, newStamps: TableStamps): boolean {
  return (
    oldStamps.id !== newStamps.id ||
    Object.entries(oldStamps.parts).some(([part, oldStamp]) => {
      const newStamp = newStamps.parts[part];
      if (!part.startsWith("column ")) return newStamp !== undefined && newStamp !== oldStamp;
      // VACUUM FULL stores a late column's default in the rows. ALTER TYPE does too, but makes the default anew.
      const [, defaultId] = /^\d+ t (\d+)$/.exec(oldStamp) ?? [];
      return newStamp !== oldStamp && !(defaultId !== undefined && newStamp?.endsWith(` f ${defaultId}`));
    })
  );
}

/** @param sinceSnapshot the snapshot in which `oldStamps` was read */
export async function findPartitionChanges(
  position: SnapshotPosition,
  table: SourceTable,
  oldStamps: TableStamps,
  newStamps: TableStamps,
  sinceSnapshot: string,
): Promise<PartitionChange[]> {
  const changes: PartitionChange[] = [];
  for (const [id, { name }] of Object.entries(oldStamps.partitions))
    if (!newStamps.partitions[id]) changes.push({ name, change: "moved" });
  for (const [id, { name, link, file, isMadeInPlace }] of Object.entries(newStamps.partitions)) {
    const oldPartition = oldStamps.partitions[id];
    if (oldPartition === undefined && isMadeInPlace) changes.push({ name, change: "made" });
    else if (oldPartition?.link !== link) changes.push({ name, change: "moved" });
    else if (oldPartition.file !== file && !(await hasOlderRow(position, table, id, sinceSnapshot)))
      changes.push({ name, change: "rewritten" });
  }
  return changes;
}

/** VACUUM FULL and CLUSTER keep the rows' transaction ids. After TRUNCATE, SET LOGGED or ALTER TYPE all are new. */
async function hasOlderRow(
  { query }: SnapshotPosition,
  table: SourceTable,
  partition: string,
  sinceSnapshot: string,
): Promise<boolean> {
  const infoQuery =
    "SELECT has_table_privilege($1::oid, 'SELECT'), coalesce(pg_get_partition_constraintdef($2), 'true')";
  const [[mayRead, bounds] = []] = await query(infoQuery, [table.id, partition]);
  if (mayRead !== "t") return false;
  const oldestXid = BigInt(sinceSnapshot.split(":")[0] as string) & 0xffffffffn;
  const olderRowQuery = `SELECT FROM ${quoteQualifiedName(table)} WHERE ${bounds} AND tableoid = $1 AND age(xmin) > age($2::xid) LIMIT 1`;
  return (await query(olderRowQuery, [partition, String(oldestXid)])).length > 0;
}

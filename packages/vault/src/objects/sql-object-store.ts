/**
 * The `ObjectStore` driver for databases: a row for each segment, and one for the object that says whether it is
 * complete. Writing a segment takes a shared lock on the object's row, completing it an exclusive one. So a late write
 * from a lost connection cannot change a complete object.
 */

import { toBytes, toInteger } from "@attestry/notary/internal/log";
import type { Sql, Tables } from "@attestry/platform/internal/db";
import { limitRows } from "@attestry/platform/internal/sql";
import {
  checkIndex,
  checkObjectId,
  checkSegment,
  incompleteObject,
  isObjectId,
  type ObjectState,
  type ObjectStore,
  wholeObject,
} from "./object-store.ts";
import type { ObjectTables } from "./objects-schema.ts";
import { rowLocksOf } from "./row-locks.ts";

/** Builds the store on open tables. Closing the store closes them. */
export function createSqlObjectStore(tables: Tables<ObjectTables>): ObjectStore {
  const { db, dialect } = tables;
  const { putSegment, addObject } = rowLocksOf(dialect);
  return {
    writesAtOnce: 6, // leaves some connections for other work
    async writeSegment(id: string, idx: number, bytes: Uint8Array): Promise<void> {
      checkSegment(id, idx, bytes);
      if (await putSegment(db, { id, idx, bytes })) return;
      await addObject(db, id); // this may be the object's first segment
      if (await putSegment(db, { id, idx, bytes })) return;
      throw wholeObject(id);
    },

    async seal(id: string, segments: number): Promise<void> {
      checkObjectId(id);
      await tables.transaction((sql) => finishObject(sql, id, segments));
    },

    async readSegment(id: string, index: number): Promise<Uint8Array | undefined> {
      checkObjectId(id);
      checkIndex(index);
      const segmentQuery = db.selectFrom("segment").where("id", "=", id).where("idx", "=", index);
      const row = await segmentQuery.select("bytes").executeTakeFirst();
      return row && toBytes(row.bytes);
    },

    async stat(id: string): Promise<ObjectState | undefined> {
      checkObjectId(id);
      const segmentQuery = db.selectFrom("segment").where("id", "=", id);
      const row = await db
        .selectFrom("object")
        .select(["sealed", segmentQuery.select(({ fn }) => fn.countAll().as("count")).as("written")])
        .where("id", "=", id)
        .executeTakeFirst();
      return (
        row && { sealed: row.sealed === null ? undefined : toInteger(row.sealed), written: toInteger(row.written) }
      );
    },

    async remove(id: string): Promise<void> {
      checkObjectId(id);
      await remove(tables, id);
    },

    async list(after: string | undefined, limit: number): Promise<string[]> {
      const ids: string[] = [];
      for await (const { id } of scanObjects(tables, after)) {
        if (ids.length === limit) break;
        if (isObjectId(id)) ids.push(id); // invalid ids are reported by `check`, since no other method accepts them
      }
      return ids;
    },

    check: () => check(tables),
    close: () => tables.close(),
  };
}

async function finishObject({ db, dialect }: Sql<ObjectTables>, id: string, segments: number): Promise<void> {
  const finalSegmentCount = (await rowLocksOf(dialect).lockObject(db, id))?.sealed ?? undefined;
  if (finalSegmentCount === segments) return;
  if (finalSegmentCount !== undefined) throw wholeObject(id);
  const counts = await db
    .selectFrom("segment")
    .select((eb) => [
      eb.fn.countAll().as("all"),
      eb.fn.count(eb.case().when("idx", "<", segments).then(1).end()).as("wanted"),
    ])
    .where("id", "=", id)
    .executeTakeFirst();
  const totalCount = toInteger(counts?.all);
  const inRangeCount = toInteger(counts?.wanted);
  if (totalCount !== segments || inRangeCount !== segments || segments === 0)
    throw incompleteObject(id, segments, inRangeCount);
  await db.updateTable("object").set({ sealed: segments }).where("id", "=", id).execute();
}

/** The most segments that one statement removes: a statement for all of them would time out. */
const deleteBatchSize = 512;

/**
 * Marks the object as incomplete first, so that an interrupted removal leaves an unfinished object, not a damaged one.
 */
async function remove({ db, dialect, transaction }: Tables<ObjectTables>, id: string): Promise<void> {
  await db.updateTable("object").set({ sealed: null }).where("id", "=", id).where("sealed", "is not", null).execute();
  const batchEndQuery = db
    .selectFrom("segment")
    .select((eb) => eb(eb.fn.min("idx"), "+", deleteBatchSize).as("end"))
    .where("id", "=", id);
  const deleteBatch = db.deleteFrom("segment").where("id", "=", id).where("idx", "<", batchEndQuery);
  while ((await deleteBatch.executeTakeFirstOrThrow()).numDeletedRows > 0n);
  await transaction(async (sql) => {
    await rowLocksOf(dialect).lockObject(sql.db, id);
    await sql.db.deleteFrom("segment").where("id", "=", id).execute();
    await sql.db.deleteFrom("object").where("id", "=", id).execute();
  });
}

/** The most objects that one query reads. */
const pageSize = 500;

/** The objects' rows after that id, in the order of their ids. */
export async function* scanObjects(
  { db, dialect }: Sql<ObjectTables>,
  after = "",
): AsyncGenerator<ObjectTables["object"]> {
  for (let lastId = after; ;) {
    const pageQuery = db.selectFrom("object").select(["id", "sealed"]).where("id", ">", lastId).orderBy("id");
    const rows = await limitRows(dialect, pageQuery, pageSize).execute();
    yield* rows;
    if (rows.length < pageSize) return;
    lastId = String(rows.at(-1)?.id);
  }
}

async function check(sql: Sql<ObjectTables>): Promise<string[]> {
  const problems = (await listInconsistent(sql)).map(
    ({ id, sealed, all: totalCount, wanted: inRangeCount }) =>
      `Object ${id} should have the segments 0 to ${sealed - 1}; it has ${inRangeCount} of them, and ${totalCount} in all.`,
  );
  for await (const { id } of scanObjects(sql))
    if (!isObjectId(id)) problems.push(`There is an object ${JSON.stringify(id)}, but the notary gives no such id.`);
  return [
    ...problems,
    ...(await listOrphanedSegmentIds(sql)).map((id) => `There are segments of ${id}, but no such object.`),
  ];
}

/** The ids of segments whose object has no row. Such segments can exist only if the foreign key was switched off. */
export async function listOrphanedSegmentIds({ db }: Sql<ObjectTables>): Promise<string[]> {
  const segments = db.selectFrom("segment as stored").leftJoin("object as owner", "owner.id", "stored.id");
  return (await segments.select("stored.id").distinct().where("owner.id", "is", null).execute()).map(({ id }) => id);
}

interface InconsistentObject extends Readonly<Record<"sealed" | "all" | "wanted", number>> {
  readonly id: string;
}

/** The objects that are marked as complete, and have too few or too many segments. */
async function listInconsistent({ db, dialect }: Sql<ObjectTables>): Promise<InconsistentObject[]> {
  const inconsistent: InconsistentObject[] = [];
  for (let after = ""; ;) {
    const pageQuery = db.selectFrom("object").select(["id", "sealed"]).where("id", ">", after).orderBy("id");
    const rows = await db
      .selectFrom(limitRows(dialect, pageQuery, pageSize).as("page"))
      .leftJoin("segment as stored", "stored.id", "page.id")
      .select((eb) => [
        "page.id",
        "page.sealed",
        eb.fn.count<number>("stored.idx").as("all"),
        eb.fn.count<number>(eb.case().when("stored.idx", "<", eb.ref("page.sealed")).then(1).end()).as("wanted"),
      ])
      .groupBy(["page.id", "page.sealed"])
      .orderBy("page.id")
      .execute();
    for (const { id, sealed, all: totalCount, wanted: inRangeCount } of rows) {
      if (sealed === null || (totalCount === sealed && inRangeCount === sealed)) continue;
      inconsistent.push({ id, sealed, all: totalCount, wanted: inRangeCount });
    }
    if (rows.length < pageSize) return inconsistent;
    after = String(rows.at(-1)?.id);
  }
}

/**
 * The statements of the `ObjectStore` that lock rows, which each database does in its own way. SQL Server's are written
 * by hand, since Kysely has no table hints.
 */

import type { Dialect } from "@attestry/platform/internal/sql";
import { CompiledQuery, type Kysely } from "kysely";
import type { ObjectTables } from "./objects-schema.ts";

type Db = Kysely<ObjectTables>;

export interface RowLocks {
  /**
   * Writes the segment under a shared lock on the object's row, so that the object cannot be completed meanwhile.
   * @returns False if the object does not exist or is complete.
   */
  putSegment(db: Db, segment: ObjectTables["segment"]): Promise<boolean>;
  /** Does nothing if the object exists. */
  addObject(db: Db, id: string): Promise<unknown>;
  /** Reads the object's row, and keeps writers of its segments out until the transaction ends. */
  lockObject(db: Db, id: string): Promise<{ sealed: number | null } | undefined>;
}

const postgresRowLocks: RowLocks = {
  async putSegment(db, { id, idx, bytes }) {
    const incompleteObject = db.selectFrom("object").where("id", "=", id).where("sealed", "is", null).forShare();
    const { numInsertedOrUpdatedRows = 0n } = await db
      .insertInto("segment")
      .columns(["id", "idx", "bytes"])
      .expression(incompleteObject.select(({ val }) => ["id", val(idx).as("idx"), val(bytes).as("bytes")]))
      .onConflict((conflict) =>
        conflict.columns(["id", "idx"]).doUpdateSet(({ ref }) => ({ bytes: ref("excluded.bytes") })),
      )
      .executeTakeFirstOrThrow();
    return numInsertedOrUpdatedRows > 0n;
  },
  addObject: (db, id) =>
    db
      .insertInto("object")
      .values({ id })
      .onConflict((conflict) => conflict.doNothing())
      .execute(),
  lockObject: (db, id) => db.selectFrom("object").select("sealed").where("id", "=", id).forUpdate().executeTakeFirst(),
};

/**
 * REPEATABLEREAD keeps the object's row locked, shared with other writers, until the segment is written. UPDLOCK and
 * SERIALIZABLE lock the segment's key whether the row exists or not, so two writers of one segment run one after the
 * other. (MERGE would not ensure that.)
 */
const putSegmentSql = `
  BEGIN TRANSACTION;
  DECLARE @open int;
  SELECT @open = 1 FROM attestry.object WITH (REPEATABLEREAD) WHERE id = @1 AND sealed IS NULL;
  IF @open = 1
  BEGIN
    UPDATE attestry.segment WITH (UPDLOCK, SERIALIZABLE) SET bytes = @3 WHERE id = @1 AND idx = @2;
    IF @@ROWCOUNT = 0 INSERT INTO attestry.segment (id, idx, bytes) VALUES (@1, @2, @3);
  END;
  COMMIT TRANSACTION;
  SELECT @open WHERE @open = 1`;

const addObjectSql = `INSERT INTO attestry.object (id)
  SELECT @1 WHERE NOT EXISTS (SELECT 1 FROM attestry.object WITH (UPDLOCK, SERIALIZABLE) WHERE id = @1)`;

const sqlServerRowLocks: RowLocks = {
  putSegment: async (db, { id, idx, bytes }) =>
    (await db.executeQuery(CompiledQuery.raw(putSegmentSql, [id, idx, bytes]))).rows.length > 0,
  addObject: (db, id) => db.executeQuery(CompiledQuery.raw(addObjectSql, [id])),
  // An update that changes nothing, made for its exclusive lock, which blocks the shared locks of segment writers.
  lockObject: (db, id) =>
    db
      .updateTable("object")
      .set(({ ref }) => ({ sealed: ref("sealed") }))
      .output("inserted.sealed")
      .where("id", "=", id)
      .executeTakeFirst(),
};

export function rowLocksOf({ name }: Dialect): RowLocks {
  return name === "sqlserver" ? sqlServerRowLocks : postgresRowLocks;
}

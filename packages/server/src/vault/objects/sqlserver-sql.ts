/**
 * The statements of the `ObjectStore` on SQL Server. A segment is a value of one megabyte, which the server stores
 * outside the row's page.
 */

import type { ObjectSql } from "./sql-store.ts";

/**
 * REPEATABLEREAD keeps the object's row locked, shared with other writers, until the segment is written. UPDLOCK and
 * SERIALIZABLE lock the segment's key whether the row exists or not, so two writers of one segment run one after the
 * other. (MERGE would not ensure that.)
 */
const putSegment = `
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

export const objectSql: ObjectSql = {
  putSegment,
  addObject: `INSERT INTO attestry.object (id)
    SELECT @1 WHERE NOT EXISTS (SELECT 1 FROM attestry.object WITH (UPDLOCK, SERIALIZABLE) WHERE id = @1)`,
  // A write that changes nothing: its lock excludes readers that lock the row.
  lockObject: "UPDATE attestry.object SET sealed = sealed OUTPUT inserted.sealed WHERE id = @1",
  countSegments: `SELECT COUNT_BIG(*), COUNT_BIG(CASE WHEN idx < @2 THEN 1 END) FROM attestry.segment WHERE id = @1`,
  seal: "UPDATE attestry.object SET sealed = @2 WHERE id = @1",
  readSegment: "SELECT bytes FROM attestry.segment WHERE id = @1 AND idx = @2",
  stat: `SELECT sealed, (SELECT COUNT_BIG(*) FROM attestry.segment AS segment WHERE segment.id = object.id)
    FROM attestry.object AS object WHERE id = @1`,
  list: "SELECT TOP (@2) id FROM attestry.object WHERE id > @1 ORDER BY id",
  unseal: "UPDATE attestry.object SET sealed = NULL WHERE id = @1 AND sealed IS NOT NULL",
  removeSome: "DELETE TOP (@2) FROM attestry.segment OUTPUT 1 WHERE id = @1",
  removeSegments: "DELETE FROM attestry.segment WHERE id = @1",
  removeObject: "DELETE FROM attestry.object WHERE id = @1",
  countAll: `
    SELECT page.id, page.sealed, COUNT_BIG(segment.idx), COUNT_BIG(CASE WHEN segment.idx < page.sealed THEN 1 END)
    FROM (SELECT TOP (@2) id, sealed FROM attestry.object WHERE id > @1 ORDER BY id) AS page
      LEFT JOIN attestry.segment AS segment ON segment.id = page.id
    GROUP BY page.id, page.sealed ORDER BY page.id`,
};

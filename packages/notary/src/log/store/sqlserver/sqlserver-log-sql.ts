/**
 * The log in T-SQL. A batch is sent as parameters and tables of one type, and is one transaction in one round trip: no
 * lock is held during network traffic. Statements that need a consistent view of two tables lock the row of `log`
 * first, as writers do, so that it is consistent with and without READ_COMMITTED_SNAPSHOT.
 */

import { encodeHex } from "@attestry/core";
import { mayHaveExecuted } from "@attestry/platform/internal/sqlserver";
import type { SqlValue, TableParameter } from "@attestry/platform/internal/sqlserver-driver";
import { headColumns, type KeyValue } from "../log-rows.ts";
import { type Batch, entriesPerRun, splitKeys } from "../log-store.ts";
import type { LogSql } from "../shared/log-sql-dialect.ts";
import { maxRunsPerQuery } from "../shared/shared-log-store.ts";

/**
 * The table-valued parameters have these columns: @9 (position, time of issue, leaf hash), @10 (position, 0, entry),
 * @11 (index, 0, key) and @12 (level, index, hashes).
 */
const putBatchSql = `
  BEGIN TRANSACTION;
  UPDATE attestry.log SET size = @2, note = @3
    WHERE COALESCE(size, 0) = @1 AND (size IS NULL OR size <> @2) AND fence = @4;
  DECLARE @moved bigint = @@ROWCOUNT;
  IF @moved = 1
  BEGIN
    INSERT INTO attestry.head (${headColumns}, previous_size) VALUES (@2, @5, @6, @7, @8, @1);
    INSERT INTO attestry.seen (issued_at, leaf_hash, idx) SELECT b, bytes, @1 + a FROM @9;
    INSERT INTO attestry.entry (idx, entry) SELECT @1 + a, bytes FROM @10;
    INSERT INTO attestry.look_up (run, "key", idx) SELECT a / ${entriesPerRun}, bytes, a FROM @11;
    UPDATE stored SET hashes = given.bytes
      FROM attestry.tile AS stored INNER JOIN @12 AS given ON given.a = stored.level AND given.b = stored.idx;
    INSERT INTO attestry.tile (level, idx, hashes) SELECT a, b, bytes FROM @12 AS given
      WHERE NOT EXISTS (SELECT 1 FROM attestry.tile AS stored WHERE stored.level = given.a AND stored.idx = given.b);
  END;
  COMMIT TRANSACTION;
  SELECT @moved`;

function toBatchValues({ expectedSize, entries, tiles, head }: Batch, fence: number): SqlValue[] {
  return [
    ...[expectedSize, head.size, head.note, fence],
    ...[head.rootHash, head.time, head.noteSignature, head.receiptSignature],
    { list: entries.map(({ issuedAt, leafHash }, position) => [position, issuedAt, leafHash]) },
    { list: entries.map(({ entry }, position) => [position, 0, entry]) },
    {
      list: entries.flatMap(({ lookUpKeys }, position) =>
        dedupeKeys(splitKeys(lookUpKeys)).map((key) => [expectedSize + position, 0, key] as const),
      ),
    },
    { list: tiles.map(({ level, index, hashes }) => [level, index, hashes]) },
  ];
}

/** Removes repeated keys. */
function dedupeKeys(keys: readonly Uint8Array[]): Uint8Array[] {
  return [...new Map(keys.map((key) => [encodeHex(key), key])).values()];
}

const findDuplicatesSql = `
  SELECT given.a, seen.idx FROM @1 AS given
    INNER JOIN attestry.seen AS seen ON seen.issued_at = given.b AND seen.leaf_hash = CAST(given.bytes AS varbinary(32))`;

/** The offsets of the runs to probe. Their number is fixed, so that all look-ups have the same statement text. */
const runOffsets = Array.from({ length: maxRunsPerQuery }, (_, runOffset) => `(${runOffset})`).join(", ");

/** One query that probes each run from @1 to @2 for the key, and returns the first @6 indexes in order. */
const lookUpQuery = (direction: "ASC" | "DESC"): string => `
  SELECT TOP (@6) found.idx FROM (VALUES ${runOffsets}) AS runs (step) CROSS APPLY (
    SELECT TOP (@6) idx FROM attestry.look_up WHERE run = @1 + runs.step AND "key" = @3 AND idx >= @4 AND idx < @5
      ORDER BY idx ${direction}
  ) AS found WHERE @1 + runs.step <= @2 ORDER BY found.idx ${direction}`;

const selectFirstHead = `SELECT TOP (1) ${headColumns} FROM attestry.head`;

/** REPEATABLEREAD keeps the row locked to the end, so that no batch interferes. */
const readHeadAfter = (write: string): string => `
  BEGIN TRANSACTION;${write}
  DECLARE @note varbinary(max), @size bigint;
  SELECT @note = note, @size = size FROM attestry.log WITH (REPEATABLEREAD);
  SELECT TOP (1) ${headColumns}, @note, @size FROM attestry.head ORDER BY size DESC;
  COMMIT TRANSACTION`;

/** Increments the fence and decrements it again, since SQL Server does not write an update that changes nothing. */
const dummyWrite = `
  UPDATE attestry.log SET fence = fence + 1;
  UPDATE attestry.log SET fence = fence - 1;`;

const readState = `
  BEGIN TRANSACTION;
  DECLARE @fence bigint, @size bigint;
  SELECT @fence = fence, @size = size FROM attestry.log WITH (REPEATABLEREAD);
  SELECT @fence, @size, (SELECT MAX(size) FROM attestry.head) WHERE @fence IS NOT NULL;
  COMMIT TRANSACTION`;

const putCosigned = `
  BEGIN TRANSACTION;
  UPDATE attestry.cosigned WITH (UPDLOCK, SERIALIZABLE) SET note = @2 WHERE size = @1;
  IF @@ROWCOUNT = 0 INSERT INTO attestry.cosigned (size, note) VALUES (@1, @2);
  COMMIT TRANSACTION`;

/**
 * The condition for the rows after a key. It is spelled out column by column, since T-SQL cannot compare tuples. The
 * condition on the first column lets the server use the index.
 */
function afterKeyCondition(columns: readonly string[]): string {
  const [column = "", ...otherColumns] = columns;
  return otherColumns.length === 0
    ? `${column} > @1`
    : `${column} >= @1 AND (${keyAlternatives(columns).join(" OR ")})`;
}

function keyAlternatives(columns: readonly string[]): string[] {
  return columns.map((column, position) => {
    const equalities = columns.slice(0, position).map((earlierColumn, i) => `${earlierColumn} = @${i + 1} AND `);
    return `(${equalities.join("")}${column} > @${position + 1})`;
  });
}

export const logSql: LogSql = {
  readOrigin: "SELECT origin FROM attestry.log",
  createLog: `INSERT INTO attestry.log (id, origin)
    SELECT 1, @1 WHERE NOT EXISTS (SELECT 1 FROM attestry.log WITH (UPDLOCK, SERIALIZABLE) WHERE id = 1)`,
  putBatch: (batch, fence) => ({ text: putBatchSql, values: toBatchValues(batch, fence) }),
  incrementFence: "UPDATE attestry.log SET fence = fence + 1 OUTPUT inserted.fence",
  readState,
  isUncertain: mayHaveExecuted,

  readTime: "SELECT DATEDIFF_BIG(second, '1970-01-01', SYSUTCDATETIME())",
  tryWrite: `BEGIN TRANSACTION;${dummyWrite} COMMIT TRANSACTION`,
  readSize: "SELECT size FROM attestry.log",
  reportLoss: "UPDATE attestry.log SET size = @1 WHERE size IS NULL OR size > @1",

  readHead: readHeadAfter(""),
  readDurableHead: readHeadAfter(dummyWrite),
  findSeen(statements) {
    const list: TableParameter["list"] = statements.map(({ issuedAt, leafHash }, position) => [
      position + 1,
      issuedAt,
      leafHash,
    ]);
    return { text: findDuplicatesSql, values: [{ list }] };
  },
  readEntries: "SELECT idx, entry FROM attestry.entry WHERE idx >= @1 AND idx < @2 ORDER BY idx",
  readTile: "SELECT hashes FROM attestry.tile WHERE level = @1 AND idx = @2",
  readHeadOf: `SELECT TOP (1) ${headColumns}, previous_size FROM attestry.head WHERE size > @1 ORDER BY size`,
  readSizeAt: "SELECT TOP (1) size FROM attestry.head WHERE time < @1 ORDER BY time DESC, size DESC",
  putCosigned,
  readCosigned: "SELECT TOP (1) size, note FROM attestry.cosigned WHERE size > @1 ORDER BY size",
  readLatestCosigned: "SELECT TOP (1) size, note FROM attestry.cosigned ORDER BY size DESC",
  lookUp: { ascending: lookUpQuery("ASC"), descending: lookUpQuery("DESC") },
  scan({ selectSql, keyColumns }, key: readonly KeyValue[], limit: number) {
    const qualifiedSelect = selectSql.replace(" FROM ", " FROM attestry.");
    const limitClause = `ORDER BY ${keyColumns} OFFSET 0 ROWS FETCH NEXT @${key.length + 1} ROWS ONLY`;
    return {
      text: `${qualifiedSelect} WHERE ${afterKeyCondition(keyColumns.split(", "))} ${limitClause}`,
      values: [...key, limit],
    };
  },

  readNewestSize: "SELECT MAX(size) FROM attestry.head",
  readHeadFrom: `${selectFirstHead} WHERE size >= @1 ORDER BY size`,
};

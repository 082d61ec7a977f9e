/**
 * The log in PostgreSQL. A batch is one statement and thus one transaction: every row of it depends on the update of
 * the single row of `log`.
 */
import type { AttestryError } from "@attestry/core";
import { encodeBigintArray, encodeByteaArray, mayHaveExecuted } from "@attestry/platform/internal/postgres";
import { headColumns } from "../log-rows.ts";
import { type Batch, entriesPerRun, splitKeys } from "../log-store.ts";
import type { LogSql } from "../shared/log-sql-dialect.ts";

const putBatchSql = `
  WITH moved AS (
    UPDATE log SET size = $2, note = $3
      WHERE coalesce(size, 0) = $1 AND size IS DISTINCT FROM $2 AND fence = $4 RETURNING 1
  ), new_head AS (
    INSERT INTO head SELECT $2, $5, $6, $7, $8, $1 FROM moved
  ), new_entry AS (
    INSERT INTO entry SELECT $1 + at - 1, entry FROM moved, unnest($9::bytea[]) WITH ORDINALITY AS u (entry, at)
  ), new_seen AS (
    INSERT INTO seen SELECT issued_at, leaf_hash, $1 + at - 1
      FROM moved, unnest($10::bigint[], $11::bytea[]) WITH ORDINALITY AS u (issued_at, leaf_hash, at)
  ), new_look_up AS (
    INSERT INTO look_up SELECT idx / ${entriesPerRun}, key, idx FROM moved, unnest($12::bigint[], $13::bytea[]) AS u (idx, key)
      ON CONFLICT DO NOTHING
  ), new_tile AS (
    INSERT INTO tile SELECT level, idx, hashes
      FROM moved, unnest($14::bigint[], $15::bigint[], $16::bytea[]) AS u (level, idx, hashes)
      ON CONFLICT (level, idx) DO UPDATE SET hashes = excluded.hashes
  )
  SELECT count(*) FROM moved`;

function toBatchValues({ expectedSize, entries, tiles, head }: Batch, fence: number): unknown[] {
  const keyIndexes = entries.flatMap(({ lookUpKeys }, position) =>
    splitKeys(lookUpKeys).map(() => expectedSize + position),
  );
  return [
    ...[expectedSize, head.size, head.note, fence],
    ...[head.rootHash, head.time, head.noteSignature, head.receiptSignature],
    encodeByteaArray(entries.map(({ entry }) => entry)),
    encodeBigintArray(entries.map(({ issuedAt }) => issuedAt)),
    encodeByteaArray(entries.map(({ leafHash }) => leafHash)),
    encodeBigintArray(keyIndexes),
    encodeByteaArray(entries.flatMap(({ lookUpKeys }) => splitKeys(lookUpKeys))),
    encodeBigintArray(tiles.map(({ level }) => level)),
    encodeBigintArray(tiles.map(({ index }) => index)),
    encodeByteaArray(tiles.map(({ hashes }) => hashes)),
  ];
}

const findDuplicatesSql = `
  SELECT at, seen.idx FROM unnest($1::bigint[], $2::bytea[]) WITH ORDINALITY AS u (issued_at, leaf_hash, at)
    JOIN seen USING (issued_at, leaf_hash)`;

/** One query that probes each run from $1 to $2 for the key, and returns the first $6 indexes in order. */
const lookUpQuery = (direction: "" | "DESC"): string => `
  SELECT idx FROM generate_series($1::bigint, $2) AS runs (run), LATERAL (
    SELECT idx FROM look_up WHERE look_up.run = runs.run AND key = $3 AND idx >= $4 AND idx < $5 ORDER BY idx ${direction} LIMIT $6
  ) AS found ORDER BY idx ${direction} LIMIT $6`;

const selectHead = `SELECT ${headColumns} FROM head`;
/** The head's columns qualified with their table, because both tables of the query have a column `size`. */
const qualifiedHeadColumns = headColumns.replaceAll(/\w+/g, "head.$&");
const readHead = `SELECT ${qualifiedHeadColumns}, note, log.size FROM head, log ORDER BY head.size DESC LIMIT 1`;

export const logSql: LogSql = {
  readOrigin: "SELECT origin FROM log",
  createLog: "INSERT INTO log (id, origin) VALUES (1, $1) ON CONFLICT DO NOTHING",
  putBatch: (batch, fence) => ({ text: putBatchSql, values: toBatchValues(batch, fence) }),
  incrementFence: "UPDATE log SET fence = fence + 1 RETURNING fence",
  readState: "SELECT fence, size, (SELECT max(size) FROM head) FROM log",
  isUncertain: (error: AttestryError) => mayHaveExecuted(error),

  readTime: "SELECT floor(extract(epoch FROM clock_timestamp()))::bigint",
  tryWrite: "UPDATE log SET fence = fence",
  readSize: "SELECT size FROM log",
  reportLoss: "UPDATE log SET size = $1 WHERE size IS NULL OR size > $1",

  readHead,
  // The dummy update makes the read wait until the synchronous standby has the head. Without such a standby, visible
  // data is durable, so the update is skipped.
  readDurableHead: `WITH proof AS (UPDATE log SET fence = fence WHERE current_setting('synchronous_standby_names') <> '')
    ${readHead}`,
  findSeen: (statements) => ({
    text: findDuplicatesSql,
    values: [
      encodeBigintArray(statements.map(({ issuedAt }) => issuedAt)),
      encodeByteaArray(statements.map(({ leafHash }) => leafHash)),
    ],
  }),
  readEntries: "SELECT idx, entry FROM entry WHERE idx >= $1 AND idx < $2 ORDER BY idx",
  readTile: "SELECT hashes FROM tile WHERE level = $1 AND idx = $2",
  readHeadOf: `SELECT ${headColumns}, previous_size FROM head WHERE size > $1 ORDER BY size LIMIT 1`,
  readSizeAt: "SELECT size FROM head WHERE time < $1 ORDER BY time DESC, size DESC LIMIT 1",
  putCosigned: "INSERT INTO cosigned VALUES ($1, $2) ON CONFLICT (size) DO UPDATE SET note = excluded.note",
  readCosigned: "SELECT size, note FROM cosigned WHERE size > $1 ORDER BY size LIMIT 1",
  readLatestCosigned: "SELECT size, note FROM cosigned ORDER BY size DESC LIMIT 1",
  lookUp: { ascending: lookUpQuery(""), descending: lookUpQuery("DESC") },
  scan({ selectSql, keyColumns }, key, limit) {
    const parameters = key.map((_, position) => `$${position + 1}`);
    const after = `(${keyColumns}) > (${parameters})`;
    return {
      text: `${selectSql} WHERE ${after} ORDER BY ${keyColumns} LIMIT $${key.length + 1}`,
      values: [...key, limit],
    };
  },

  readNewestSize: "SELECT max(size) FROM head",
  readHeadFrom: `${selectHead} WHERE size >= $1 ORDER BY size LIMIT 1`,
};

/**
 * The stored rows of one table. A bucket (the rows whose hashed keys share a prefix) is checked against the scan's root
 * hash before any of its rows is used.
 */
import type { MapPath } from "@attestry/core/map";
import type { TableDescription } from "@attestry/core/row";
import {
  bucketPrefixes,
  hashRows,
  hashStoredRows,
  keyHexLength,
  leafOf,
  merklePathOf,
  prefixHexLength,
  rootOf,
  type StoredHash,
  type Subtree,
} from "./bucket-tree.ts";
import { createKeyHasher, formatKeylessRowName, type Latin1Hash, mapValueOf, sha256, toBufferView } from "./cells.ts";
import { type GuardState, stateMismatchError } from "./guard-state.ts";
import type { PackedRows } from "./packed-rows.ts";

/** One version of a row, first seen in the scan numbered `since`. */
export interface RowVersion {
  /** `key` is the row's hashed key in the map; `text` is the same key in readable form. */
  readonly key: string;
  readonly text: string;
  readonly since: number;
  readonly cells: Buffer;
  /** The row's values as a JSON array, if the guard keeps them. */
  readonly kept: string | null;
}

export type RowKey = Pick<RowVersion, "key" | "text">;

/** Changes a table for one scan, within the state's transaction. */
export interface TableWriter {
  hashKey(text: string): string;
  /** The current rows whose keys begin with the prefix, in order. */
  readBucket(prefix: string): RowVersion[];
  /** The bucket's keys and cells, unchecked. The caller must hash them and call `checkBucketHash` before it uses a row. */
  readPacked(prefix: string): PackedRows;
  /** @throws VERIFY_AUDIT unless the bucket had that hash at the previous scan, or was checked before */
  checkBucketHash(prefix: string, hash: StoredHash): void;
  /** The prefixes of the buckets that have rows, or should have. */
  listOccupiedPrefixes(): ReadonlySet<string>;
  get(key: string): RowVersion | undefined;
  /** The last version of a row that was removed. */
  findRemoved(key: string): RowVersion | undefined;
  /** The keys of the rows that were removed, even if they came back within this step, or that are present; in chunks. */
  listKeys(which: "removed" | "present", chunkLength: number): Generator<RowKey[]>;
  /** Adds, replaces or removes a row. */
  replace(before: RowVersion | undefined, after: RowVersion | undefined): void;
  /** Stores the values of a row that did not change. */
  storeValues(key: string, valuesJson: string): void;
  /** Drops the values of a bucket's rows. */
  dropValues(prefix: string): void;
  /** If the bucket changed, calls `hash` and remembers the result, so that `finish` need not read its rows again. */
  cacheBucketHash(prefix: string, hash: () => Latin1Hash | undefined): void;
  finish(): Pick<TableDescription, "rows" | "root">;
}

const openEndedUntil = Number.MAX_SAFE_INTEGER;
const versionColumns = "key, text, since, cells, kept";
const inBucketSql = "tbl = :tbl AND key >= :prefix AND key < :prefix || 'g'";

function ensureTableId({ db }: GuardState, name: string): number {
  const find = (): unknown => db.prepare("SELECT id FROM tables WHERE name = ?").get(name)?.["id"];
  return Number(find() ?? db.prepare("INSERT INTO tables (name) VALUES (?)").run(name).lastInsertRowid);
}

function toRowVersion(row: object): RowVersion {
  const { key, text, since, cells, kept } = row as RowVersion;
  return { key, text, since, cells: toBufferView(cells), kept };
}

/** The hashes of the buckets as of a scan, in order. @throws VERIFY_AUDIT */
function readBuckets(
  { db }: GuardState,
  storedTableId: number,
  scan: number,
  { name, root }: TableDescription,
): Subtree[] {
  const rows = db
    .prepare("SELECT prefix, hash FROM buckets WHERE tbl = ? AND until > ? AND since <= ? ORDER BY prefix")
    .all(storedTableId, scan, scan) as { prefix: string; hash: Uint8Array }[];
  const buckets = rows.map(({ prefix, hash }) => ({ key: prefix, hash: toBufferView(hash).toString("latin1") }));
  if (rootOf(buckets) !== root) throw stateMismatchError(`the hashes of ${name} are not those of scan ${scan}`);
  return buckets;
}

/** @param previousTable the table as of the previous scan; without it, the table begins empty */
export function createTableWriter(
  state: GuardState,
  name: string,
  scan: number,
  previousTable: TableDescription | undefined,
  hashKey: TableWriter["hashKey"],
): TableWriter {
  const { db } = state;
  const storedTableId = ensureTableId(state, name);
  if (previousTable === undefined) {
    db.prepare("REPLACE INTO earlier SELECT *, ? FROM rows WHERE tbl = ?").run(scan, storedTableId);
    db.prepare("DELETE FROM rows WHERE tbl = ?").run(storedTableId);
    db.prepare("UPDATE buckets SET until = ? WHERE tbl = ? AND until = ?").run(scan, storedTableId, openEndedUntil);
  }
  const storedHashes = new Map(
    (previousTable ? readBuckets(state, storedTableId, scan - 1, previousTable) : []).map(({ key, hash }) => [
      key,
      hash,
    ]),
  );
  const hashes = new Map<string, Latin1Hash | undefined>(storedHashes);
  const checkedPrefixes = new Set<string>();
  const changedPrefixes = new Set<string>();
  let rowCount = previousTable?.rows ?? 0;
  const statements = {
    selectBucket: db.prepare(`SELECT ${versionColumns} FROM rows WHERE ${inBucketSql} ORDER BY key`),
    selectNextKey: db.prepare("SELECT key FROM rows WHERE tbl = ? AND key >= ? ORDER BY key LIMIT 1"),
    get: db.prepare(`SELECT ${versionColumns} FROM rows WHERE tbl = ? AND key = ?`),
    selectRemoved: db.prepare(
      `SELECT ${versionColumns} FROM earlier WHERE tbl = ? AND key = ? ORDER BY since DESC LIMIT 1`,
    ),
    put: db.prepare(`REPLACE INTO rows VALUES (${storedTableId}, ?, ?, ${scan}, ?, ?)`),
    moveToEarlier: db.prepare(
      `REPLACE INTO earlier SELECT *, ${scan} FROM rows WHERE tbl = ${storedTableId} AND key = ?`,
    ),
    remove: db.prepare("DELETE FROM rows WHERE tbl = ? AND key = ?"),
    storeValues: db.prepare("UPDATE rows SET kept = :kept WHERE tbl = :tbl AND key = :key AND kept IS NOT :kept"),
    dropValues: db.prepare(`UPDATE rows SET kept = NULL WHERE ${inBucketSql} AND kept IS NOT NULL`),
    // Rows come in the order of the primary key. In any other order, their hash would not fit.
    selectPacked: db.prepare(`SELECT CAST(group_concat(key || cells, '') AS BLOB) AS bytes, count(kept) AS kept,
      min(octet_length(cells)) AS length, count(*) AS count,
      count(*) FILTER (WHERE octet_length(key) = ${keyHexLength} AND typeof(cells) = 'blob') AS formed FROM rows WHERE ${inBucketSql}`),
  };

  const createMismatchError = (): Error => stateMismatchError(`its rows of ${name} are not those of scan ${scan - 1}`);
  /** The buckets that were found to have no values. */
  const prefixesWithoutValues = new Set<string>();

  function readPacked(prefix: string): PackedRows {
    type Aggregate = Record<"kept" | "length" | "count" | "formed", number> & Partial<Pick<PackedRows, "bytes">>;
    const aggregate = statements.selectPacked.get({ tbl: storedTableId, prefix }) as Aggregate;
    const bytes = aggregate.bytes ?? new Uint8Array();
    const cellBytesPerRow = aggregate.length ?? 0;
    // Rows of different lengths could be joined into the bytes of the right ones.
    if (aggregate.formed !== aggregate.count || bytes.length !== aggregate.count * (keyHexLength + cellBytesPerRow))
      throw createMismatchError();
    if (aggregate.kept === 0) prefixesWithoutValues.add(prefix);
    return { bytes, cellBytesPerRow };
  }

  function checkBucketHash(prefix: string, hash: StoredHash): void {
    if (!checkedPrefixes.has(prefix) && hash !== storedHashes.get(prefix)) throw createMismatchError();
    checkedPrefixes.add(prefix);
  }

  function readBucket(prefix: string): RowVersion[] {
    const versions = statements.selectBucket.all({ tbl: storedTableId, prefix }).map(toRowVersion);
    if (!checkedPrefixes.has(prefix)) checkBucketHash(prefix, hashStoredRows(versions));
    return versions;
  }

  function cacheBucketHash(prefix: string, hash: () => Latin1Hash | undefined): void {
    if (changedPrefixes.delete(prefix)) hashes.set(prefix, hash());
  }

  return {
    hashKey,
    readBucket,
    readPacked,
    checkBucketHash,
    cacheBucketHash,
    listOccupiedPrefixes() {
      const occupiedPrefixes = new Set(storedHashes.keys());
      // Each query finds the next bucket with a row, so a small table needs few of them.
      let next = "";
      for (const prefix of bucketPrefixes) {
        if (next < prefix)
          next = (statements.selectNextKey.get(storedTableId, prefix)?.["key"] as string | undefined) ?? "g";
        if (next.startsWith(prefix)) occupiedPrefixes.add(prefix);
      }
      return occupiedPrefixes;
    },
    get(key) {
      const prefix = key.slice(0, prefixHexLength);
      if (!checkedPrefixes.has(prefix)) readBucket(prefix);
      const row = statements.get.get(storedTableId, key);
      return row && toRowVersion(row);
    },
    findRemoved(key) {
      const row = statements.selectRemoved.get(storedTableId, key);
      return row && toRowVersion(row);
    },
    *listKeys(which, chunkLength) {
      const page = "tbl = :tbl AND key > :after";
      const removed = `SELECT key, text FROM earlier WHERE ${page} AND (until = ${scan}
        OR NOT EXISTS (SELECT 1 FROM rows WHERE tbl = earlier.tbl AND key = earlier.key)) GROUP BY key`;
      const query = which === "removed" ? removed : `SELECT key, text FROM rows WHERE ${page}`;
      const statement = db.prepare(`${query} ORDER BY key LIMIT ${chunkLength}`);
      for (let after: string | undefined = ""; after !== undefined;) {
        const rows = statement.all({ tbl: storedTableId, after }) as RowKey[];
        if (rows.length > 0) yield rows;
        after = rows[chunkLength - 1]?.key;
      }
    },
    replace(oldVersion, newVersion) {
      const { key } = (newVersion ?? oldVersion) as RowVersion;
      // No hash covers the stored key text, so it is checked here. It is used only to name a removed row.
      if (
        oldVersion !== undefined &&
        newVersion === undefined &&
        (previousTable?.keyless ? formatKeylessRowName(key) !== oldVersion.text : hashKey(oldVersion.text) !== key)
      )
        throw stateMismatchError(`a key of ${name} was altered`);
      if (oldVersion !== undefined && (oldVersion.since < scan || newVersion === undefined))
        statements.moveToEarlier.run(key);
      if (newVersion === undefined) statements.remove.run(storedTableId, key);
      else statements.put.run(key, newVersion.text, newVersion.cells, newVersion.kept);
      rowCount += Number(oldVersion === undefined) - Number(newVersion === undefined);
      changedPrefixes.add(key.slice(0, prefixHexLength));
    },
    storeValues: (key, valuesJson) => void statements.storeValues.run({ kept: valuesJson, tbl: storedTableId, key }),
    dropValues(prefix) {
      if (!prefixesWithoutValues.has(prefix)) statements.dropValues.run({ tbl: storedTableId, prefix });
    },
    finish() {
      for (const prefix of [...changedPrefixes]) cacheBucketHash(prefix, () => hashRows(readBucket(prefix)));
      const endBucket = db.prepare("UPDATE buckets SET until = ? WHERE tbl = ? AND until = ? AND prefix = ?");
      const insertBucket = db.prepare("INSERT INTO buckets VALUES (?, ?, ?, ?, ?)");
      const buckets: Subtree[] = [];
      for (const [key, hash] of [...hashes].sort(([a], [b]) => (a < b ? -1 : 1))) {
        if (hash !== undefined) buckets.push({ key, hash });
        if (hash === storedHashes.get(key)) continue;
        endBucket.run(scan, storedTableId, openEndedUntil, key);
        if (hash !== undefined) insertBucket.run(storedTableId, openEndedUntil, key, scan, Buffer.from(hash, "latin1"));
      }
      return { rows: rowCount, root: rootOf(buckets) };
    },
  };
}

/** A row as of a scan, with its path to the table's root; undefined if the table did not have it. @throws VERIFY_AUDIT */
export function readRow(
  state: GuardState,
  table: TableDescription,
  scan: number,
  text: string,
): { readonly version: RowVersion; readonly path: MapPath } | undefined {
  const storedTableId = ensureTableId(state, table.name);
  const lookupKey = table.keyless ? text : createKeyHasher(state.settings().secret, table.name)(text);
  const prefix = lookupKey.slice(0, prefixHexLength);
  const buckets = readBuckets(state, storedTableId, scan, table);
  const query = `SELECT ${versionColumns} FROM rows WHERE ${inBucketSql} AND since <= :scan UNION ALL
    SELECT ${versionColumns} FROM earlier WHERE ${inBucketSql} AND since <= :scan AND until > :scan ORDER BY key`;
  const versions = state.db.prepare(query).all({ tbl: storedTableId, prefix, scan }).map(toRowVersion);
  if (hashRows(versions) !== buckets.find((bucket) => bucket.key === prefix)?.hash)
    throw stateMismatchError(`its rows of ${table.name} are not those of scan ${scan}`);
  const version = versions.find(
    (candidate) => (table.keyless ? formatKeylessRowName(candidate.key) : candidate.key) === lookupKey,
  );
  if (version === undefined) return undefined;
  const { key } = version;
  const leaf = { key: Buffer.from(key, "hex"), valueHash: Buffer.from(sha256(mapValueOf(version.cells)), "latin1") };
  return {
    version,
    path: { leaf, branches: [...merklePathOf(versions.map(leafOf), key), ...merklePathOf(buckets, key)] },
  };
}

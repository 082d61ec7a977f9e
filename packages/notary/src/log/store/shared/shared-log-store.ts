/** The `LogStore` driver for databases where several processes share one log. */
import { AttestryError } from "@attestry/core";
import type { Database, PositionalRow } from "@attestry/platform/internal/db";
import { findRegression, type HighWaterMark, openHighWaterMark, readHighWaterMark } from "../high-water.ts";
import {
  mapOptionalRow,
  scannedTables,
  toBytes,
  toCosigned,
  toEntries,
  toHead,
  toInteger,
  toScannedRows,
} from "../log-rows.ts";
import type { LogOptions } from "../log-store.ts";
import {
  type Batch,
  type CurrentHead,
  entriesPerRun,
  type LogRows,
  type LogStore,
  type LookUpRange,
} from "../log-store.ts";
import { checkSize, createAppender, readLogRowState } from "./log-appender.ts";
import { createLogLock, probeWrite, readSize, watchSize } from "./log-coordination.ts";
import { checkNoLoss, reportLoss } from "./log-loss.ts";
import type { LogSql } from "./log-sql-dialect.ts";

export interface SharedLogOptions extends LogOptions {
  /** Folder of this process's `log.mark`, which detects that the database was restored from an older copy. */
  readonly folder?: string | undefined;
}

/**
 * Opens or creates the log of a database. Closing the store closes the database. Read-only access needs SELECT only.
 * @throws as `openLogStore`
 */
export async function openSharedLog(database: Database, sql: LogSql, options: SharedLogOptions): Promise<LogStore> {
  const origin = await readOrCreateOrigin(database, sql, options);
  const highWaterMark = options.folder === undefined ? undefined : readHighWaterMark(options.folder);
  const regression = await readRegression(database, sql, highWaterMark);
  if (options.readOnly !== true) {
    if (highWaterMark !== undefined && regression !== undefined) {
      const newestHead = mapOptionalRow((await database.read(sql.readHead))[0], toHead);
      if (newestHead !== undefined && (await options.isOwnHead?.(origin, newestHead)))
        await reportLoss(database, sql, highWaterMark);
      throw new AttestryError("FATAL_CORRUPT", regression);
    }
    await readSize(database, sql); // throws when another process has reported a loss
  }
  return createStore(database, sql, origin, regression, options);
}

/** Returns the stored origin. If there is no log yet, creates one with the origin from the options. */
async function readOrCreateOrigin(
  database: Database,
  sql: LogSql,
  { origin, readOnly }: SharedLogOptions,
): Promise<string> {
  const read = async () => (await database.read(sql.readOrigin))[0]?.[0];
  let storedOrigin = await read();
  if (storedOrigin === undefined) {
    if (readOnly === true) throw new AttestryError("NOT_FOUND", "There is no log in this database.");
    if (origin === undefined) throw new AttestryError("USAGE", "A new log needs an origin.");
    await database.query(sql.createLog, [origin]);
    storedOrigin = await read();
  }
  if (origin === undefined || origin === storedOrigin) return String(storedOrigin);
  throw new AttestryError("CONFLICT_EXISTS", `The log in this database is ${storedOrigin}, not ${origin}.`);
}

function createStore(
  database: Database,
  sql: LogSql,
  origin: string,
  regression: string | undefined,
  { folder, readOnly }: SharedLogOptions,
): LogStore {
  const highWaterWriter = readOnly === true || folder === undefined ? undefined : openHighWaterMark(folder);
  const appender = createAppender(database, sql);
  const sizeWatcher = watchSize(database, sql);
  const readOne = async <T>(
    text: string,
    values: readonly unknown[],
    toValue: (row: PositionalRow) => T,
  ): Promise<T | undefined> => mapOptionalRow((await database.read(text, values))[0], toValue);
  return {
    origin,
    async readHead(): Promise<CurrentHead | undefined> {
      await appender.fencePendingAppends();
      const [row] = await database.read(readOnly === true ? sql.readHead : sql.readDurableHead);
      if (readOnly !== true) checkNoLoss(toInteger(row?.[6] ?? 0));
      return mapOptionalRow(row, (columns) => ({ ...toHead(columns), note: toBytes(columns[5]) }));
    },
    recordDurableHead: (head) => highWaterWriter?.write(head),
    async append(batch: Batch): Promise<void> {
      await appender.append(batch);
      highWaterWriter?.write(batch.head);
    },
    probeWrite: () => probeWrite(database, sql),
    async findDuplicates(statements): Promise<(number | undefined)[]> {
      const indexes: (number | undefined)[] = new Array(statements.length).fill(undefined);
      const { text, values } = sql.findSeen(statements);
      for (const [position, index] of await database.read(text, values))
        indexes[toInteger(position) - 1] = toInteger(index);
      return indexes;
    },
    readEntries: async (from, to) => toEntries(await database.read(sql.readEntries, [from, to]), from, to),
    readTile: (level, index) => readOne(sql.readTile, [level, index], ([hashes]) => toBytes(hashes)),
    lookUp: (key, range) => lookUp(database, sql, key, range),
    readHeadOf: (index) => readOne(sql.readHeadOf, [index], scannedTables.heads.toRow),
    sizeAt: async (time: number) => (await readOne(sql.readSizeAt, [time], ([size]) => toInteger(size))) ?? 0,
    putCosigned: async (size, note) => void (await database.query(sql.putCosigned, [size, note])),
    readCosigned: (index) => readOne(sql.readCosigned, [index], toCosigned),
    readLatestCosigned: () => readOne(sql.readLatestCosigned, [], toCosigned),
    scan: (table, after, limit) => scan(database, sql, table, after, limit),
    check: async () => [...(regression === undefined ? [] : [regression]), ...(await checkSize(database, sql))],
    shared:
      readOnly === true
        ? undefined
        : {
            withWriteLock: createLogLock(database, sql),
            readSize: () => readSize(database, sql),
            watch: sizeWatcher.watch,
            reportLoss: (lostHead) => reportLoss(database, sql, lostHead),
            readTime: async () =>
              1000 * ((await readOne(sql.readTime, [], ([seconds]) => toInteger(seconds))) ?? Number.NaN),
          },
    async close(): Promise<void> {
      sizeWatcher.stop();
      await database.close();
      highWaterWriter?.close();
    },
  };
}

/** The most runs that one query probes, since the statement lists them. */
export const maxRunsPerQuery = 64;

async function lookUp(
  database: Database,
  sql: LogSql,
  key: Uint8Array,
  { from, to, limit, order }: LookUpRange,
): Promise<number[]> {
  const indexes: number[] = [];
  const firstRun = Math.floor(from / entriesPerRun);
  const { size } = to - from > entriesPerRun ? await readLogRowState(database, sql) : { size: to };
  const runCount = Math.max(0, Math.ceil(Math.min(to, size) / entriesPerRun) - firstRun); // no run is beyond the log's end
  // A frequent key is found in the first run. For a rare key, each query probes twice as many runs as the last.
  let probedRuns = 0;
  let runsPerQuery = 1;
  while (probedRuns < runCount && indexes.length < limit) {
    const lowestRun =
      order === "ascending"
        ? firstRun + probedRuns
        : Math.max(firstRun, firstRun + runCount - probedRuns - runsPerQuery);
    const highestRun =
      order === "ascending"
        ? Math.min(firstRun + runCount, firstRun + probedRuns + runsPerQuery) - 1
        : firstRun + runCount - probedRuns - 1;
    const values = [lowestRun, highestRun, key, from, to, limit - indexes.length];
    for (const [index] of await database.read(sql.lookUp[order], values)) indexes.push(toInteger(index));
    probedRuns += runsPerQuery;
    runsPerQuery = Math.min(2 * runsPerQuery, maxRunsPerQuery);
  }
  return indexes;
}

async function scan<T extends keyof LogRows>(
  database: Database,
  sql: LogSql,
  name: T,
  after: LogRows[T] | undefined,
  limit: number,
): Promise<LogRows[T][]> {
  const table = scannedTables[name];
  const { text, values } = sql.scan(table, after === undefined ? table.startKey : table.keyOf(after), limit);
  return toScannedRows(table, after, await database.read(text, values));
}

async function readRegression(
  database: Database,
  sql: LogSql,
  highWaterMark: HighWaterMark | undefined,
): Promise<string | undefined> {
  if (highWaterMark === undefined) return undefined;
  const [newestSizeRow] = await database.read(sql.readNewestSize);
  const [headAtMark] = await database.read(sql.readHeadFrom, [highWaterMark.size]);
  return findRegression(highWaterMark, toInteger(newestSizeRow?.[0] ?? 0), mapOptionalRow(headAtMark, toHead));
}

/** The `LogStore` driver for databases where several processes share one log. */
import { AttestryError } from "@attestry/core";
import type { Database, Row } from "../../../db/shared/database.ts";
import { findRegression, type HighWaterMark, openHighWaterMark, readHighWaterMark } from "../high-water.ts";
import type { LogOptions } from "../log-store.ts";
import {
  type Batch,
  type CurrentHead,
  entriesPerRun,
  type LogRows,
  type LogStore,
  type LookUpRange,
} from "../log-store.ts";
import { optional, scannedTables, toBytes, toCosigned, toEntries, toHead, toInteger, toScannedRows } from "../rows.ts";
import { checkSize, createAppender, readState } from "./log-append.ts";
import { checkNoLoss, reportLoss } from "./log-loss.ts";
import { createLogLock, readSize, tryWrite, watchSize } from "./log-sharing.ts";
import type { LogSql } from "./log-sql.ts";

export interface SharedLogOptions extends LogOptions {
  /** Folder of this process's `log.mark`, which detects that the database was restored from an older copy. */
  readonly folder?: string | undefined;
}

/**
 * Opens or creates the log of a database. Closing the store closes the database. Read-only access needs SELECT only.
 * @throws as `openLogStore`
 */
export async function openSharedLog(database: Database, sql: LogSql, options: SharedLogOptions): Promise<LogStore> {
  const origin = await openLog(database, sql, options);
  const mark = options.folder === undefined ? undefined : readHighWaterMark(options.folder);
  const regression = await regressionOf(database, sql, mark);
  if (options.readOnly !== true) {
    if (mark !== undefined && regression !== undefined) {
      const newest = optional((await database.read(sql.readHead))[0], toHead);
      if (newest !== undefined && (await options.isOwn?.(origin, newest))) await reportLoss(database, sql, mark);
      throw new AttestryError("FATAL_CORRUPT", regression);
    }
    await readSize(database, sql); // throws when another process has reported a loss
  }
  return createStore(database, sql, origin, regression, options);
}

/** Returns the stored origin. If there is no log yet, creates one with the origin from the options. */
async function openLog(database: Database, sql: LogSql, { origin, readOnly }: SharedLogOptions): Promise<string> {
  const read = async () => (await database.read(sql.readOrigin))[0]?.[0];
  let stored = await read();
  if (stored === undefined) {
    if (readOnly === true) throw new AttestryError("NOT_FOUND", "There is no log in this database.");
    if (origin === undefined) throw new AttestryError("USAGE", "A new log needs an origin.");
    await database.query(sql.addLog, [origin]);
    stored = await read();
  }
  if (origin === undefined || origin === stored) return String(stored);
  throw new AttestryError("CONFLICT_EXISTS", `The log in this database is ${stored}, not ${origin}.`);
}

function createStore(
  database: Database,
  sql: LogSql,
  origin: string,
  regression: string | undefined,
  { folder, readOnly }: SharedLogOptions,
): LogStore {
  const mark = readOnly === true || folder === undefined ? undefined : openHighWaterMark(folder);
  const appender = createAppender(database, sql);
  const watching = watchSize(database, sql);
  const one = async <T>(text: string, values: readonly unknown[], toValue: (row: Row) => T): Promise<T | undefined> =>
    optional((await database.read(text, values))[0], toValue);
  return {
    origin,
    async readHead(): Promise<CurrentHead | undefined> {
      await appender.settle();
      const [row] = await database.read(readOnly === true ? sql.readHead : sql.readProvenHead);
      if (readOnly !== true) checkNoLoss(toInteger(row?.[6] ?? 0));
      return optional(row, (columns) => ({ ...toHead(columns), note: toBytes(columns[5]) }));
    },
    remember: (head) => mark?.write(head),
    async append(batch: Batch): Promise<void> {
      await appender.append(batch);
      mark?.write(batch.head);
    },
    tryWrite: () => tryWrite(database, sql),
    async findSeen(statements): Promise<(number | undefined)[]> {
      const found: (number | undefined)[] = new Array(statements.length).fill(undefined);
      const { text, values } = sql.findSeen(statements);
      for (const [at, index] of await database.read(text, values)) found[toInteger(at) - 1] = toInteger(index);
      return found;
    },
    readEntries: async (from, to) => toEntries(await database.read(sql.readEntries, [from, to]), from, to),
    readTile: (level, index) => one(sql.readTile, [level, index], ([hashes]) => toBytes(hashes)),
    lookUp: (key, range) => lookUp(database, sql, key, range),
    readHeadOf: (index) => one(sql.readHeadOf, [index], scannedTables.heads.toRow),
    sizeAt: async (time: number) => (await one(sql.readSizeAt, [time], ([size]) => toInteger(size))) ?? 0,
    putCosigned: async (size, note) => void (await database.query(sql.putCosigned, [size, note])),
    readCosigned: (index) => one(sql.readCosigned, [index], toCosigned),
    readLatestCosigned: () => one(sql.readLatestCosigned, [], toCosigned),
    scan: (table, after, limit) => scan(database, sql, table, after, limit),
    check: async () => [...(regression === undefined ? [] : [regression]), ...(await checkSize(database, sql))],
    shared:
      readOnly === true
        ? undefined
        : {
            withWriteLock: createLogLock(database, sql),
            watch: watching.watch,
            reportLoss: (lost) => reportLoss(database, sql, lost),
            readTime: async () =>
              1000 * ((await one(sql.readTime, [], ([seconds]) => toInteger(seconds))) ?? Number.NaN),
          },
    async close(): Promise<void> {
      watching.stop();
      await database.close();
      mark?.close();
    },
  };
}

/** The most runs that one query probes, since the statement lists them. */
export const maxProbed = 64;

async function lookUp(
  database: Database,
  sql: LogSql,
  key: Uint8Array,
  { from, to, limit, order }: LookUpRange,
): Promise<number[]> {
  const found: number[] = [];
  const first = Math.floor(from / entriesPerRun);
  const { size } = to - from > entriesPerRun ? await readState(database, sql) : { size: to };
  const runs = Math.max(0, Math.ceil(Math.min(to, size) / entriesPerRun) - first); // no run is beyond the log's end
  // A frequent key is found in the first run. For a rare key, each query probes twice as many runs as the last.
  for (
    let done = 0, width = 1;
    done < runs && found.length < limit;
    done += width, width = Math.min(2 * width, maxProbed)
  ) {
    const low = order === "ascending" ? first + done : Math.max(first, first + runs - done - width);
    const high = order === "ascending" ? Math.min(first + runs, first + done + width) - 1 : first + runs - done - 1;
    const values = [low, high, key, from, to, limit - found.length];
    for (const [index] of await database.read(sql.lookUp[order], values)) found.push(toInteger(index));
  }
  return found;
}

async function scan<T extends keyof LogRows>(
  database: Database,
  sql: LogSql,
  name: T,
  after: LogRows[T] | undefined,
  limit: number,
): Promise<LogRows[T][]> {
  const table = scannedTables[name];
  const { text, values } = sql.scan(table, after === undefined ? table.start : table.key(after), limit);
  return toScannedRows(table, after, await database.read(text, values));
}

async function regressionOf(
  database: Database,
  sql: LogSql,
  mark: HighWaterMark | undefined,
): Promise<string | undefined> {
  if (mark === undefined) return undefined;
  const [newest] = await database.read(sql.readNewest);
  const [marked] = await database.read(sql.readHeadFrom, [mark.size]);
  return findRegression(mark, toInteger(newest?.[0] ?? 0), optional(marked, toHead));
}

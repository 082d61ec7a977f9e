/**
 * Large transactions on a second connection, which has its own thread. The main thread only collects their statements,
 * and neither updates the indexes nor waits for the disk.
 */

import type { SQLInputValue } from "node:sqlite";
import { createLock } from "@attestry/core/lock";
import { pause } from "@attestry/core/retry";
import type { CompiledQuery, DatabaseConnection, Driver, QueryResult } from "kysely";
import { packValues } from "../../system/pack-values.ts";
import { createKysely } from "../sql/create-kysely.ts";
import { sqlite } from "../sql/dialect.ts";
import { ManyRows } from "../sql/many-rows.ts";
import type { DatabaseSchema, Sql } from "../sql/schema-types.ts";
import { type BulkFile, type BulkRequest, startBulkThread } from "./start-bulk-thread.ts";
import { fileSizeOf } from "./wal-files.ts";

/** Bytes of the write-ahead file that bulk writes do not reach unless a reader keeps it from being cleared. */
export const maxWalBytes: number = 160 * 2 ** 20;

export interface BulkWriter<DB> {
  /**
   * Runs `change` as in `Tables.bulkTransaction`, and begins to write. Nothing else may write to the file until `waitUntilIdle`.
   * @param readDb the main thread's connection, outside of a transaction
   * @returns `written` rejects with SQLite's errors, or FATAL_INTERNAL
   */
  begin<T>(readDb: Sql<DB>["db"], change: (sql: Sql<DB>) => Promise<T>): Promise<{ readonly written: Promise<T> }>;
  /** Resolves once the thread has written what was begun. Never rejects. */
  waitUntilIdle(): Promise<void>;
  /** As `Tables.awaitReaders`. */
  awaitReaders(timeoutMs: number): Promise<void>;
  close(): Promise<void>;
}

export function createBulkWriter<DB>(schema: DatabaseSchema<DB>, file: BulkFile): BulkWriter<DB> {
  const thread = startBulkThread(file);
  const writeLock = createLock();
  return {
    waitUntilIdle: writeLock.idle,
    async awaitReaders(timeoutMs) {
      const isWalLarge = (): boolean => fileSizeOf(`${file.path}-wal`) > maxWalBytes;
      for (const deadline = performance.now() + timeoutMs; isWalLarge() && performance.now() < deadline;) {
        await thread.run("clear");
        if (isWalLarge()) await pause(200);
      }
    },
    async begin(readDb, change) {
      const statements: BulkRequest["statements"][number][] = [];
      const values: SQLInputValue[] = [];
      const driver = createStubDriver(async <R>(query: CompiledQuery): Promise<QueryResult<R>> => {
        if (query.query.kind === "SelectQueryNode") {
          if (statements.length > 0) throw new TypeError("a bulk transaction cannot read after it has written");
          return readDb.executeQuery(query as CompiledQuery<R>);
        }
        const [first] = query.parameters;
        const rows = first instanceof ManyRows ? first.rows : [query.parameters];
        statements.push({ sql: query.sql, runCount: rows.length, valuesPerRun: rows[0]?.length ?? 0 });
        for (const row of rows) values.push(...(row as SQLInputValue[]));
        return { rows: [] };
      });
      const collectingTransaction = createKysely<DB>(schema, sqlite, driver).transaction();
      const result = await collectingTransaction.execute((db) => change({ db, dialect: sqlite }));
      const packed = packValues(values.splice(0));
      const written = writeLock.run(() =>
        thread.run({ statements, values: packed }, { transferList: [packed.bytes.buffer] }),
      );
      return { written: written.then(() => result) };
    },
    close: thread.stop,
  };
}

function createStubDriver(executeQuery: DatabaseConnection["executeQuery"]): Driver {
  const noop = async (): Promise<void> => {};
  const streamQuery = (): never => {
    throw new TypeError("read large results in pages");
  };
  return {
    acquireConnection: async () => ({ executeQuery, streamQuery }),
    init: noop,
    releaseConnection: noop,
    destroy: noop,
    beginTransaction: noop,
    commitTransaction: noop,
    rollbackTransaction: noop,
  };
}

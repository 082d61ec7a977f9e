/**
 * Coordination of several processes with one log: the write lock, and polling for others' writes. The log's integrity
 * does not depend on either, but on the compare-and-swap.
 */

import { AttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { type Database, type LockName, type Querier, tryLock } from "@attestry/platform/internal/db";
import { toInteger } from "../log-rows.ts";
import type { SharedLog } from "../log-store.ts";
import { checkNoLoss } from "./log-loss.ts";
import type { LogSql } from "./log-sql-dialect.ts";

const logLock: LockName = { postgres: 0x4174_7375, sqlserver: "attestry.turn" };

/**
 * Without the write lock, the process that has just written would usually win the next write too. The lock is only for
 * fairness, so after waiting three seconds a process goes on without it.
 */
export function createLogLock(database: Database, sql: LogSql): SharedLog["withWriteLock"] {
  return async (write) => {
    await using lock = await tryLock(database, logLock);
    return await write(await readSize(lock ?? database, sql));
  };
}

/** Tests whether a batch could be written now, with a dummy update. Like a batch, it does not depend on the lock. */
export async function probeWrite(database: Database, sql: LogSql): Promise<void> {
  await readSize(database, sql);
  await database.query(sql.tryWrite);
}

/** @throws FATAL_CORRUPT when the row is missing, or says that entries were lost */
export async function readSize(querier: Querier, sql: LogSql): Promise<number> {
  const [row] = await querier.query(sql.readSize);
  if (row === undefined) throw new AttestryError("FATAL_CORRUPT", "The single row of the table log is missing.");
  const size = toInteger(row[0] ?? 0);
  checkNoLoss(size);
  return size;
}

/**
 * Milliseconds between polls for what other processes have written. We poll because a connection that listens for
 * notifications could die unnoticed.
 */
const pollIntervalMs = 200;

export function watchSize(database: Database, sql: LogSql): { watch: SharedLog["watch"]; stop(): void } {
  const abortController = new AbortController();
  return {
    watch(onSize) {
      // harmless: tried again; the heartbeat reports a database that does not answer, and the next write reports a damaged row.
      const poll = (): Promise<unknown> =>
        readSize(database, sql)
          .then(onSize)
          .catch(() => {}); // harmless: reported
      runEvery("watching the log's size", pollIntervalMs, poll, { signal: abortController.signal });
    },
    stop: () => abortController.abort(),
  };
}

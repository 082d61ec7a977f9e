/**
 * Transactions on a SQLite connection, one at a time. With group commit, concurrent ones are savepoints of one
 * transaction and share its sync, which allows thousands of small writes a second.
 */
import type { DatabaseSync } from "node:sqlite";

/** All methods except `durably` throw SQLite's own errors. */
export interface SqliteTransactions {
  begin(): void;
  commit(): void;
  rollBack(cause: unknown): void;
  /** Syncs what has been committed. If a transaction is open, the sync waits until it ends. */
  flush(): void;
  /**
   * Resolves once `action` has resolved and all writes so far are synced.
   * @throws If some writes could not be synced and are lost.
   */
  durably<T>(action: () => Promise<T>): Promise<T>;
}

/** Transactions without group commit: each is durable when `commit` returns. */
export function createSingleTransactions(database: DatabaseSync): SqliteTransactions {
  return {
    begin: () => database.exec("BEGIN IMMEDIATE"),
    commit: () => database.exec("COMMIT"),
    rollBack() {
      // After some errors SQLite has already rolled back.
      if (database.isOpen && database.isTransaction) database.exec("ROLLBACK");
    },
    flush() {},
    durably: (action) => action(),
  };
}

/** Transactions with group commit: each is readable when `commit` returns, and durable when `durably` resolves. */
export function createGroupedTransactions(
  database: DatabaseSync,
  translate: (error: unknown) => unknown,
): SqliteTransactions {
  let group: PromiseWithResolvers<void> | undefined;
  let isWriting = false;
  /**
   * Whether the open transaction is the first of its group. The first needs no savepoint, which saves time: under a
   * savepoint SQLite copies each page that changes.
   */
  let isFirst = false;
  /** Whether the group's commit became due while a transaction was open. */
  let isCommitDue = false;
  let lossCount = 0;
  let lastLossError: unknown;

  function flush(): void {
    isCommitDue = isWriting;
    if (group === undefined || isWriting) return;
    try {
      database.exec("COMMIT");
      group.resolve();
      group = undefined;
    } catch (error) {
      failGroup(error);
      if (database.isOpen && database.isTransaction) database.exec("ROLLBACK");
    }
  }

  function failGroup(error: unknown): void {
    lossCount += 1;
    lastLossError = translate(error);
    group?.reject(lastLossError);
    group = undefined;
  }

  function endTransaction(): void {
    isWriting = false;
    if (isCommitDue) flush();
  }

  return {
    begin() {
      if (group !== undefined && !database.isTransaction) flush(); // the group was rolled back: this reports the loss
      isFirst = group === undefined;
      if (isFirst) {
        database.exec("BEGIN IMMEDIATE");
        group = Promise.withResolvers();
        group.promise.catch(() => {}); // harmless: awaited elsewhere; `durably` reports the failure through `lossCount`
        setImmediate(flush);
      } else database.exec("SAVEPOINT one");
      isWriting = true;
    },
    commit() {
      if (!isFirst) database.exec("RELEASE one");
      endTransaction();
    },
    rollBack(cause) {
      try {
        if (isFirst && database.isTransaction) {
          database.exec("ROLLBACK");
          group?.resolve();
          group = undefined;
        } else if (database.isTransaction) database.exec("ROLLBACK TO one; RELEASE one");
        else failGroup(cause); // SQLite has rolled back the whole group, as it does when the disk is full
      } finally {
        endTransaction();
      }
    },
    flush,
    async durably(action) {
      const lossCountBefore = lossCount;
      const result = await action();
      await group?.promise;
      if (lossCount !== lossCountBefore) throw lastLossError;
      return result;
    },
  };
}

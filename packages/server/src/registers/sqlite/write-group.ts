/**
 * Group commit: concurrent writes to a SQLite file share one transaction and one sync, which allows thousands of small
 * writes a second.
 */
import type { DatabaseSync } from "node:sqlite";

export interface WriteGroup {
  /**
   * Writes atomically. The data is readable at once, and durable when `durably` resolves.
   * @throws what `change` throws
   */
  write<T>(change: () => T): T;
  /** Resolves once all writes so far are synced. @throws when some could not be synced and are lost */
  durably<T>(act: () => Promise<T>): Promise<T>;
  /** Commits what is open, before the file is closed. */
  end(): void;
}

/** @param guard runs SQLite calls, and converts their errors to ours */
export function createWriteGroup(database: DatabaseSync, guard: <T>(act: () => T) => T): WriteGroup {
  let open: PromiseWithResolvers<void> | undefined;
  let losses = 0;
  let loss: unknown;

  function begin(): void {
    database.exec("BEGIN IMMEDIATE");
    open = Promise.withResolvers();
    open.promise.catch(() => {}); // who wrote asks `losses` too
    setImmediate(commit);
  }

  function commit(): void {
    const ending = open;
    if (ending === undefined) return;
    open = undefined;
    try {
      guard(() => database.exec("COMMIT"));
      ending.resolve();
    } catch (error) {
      if (database.isTransaction) database.exec("ROLLBACK");
      lose(ending, error);
    }
  }

  function lose(group: PromiseWithResolvers<void>, error: unknown): void {
    losses += 1;
    loss = error;
    group.reject(error);
  }

  function writeOne<T>(change: () => T): T {
    if (open === undefined) begin();
    database.exec("SAVEPOINT one");
    try {
      const result = change();
      database.exec("RELEASE one");
      return result;
    } catch (error) {
      if (database.isTransaction) database.exec("ROLLBACK TO one; RELEASE one");
      else if (open !== undefined) {
        const lost = open; // SQLite has rolled back all of it, as it does when the disk is full
        open = undefined;
        lose(lost, error);
      }
      throw error;
    }
  }

  return {
    write: (change) => guard(() => writeOne(change)),
    async durably(act) {
      const before = losses;
      const result = await act();
      await open?.promise;
      if (losses !== before) throw loss;
      return result;
    },
    end: commit,
  };
}

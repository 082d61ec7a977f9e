/** The `Database` over a driver's pool of connections: sessions, transactions, repeats, and handles that share the pool. */
import { AttestryError } from "@attestry/core";
import {
  type Connection,
  type Database,
  type DatabaseOptions,
  defaultSilenceLimitMs,
  type Querier,
} from "./shared-database.ts";

/** What differs between the kinds of database. */
export interface DriverPool extends Pick<Database, "kind" | "errors" | "acquire" | "close">, DatabaseOptions {
  /** How often a transaction is run if the server keeps rolling it back in favour of others. */
  readonly maxAttempts: number;
  /** How often a read is repeated on a dead connection. After a server's restart, all idle connections are dead. */
  readonly maxDeadConnectionRetries: number;
}

/** Milliseconds for which a look at the schemas' versions is trusted. */
const maxVersionAgeMs = 1000;

export function createDatabaseHandle(pool: DriverPool, refCount: { handles: number } = { handles: 0 }): Database {
  const { kind, errors, versionWatch, silenceLimitMs = defaultSilenceLimitMs } = pool;
  let isOpen = true;
  refCount.handles += 1;

  async function acquire(timeoutMs?: number): Promise<Connection> {
    if (!isOpen) throw new AttestryError("UNAVAILABLE_STORAGE", "The connection to the database was closed.");
    versionWatch?.outdated.throwIfAborted();
    for (let retriesLeft = pool.maxDeadConnectionRetries; ; retriesLeft--) {
      const connection = await pool.acquire(timeoutMs);
      try {
        if (versionWatch?.isConfirmed(maxVersionAgeMs) === false) await versionWatch.check(connection, kind);
        return connection;
      } catch (error) {
        connection.release(false);
        if (retriesLeft === 0 || !errors.isDeadConnection(error)) throw error;
      }
    }
  }

  /** A connection is not reused after any error: its state is unknown. */
  async function run<T>(
    use: (connection: Connection) => Promise<T>,
    { deadlockRetries = pool.maxAttempts - 1, deadConnectionRetries = 0 } = {},
  ): Promise<T> {
    let connection: Connection | undefined;
    try {
      connection = await acquire();
      const result = await use(connection);
      connection.release(true);
      return result;
    } catch (error) {
      connection?.release(false);
      if (deadlockRetries > 0 && errors.isDeadlockVictim(error))
        return run(use, { deadlockRetries: deadlockRetries - 1, deadConnectionRetries });
      if (deadConnectionRetries > 0 && errors.isDeadConnection(error))
        return run(use, { deadlockRetries, deadConnectionRetries: deadConnectionRetries - 1 });
      throw errors.translate(error);
    }
  }

  async function transact<T>(connection: Connection, use: (querier: Querier) => Promise<T>): Promise<T> {
    await connection.begin();
    try {
      const result = await use(connection);
      await connection.commit();
      return result;
    } catch (error) {
      // harmless: clean-up; on a broken connection the server rolls back by itself
      await connection.rollBack().catch(() => {});
      throw error;
    }
  }

  return {
    kind,
    errors,
    silenceLimitMs,
    versionWatch,
    acquire,
    query: (text, values) => run((connection) => connection.query(text, values)),
    read: (text, values) =>
      run((connection) => connection.query(text, values), { deadConnectionRetries: pool.maxDeadConnectionRetries }),
    session: (use) => run(use, { deadlockRetries: 0 }),
    transaction: (use) => run((connection) => transact(connection, use)),
    createHandle: () => createDatabaseHandle(pool, refCount),
    async close(): Promise<void> {
      if (!isOpen) return;
      isOpen = false;
      refCount.handles -= 1;
      if (refCount.handles === 0) await pool.close();
    },
  };
}

/** The `Database` over a driver's pool of connections: sessions, transactions, repeats, and handles that share the pool. */
import { AttestryError } from "@attestry/core";
import type { Connection, Database, Querier } from "./database.ts";

/** What differs between the kinds of database. */
export interface DriverPool extends Pick<Database, "kind" | "errors" | "lend" | "close"> {
  /** How often a transaction is run if the server keeps rolling it back in favour of others. */
  readonly maxRuns: number;
  /** How often a read is repeated on a dead connection. After a server's restart, all idle connections are dead. */
  readonly maxDead: number;
}

export function handleOn(pool: DriverPool, count: { hands: number } = { hands: 0 }): Database {
  const { kind, errors } = pool;
  let isOpen = true;
  count.hands += 1;

  async function lend(timeout?: number): Promise<Connection> {
    if (!isOpen) throw new AttestryError("UNAVAILABLE_STORAGE", "The connection to the database was closed.");
    return pool.lend(timeout);
  }

  /** A connection is not reused after any error: its state is unknown. */
  async function run<T>(use: (on: Connection) => Promise<T>, { undone = pool.maxRuns - 1, dead = 0 } = {}): Promise<T> {
    let connection: Connection | undefined;
    try {
      connection = await lend();
      const result = await use(connection);
      connection.release(true);
      return result;
    } catch (error) {
      connection?.release(false);
      if (undone > 0 && errors.isUndone(error)) return run(use, { undone: undone - 1, dead });
      if (dead > 0 && errors.isDeadConnection(error)) return run(use, { undone, dead: dead - 1 });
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
    lend,
    query: (text, values) => run((on) => on.query(text, values)),
    read: (text, values) => run((on) => on.query(text, values), { dead: pool.maxDead }),
    session: (use) => run(use, { undone: 0 }),
    transaction: (use) => run((on) => transact(on, use)),
    share: () => handleOn(pool, count),
    async close(): Promise<void> {
      if (!isOpen) return;
      isOpen = false;
      count.hands -= 1;
      if (count.hands === 0) await pool.close();
    },
  };
}

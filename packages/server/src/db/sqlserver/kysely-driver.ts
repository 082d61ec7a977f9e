/** A kysely driver over the notary's own connections: kysely's would open a second pool. */
import type { CompiledQuery, DatabaseConnection, Driver, QueryResult } from "kysely";
import { begin, commit, type Database, rollback } from "./database.ts";
import type { SqlServerConnection, SqlValue } from "./driver.ts";

interface PooledConnection extends DatabaseConnection {
  readonly connection: SqlServerConnection;
  /** True after any error on it. */
  isBroken: boolean;
}

/** Destroying it closes the handle on the database. */
export function createKyselyDriver(database: Database): Driver {
  return {
    init: async () => {},
    acquireConnection: async () => lend(await database.connect()),
    releaseConnection: async (lent) => {
      const { connection, isBroken } = lent as PooledConnection;
      database.release(connection, !isBroken);
    },
    beginTransaction: (lent) => batch(lent, begin),
    commitTransaction: (lent) => batch(lent, commit),
    rollbackTransaction: (lent) => batch(lent, rollback).catch(() => {}), // a broken connection needs no rollback
    destroy: () => database.close(),
  };
}

async function batch(lent: DatabaseConnection, text: string): Promise<void> {
  const { connection } = lent as PooledConnection;
  (lent as PooledConnection).isBroken = true; // until the opposite is known
  await connection.batch(text);
  (lent as PooledConnection).isBroken = text === rollback;
}

function lend(connection: SqlServerConnection): PooledConnection {
  const lent: PooledConnection = {
    connection,
    isBroken: false,
    async executeQuery<R>({ sql, parameters }: CompiledQuery): Promise<QueryResult<R>> {
      try {
        const { rows, columns, affected } = await connection.run(sql, parameters as SqlValue[]);
        const named = rows.map((row) => Object.fromEntries(columns.map((name, at) => [name, row[at]])));
        return { rows: named as R[], numAffectedRows: BigInt(affected) };
      } catch (error) {
        lent.isBroken = true;
        throw error;
      }
    },
    streamQuery(): AsyncIterableIterator<never> {
      throw new TypeError("the catalogue does not stream");
    },
  };
  return lent;
}

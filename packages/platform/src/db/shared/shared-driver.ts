/** A Kysely driver over the notary's own pool of connections to a shared database: Kysely's would open a second pool. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { type CompiledQuery, type DatabaseConnection, type Driver, type QueryResult, SelectQueryNode } from "kysely";
import type { DatabaseSchema } from "../sql/schema-types.ts";
import type { Connection, Database } from "./shared-database.ts";

/**
 * Maximum attempts for a statement outside a transaction. After a server restart all idle connections are dead, and
 * each of them costs one attempt.
 */
const maxAttempts = 9;

/** A Kysely connection that holds a pooled connection only during a statement or a transaction. */
interface LazyConnection extends DatabaseConnection {
  pooledConnection: Connection | undefined;
}

/** @param timeoutMs Overrides the statement time-out. */
export function createSharedDriver(
  database: Database,
  { title, conflictMessage }: DatabaseSchema,
  timeoutMs?: number,
): Driver {
  const { errors } = database;

  function fail(error: unknown): never {
    const cause = errors.translate(error);
    if (isAttestryError(error) || !errors.isDuplicate(error)) throw cause;
    throw new AttestryError("CONFLICT_EXISTS", conflictMessage ?? `${title} already has such a row.`, { cause });
  }

  async function runWithoutTransaction<R>(query: CompiledQuery): Promise<QueryResult<R>> {
    for (let retriesLeft = maxAttempts - 1; ; retriesLeft--) {
      const connection = await database.acquire(timeoutMs);
      try {
        const result = await run<R>(connection, query);
        connection.release(true);
        return result;
      } catch (error) {
        connection.release(false);
        const isRead = SelectQueryNode.is(query.query);
        if (retriesLeft === 0 || !(errors.isDeadlockVictim(error) || (isRead && errors.isDeadConnection(error))))
          throw error;
      }
    }
  }

  function release(lazyConnection: LazyConnection, isReusable: boolean): void {
    lazyConnection.pooledConnection?.release(isReusable);
    lazyConnection.pooledConnection = undefined;
  }

  return {
    init: async () => {},
    async acquireConnection(): Promise<LazyConnection> {
      const lazyConnection: LazyConnection = {
        pooledConnection: undefined,
        executeQuery<R>(query: CompiledQuery): Promise<QueryResult<R>> {
          const connection = lazyConnection.pooledConnection;
          const result = connection === undefined ? runWithoutTransaction<R>(query) : run<R>(connection, query);
          return result.catch(fail);
        },
        streamQuery() {
          throw new TypeError("read large results in pages");
        },
      };
      return lazyConnection;
    },
    async beginTransaction(lazyConnection: LazyConnection) {
      lazyConnection.pooledConnection = await database.acquire(timeoutMs).catch(fail);
      await lazyConnection.pooledConnection.begin().catch(fail);
    },
    async commitTransaction(lazyConnection: LazyConnection) {
      await lazyConnection.pooledConnection?.commit().catch(fail);
      release(lazyConnection, true);
    },
    // On a broken connection the server rolls back by itself.
    rollbackTransaction: async (lazyConnection: LazyConnection) =>
      // harmless: clean-up
      void (await lazyConnection.pooledConnection?.rollBack().catch(() => {})),
    // A connection that is still held had an error, so its state is unknown.
    releaseConnection: async (lazyConnection: LazyConnection) => release(lazyConnection, false),
    destroy: () => database.close(),
  };
}

async function run<R>(connection: Connection, { sql, parameters }: CompiledQuery): Promise<QueryResult<R>> {
  const { rows, columns, affectedRows } = await connection.run(sql, parameters);
  const objectRows = rows.map((row) => Object.fromEntries(columns.map((name, index) => [name, row[index]])));
  return { rows: objectRows as R[], numAffectedRows: BigInt(affectedRows) };
}

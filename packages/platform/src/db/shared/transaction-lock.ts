/**
 * Locks that let one notary write at a time. They are granted in the order of requests. Each is held by a transaction
 * that does nothing else, and that its holder keeps alive with a statement now and then. So a holder that falls silent
 * loses the lock with that transaction (see `Database.silenceLimitMs`). The holder is not told, so whatever it writes
 * needs a compare-and-swap of its own.
 */
import { runEvery } from "@attestry/core/internal/every";
import { createLock } from "@attestry/core/lock";
import type { Connection, Database, Querier } from "./shared-database.ts";

/** PostgreSQL names locks by numbers, SQL Server by text. */
export interface LockName {
  readonly postgres: number;
  readonly sqlserver: string;
}

/** Its queries are for reading, on the lock's connection. Disposing of it releases the lock, and never rejects. */
export interface HeldLock extends Querier, AsyncDisposable {}

/** How many statements a holder sends within the limit of silence. */
const signsOfLifePerLimit = 10;

/** Waits up to three seconds for the lock; undefined if another still holds it. @throws UNAVAILABLE_STORAGE */
export async function tryLock(database: Database, name: LockName): Promise<HeldLock | undefined> {
  const fail = (error: unknown): never => {
    throw database.errors.translate(error);
  };
  const connection = await database.acquire().catch(fail);
  const request = database.kind === "postgres" ? requestAdvisoryLock : requestApplicationLock;
  const isGranted = await request(connection, name).catch((error: unknown) => {
    connection.release(false);
    return fail(error);
  });
  if (!isGranted) {
    await endTransaction(connection);
    return undefined;
  }
  const statements = createLock();
  const query: Querier["query"] = (text, values) => statements.run(() => connection.query(text, values)).catch(fail);
  const keepAlive = runEvery(
    "keeping a lock",
    database.silenceLimitMs / signsOfLifePerLimit,
    // harmless: reported; by the holder's compare-and-swap, if another has taken the lock
    () => query("SELECT 1").catch(() => void keepAlive.stop()),
  );
  return {
    query,
    async [Symbol.asyncDispose]() {
      await keepAlive.stop();
      await statements.run(() => endTransaction(connection));
    },
  };
}

/** If the rollback fails, the connection is closed, which ends the transaction too. */
function endTransaction(connection: Connection): Promise<void> {
  return connection.rollBack().then(
    () => connection.release(true),
    () => connection.release(false), // harmless: clean-up
  );
}

async function requestAdvisoryLock(connection: Connection, { postgres: key }: LockName): Promise<boolean> {
  try {
    // At a stricter level, the holder would read the data as they were before it waited.
    await connection.runBatch(`BEGIN ISOLATION LEVEL READ COMMITTED; SELECT pg_advisory_xact_lock(${key})`);
    return true;
  } catch (error) {
    if ((error as { code?: unknown } | null)?.code === "55P03") return false; // the wait timed out
    throw error;
  }
}

async function requestApplicationLock(connection: Connection, { sqlserver: resource }: LockName): Promise<boolean> {
  await connection.begin();
  const [row] = await connection.query(`
  DECLARE @result int;
  EXEC @result = sp_getapplock @Resource = N'${resource}', @LockMode = N'Exclusive', @LockOwner = N'Transaction', @LockTimeout = 3000;
  SELECT @result`);
  return Number(row?.[0] ?? -1) >= 0; // negative: a time-out
}

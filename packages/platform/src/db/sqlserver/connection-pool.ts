/** The connection pool of one process and one database. */
import { addAbortListener, setMaxListeners } from "node:events";
import { AttestryError } from "@attestry/core";
import { Pool, TimeoutError } from "tarn";
import type { SqlServerConnection } from "./sqlserver-driver.ts";

export interface ConnectionPool {
  /**
   * Waits for a free connection.
   * @throws UNAVAILABLE_STORAGE if none becomes free in time; as `connect`
   */
  acquire(): Promise<SqlServerConnection>;
  /** Returns a connection to the pool. It is closed instead if it is broken, or if `isReusable` is false. */
  release(connection: SqlServerConnection, isReusable: boolean): void;
  close(): Promise<void>;
}

export interface ConnectionPoolOptions {
  connect(): Promise<SqlServerConnection>;
  /** The most connections. */
  readonly maxConnections: number;
  /** The longest wait for `connect`, in milliseconds. */
  readonly connectTimeoutMs: number;
  /** The longest wait behind other callers, in milliseconds. */
  readonly queueTimeoutMs: number;
  /** How long an idle connection is kept, in milliseconds. */
  readonly idleTimeoutMs: number;
}

export function createConnectionPool(options: ConnectionPoolOptions): ConnectionPool {
  const closing = new AbortController();
  setMaxListeners(0, closing.signal); // each waiting caller listens
  const discarded = new WeakSet<SqlServerConnection>();
  const pool = new Pool<SqlServerConnection>({
    create: () => options.connect(),
    validate: (connection) => connection.isOpen && !discarded.has(connection),
    destroy: (connection) => connection.close(),
    min: 0,
    max: options.maxConnections,
    createTimeoutMillis: options.connectTimeoutMs,
    acquireTimeoutMillis: options.connectTimeoutMs,
    idleTimeoutMillis: options.idleTimeoutMs,
    propagateCreateError: true,
  });
  const createBusyError = (): AttestryError =>
    new AttestryError("UNAVAILABLE_STORAGE", "All connections to the database are busy.");

  return {
    async acquire() {
      closing.signal.throwIfAborted();

      // The pool's own limit must outlast a failover, which is too long to keep a whole queue waiting.
      const isQueued = pool.numUsed() + pool.numPendingAcquires() >= options.maxConnections;
      const request = pool.acquire();
      using _listener = addAbortListener(closing.signal, () => request.reject(closing.signal.reason));
      using _timer = isQueued ? setTimeout(() => request.reject(createBusyError()), options.queueTimeoutMs) : undefined;
      return await request.promise.catch((error: unknown) => {
        throw error instanceof TimeoutError ? createBusyError() : error;
      });
    },
    release(connection, isReusable) {
      if (!isReusable) {
        discarded.add(connection);
        connection.close(); // at once, since it may hold locks
      }
      pool.release(connection);
    },
    async close() {
      closing.abort(new AttestryError("UNAVAILABLE_STORAGE", "The database was closed."));
      await pool.destroy();
    },
  };
}

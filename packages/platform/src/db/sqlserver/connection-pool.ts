/** The connection pool of one process and one database. */
import { AttestryError } from "@attestry/core";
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
  /** The longest wait for a connection, in milliseconds. */
  readonly acquireTimeoutMs: number;
  /** How long an idle connection is kept, in milliseconds. */
  readonly idleTimeoutMs: number;
}

export function createConnectionPool({
  connect,
  maxConnections,
  acquireTimeoutMs,
  idleTimeoutMs,
}: ConnectionPoolOptions): ConnectionPool {
  const idleConnections: { readonly connection: SqlServerConnection; readonly timer: NodeJS.Timeout }[] = [];
  const waiters: (() => void)[] = [];
  let inUseCount = 0;
  let isOpen = true;
  let onDrained = (): void => {};

  function popIdleConnection(): SqlServerConnection | undefined {
    for (;;) {
      const entry = idleConnections.pop();
      if (entry === undefined) return undefined;
      clearTimeout(entry.timer);
      if (entry.connection.isOpen) return entry.connection;
      entry.connection.close();
    }
  }

  /** Passes the caller's slot to the request that has waited longest, or frees it if none waits. */
  function releaseSlot(): void {
    const wake = waiters.shift();
    if (wake === undefined) inUseCount -= 1;
    else wake();
    if (inUseCount === 0 && !isOpen) onDrained();
  }

  function waitForConnection(): Promise<void> {
    return new Promise((resolve, reject) => {
      const wake = (): void => {
        clearTimeout(timer);
        resolve();
      };
      const timer = setTimeout(() => {
        waiters.splice(waiters.indexOf(wake), 1);
        reject(new AttestryError("UNAVAILABLE_STORAGE", "All connections to the database are busy."));
      }, acquireTimeoutMs);
      waiters.push(wake);
    });
  }

  return {
    async acquire(): Promise<SqlServerConnection> {
      if (inUseCount >= maxConnections) await waitForConnection();
      else inUseCount += 1;
      try {
        return popIdleConnection() ?? (await connect());
      } catch (error) {
        releaseSlot();
        throw error;
      }
    },

    release(connection: SqlServerConnection, isReusable: boolean): void {
      if (isOpen && isReusable && connection.isOpen) {
        const drop = (): void => {
          idleConnections.splice(
            idleConnections.findIndex((entry) => entry.connection === connection),
            1,
          );
          connection.close();
        };
        idleConnections.push({ connection, timer: setTimeout(drop, idleTimeoutMs).unref() });
      } else connection.close();
      releaseSlot();
    },

    async close(): Promise<void> {
      if (!isOpen) return;
      isOpen = false;
      for (const { connection, timer } of idleConnections.splice(0)) {
        clearTimeout(timer);
        connection.close();
      }
      if (inUseCount > 0) await new Promise<void>((resolve) => (onDrained = resolve));
    },
  };
}

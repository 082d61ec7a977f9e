/** Waits out a failover, during which the server refuses logins (Azure SQL: "Troubleshoot transient connection errors"). */
import { backOff, retry } from "@attestry/core/retry";
import { isFailingOver, sqlErrorNumberOf, translateError } from "./sqlserver-errors.ts";

export interface FailoverOptions {
  readonly host: string;
  /** How long to keep trying to open a connection, in milliseconds. */
  readonly timeoutMs: number;
  /** Ends the waiting. */
  readonly signal: AbortSignal;
}

/** "Cannot open database": the database is missing, or has not arrived on this machine yet. */
const cannotOpenErrorNumber = 4060;
const azureHostPattern = /\.database\.(windows\.net|usgovcloudapi\.net|chinacloudapi\.cn)$/i;

/** Wraps `connect`, so that it is tried again while the database moves. When the waiting ends it throws UNAVAILABLE_STORAGE. */
export function retryDuringFailover<T>(
  connect: () => Promise<T>,
  { host, timeoutMs, signal }: FailoverOptions,
): () => Promise<T> {
  // Outside Azure, a database that has never been opened most likely has a misspelt name, so that is reported at once.
  let mayBeMoving = azureHostPattern.test(host);
  return async () => {
    const deadline = performance.now() + timeoutMs;
    const isTransient = (error: unknown): boolean =>
      isFailingOver(error) || (mayBeMoving && sqlErrorNumberOf(error) === cannotOpenErrorNumber);
    const retryDelayMs = (error: unknown, failures: number): number | undefined => {
      const delayMs = backOff(failures, 100, 5000);
      return isTransient(error) && performance.now() + delayMs <= deadline ? delayMs : undefined;
    };
    try {
      const connection = await retry(connect, retryDelayMs, { signal });
      mayBeMoving = true;
      return connection;
    } catch (error) {
      throw isTransient(error) ? translateError(error) : error;
    }
  };
}

/**
 * The driver interface for SQL Server: connections that run statements. `@attestry/azure` implements it with `tedious`,
 * and is loaded only for a `sqlserver://` address.
 */
import { AttestryError } from "@attestry/core";
import type { StatementResult } from "../shared/shared-database.ts";
import type { SqlServerSettings } from "./sqlserver-url.ts";

/** A table-valued parameter of the type `attestry.list`. Each row has two integers and a byte string. */
export interface TableParameter {
  readonly list: readonly (readonly [number, number, Uint8Array])[];
}

/** A parameter: bigint, nvarchar, varbinary, or a table. */
export type SqlValue = null | number | string | Uint8Array | TableParameter;

export type { StatementResult };

/** The error of a connection: SQL Server's error number, or the connection's state. */
export interface ConnectionError extends Error {
  readonly number?: number | undefined;
  readonly code?: string | undefined;
}

/** One session. It runs one request at a time. */
export interface SqlServerConnection {
  /** Runs statements whose parameters are @1, @2, …; their SET options are reset afterwards. @throws ConnectionError */
  run(text: string, values: readonly SqlValue[]): Promise<StatementResult>;
  /** Runs statements without parameters; settings and transactions persist. @throws ConnectionError */
  batch(text: string): Promise<StatementResult>;
  /** Whether the connection can still be used. */
  readonly isOpen: boolean;
  close(): void;
}

export interface ConnectOptions extends SqlServerSettings {
  /** Milliseconds. A request that takes longer is cancelled. */
  readonly timeouts: { readonly connect: number; readonly request: number };
}

/** A session that can also read more rows than fit in memory, as a guard does. */
export interface StreamingConnection extends SqlServerConnection {
  /** A query's rows in batches of at most `batchSize`. The server waits while a batch is used. @throws ConnectionError */
  stream(text: string, batchSize: number): AsyncIterable<unknown[][]>;
}

export type ConnectSqlServer<Connection = SqlServerConnection> = (options: ConnectOptions) => Promise<Connection>;

/** @throws USAGE when the driver is not installed, with the command that installs it */
export async function loadDriver(): Promise<ConnectSqlServer<StreamingConnection>> {
  try {
    // Resolved at run time, so that the type checker does not need the package.
    const azure = (await import(import.meta.resolve("@attestry/azure"))) as {
      connectSqlServer: ConnectSqlServer<StreamingConnection>;
    };
    return azure.connectSqlServer;
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== "ERR_MODULE_NOT_FOUND") throw cause;
    const message = "SQL Server needs @attestry/azure, which this installation lacks. Install Attestry again.";
    throw new AttestryError("USAGE", message, { cause });
  }
}

/**
 * A database that several notaries share, as its stores use it: statements with positional values, rows as arrays;
 * numbers as numbers, bytes as bytes. Stores use it through Kysely (`shared-tables.ts`), except where hand-written SQL is
 * faster.
 */
import type { AttestryError } from "@attestry/core";
import type { DatabaseSchema } from "../sql/schema-types.ts";

export type PositionalRow = readonly unknown[];

/** A statement and its values. */
export interface SqlStatement {
  readonly text: string;
  readonly values: readonly unknown[];
}

/** Errors: UNAVAILABLE_STORAGE, FATAL_CORRUPT, FATAL_INTERNAL; `data` has the server's own code, if there is one. */
export interface Querier {
  /** @param text One of a small set of statements, since the server keeps each one prepared. */
  query(text: string, values?: readonly unknown[]): Promise<PositionalRow[]>;
}

/** One connection of the pool. Its errors are the driver's own: see `DatabaseErrors`. */
export interface Connection extends Querier {
  run(text: string, values: readonly unknown[]): Promise<StatementResult>;
  /** Runs statements that have no parameters. Their settings and open transactions stay on the connection. */
  runBatch(text: string): Promise<unknown>;
  begin(): Promise<unknown>;
  commit(): Promise<unknown>;
  rollBack(): Promise<unknown>;
  /** Returns the connection to the pool, or closes it if `isReusable` is false, since its state is then unknown. */
  release(isReusable: boolean): void;
}

export interface StatementResult {
  /** Integers as numbers, bytes as bytes, text as strings. */
  readonly rows: PositionalRow[];
  /** The names of the columns. */
  readonly columns: readonly string[];
  /** How many rows the statements wrote. */
  readonly affectedRows: number;
}

/** Interprets the errors of one kind of database. */
export interface DatabaseErrors {
  /** Converts a statement's error to an `AttestryError`. */
  translate(error: unknown): AttestryError;
  /**
   * Converts an error from opening the database. If the operator can correct it, the result is USAGE and says what to
   * do.
   */
  translateOpen(error: unknown): AttestryError;
  isDuplicate(error: unknown): boolean;
  /** Whether the server rolled the transaction back in favour of another, so that it should be run again. */
  isDeadlockVictim(error: unknown): boolean;
  isDeadConnection(error: unknown): boolean;
}

export interface DatabaseOptions {
  /** Only tests pass it. Default: `defaultSilenceLimitMs`. */
  readonly silenceLimitMs?: number | undefined;
  /** For a notary: no connection is handed out once a newer version has migrated the database. */
  readonly versionWatch?: VersionWatch | undefined;
}

/** All pools of a notary share one watch. */
export interface VersionWatch {
  /** Watches a schema whose tables exist. */
  add(schema: DatabaseSchema): void;
  /** The newest version that this program knows of each watched schema, by its name. */
  listKnownVersions(): Record<string, number>;
  /** Whether a check within the last `maxAgeMs` milliseconds found only versions that this program knows. */
  isConfirmed(maxAgeMs: number): boolean;
  /** Looks at the versions. @throws FATAL_VERSION, now and from then on; the querier's errors */
  check(querier: Querier, kind: Database["kind"]): Promise<void>;
  /** Aborts when a newer version is found, with the error of `check`. */
  readonly outdated: AbortSignal;
}

export const defaultSilenceLimitMs = 10_000;

export interface Database extends Querier {
  /** A transaction whose process sends nothing for this many milliseconds is ended, and loses its locks. */
  readonly silenceLimitMs: number;
  readonly versionWatch: VersionWatch | undefined;
  readonly kind: "postgres" | "sqlserver";
  readonly errors: DatabaseErrors;
  /** @param timeoutMs Overrides the statement time-out on PostgreSQL. */
  acquire(timeoutMs?: number): Promise<Connection>;
  /** As `query`, for reads: repeated when the connection turns out to be dead, as idle ones can be. */
  read(text: string, values?: readonly unknown[]): Promise<PositionalRow[]>;
  /**
   * Runs one transaction: committed and durable when this resolves, rolled back when it rejects, unless the connection
   * was lost. `use` may run more than once, when the server requires it.
   */
  transaction<T>(use: (querier: Querier) => Promise<T>): Promise<T>;
  /** A dedicated connection, for session state. It is closed when `use` rejects. */
  session<T>(use: (querier: Querier) => Promise<T>): Promise<T>;
  /** Another handle on the same connections, which are closed with the last handle. */
  createHandle(): Database;
  /** Later calls reject with UNAVAILABLE_STORAGE. */
  close(): Promise<void>;
}

/** Opens a store on a new database handle, and closes the handle if opening fails. */
export async function openWithNewHandle<D extends { close(): Promise<void> }, S>(
  shared: { createHandle(): D },
  open: (database: D) => Promise<S>,
): Promise<S> {
  const database = shared.createHandle();
  try {
    return await open(database);
  } catch (error) {
    await database.close();
    throw error;
  }
}

/**
 * A database that several notaries share, as its stores use it: statements with positional values, rows as arrays;
 * numbers as numbers, bytes as bytes. Placeholders and all other SQL differ by kind, so each store is given its
 * statements.
 */
import { AttestryError } from "@attestry/core";

export type Row = readonly unknown[];

/** A statement and its values. */
export interface Statement {
  readonly text: string;
  readonly values: readonly unknown[];
}

/** Errors: UNAVAILABLE_STORAGE, FATAL_CORRUPT, FATAL_INTERNAL; `data` has the server's own code, if there is one. */
export interface Querier {
  /** @param text one of a few: the server keeps each prepared */
  query(text: string, values?: readonly unknown[]): Promise<Row[]>;
}

export interface Database extends Querier {
  /** As `query`, for reads: repeated when the connection turns out to be dead, as idle ones can be. */
  read(text: string, values?: readonly unknown[]): Promise<Row[]>;
  /**
   * Runs one transaction: committed and durable when this resolves, rolled back when it rejects, unless the connection
   * was lost. `use` may run more than once, when the server requires it.
   */
  transaction<T>(use: (querier: Querier) => Promise<T>): Promise<T>;
  /** A dedicated connection, for session state. It is closed when `use` rejects. */
  session<T>(use: (querier: Querier) => Promise<T>): Promise<T>;
  /** Another handle on the same connections, which are closed with the last handle. */
  share(): Database;
  /** Later calls reject with UNAVAILABLE_STORAGE. */
  close(): Promise<void>;
}

/** The error of a call after closing. */
export function closedDatabase(): AttestryError {
  return new AttestryError("UNAVAILABLE_STORAGE", "The connection to the database was closed.");
}

/** Opens a store on its own handle, which is closed if that fails. */
export async function onOwnHand<D extends { close(): Promise<void> }, S>(
  shared: { share(): D },
  open: (database: D) => Promise<S>,
): Promise<S> {
  const database = shared.share();
  try {
    return await open(database);
  } catch (error) {
    await database.close();
    throw error;
  }
}

/**
 * The interface to a source: the database or files that a guard reads. It never writes, and returns values as text
 * whose format depends on no setting of the database.
 */
import { AttestryError } from "@attestry/core";
import type { Column } from "@attestry/core/row";
import { type TableSettings, usage } from "../settings.ts";

/** A value for each column, in the order of the layout. */
export type Row = readonly (string | null)[];

export interface Layout {
  readonly name: string;
  readonly key: readonly string[];
  readonly columns: readonly Column[];
}

/** All tables at one moment. */
export interface Snapshot {
  /** Milliseconds since 1970. */
  readonly time: number;
  /** One for each table, in the order of the tables in the settings. */
  readonly layouts: readonly Layout[];
  /** PostgreSQL only: the snapshot's position in the replication stream. */
  readonly mark?: Mark;
  /** Every row, in any order, in batches of at most `most`. */
  rows(layout: Layout, most: number): AsyncIterable<readonly Row[]>;
  /** Returns the row with that key if the table has it, and possibly other rows too. */
  find(layout: Layout, key: readonly string[]): Promise<readonly Row[]>;
  /** Safe to call more than once. */
  close(): Promise<void>;
}

export interface Mark {
  /** `pg_current_snapshot()`: which transactions are visible in the snapshot. */
  readonly snapshot: string;
  /** All visible transactions committed before this position of the write-ahead log. */
  readonly position: string;
  /** Each table's object id, in the order of the layouts. */
  readonly relations: readonly number[];
}

/** @param primaryKey empty if the table has none @throws USAGE */
export function layoutOf(table: TableSettings, columns: readonly Column[], primaryKey: readonly string[]): Layout {
  const { name, key = primaryKey } = table;
  const names = columns.map((column) => column.name);
  if (key.length === 0) {
    const cure = `Add a primary key, or name columns that identify each row: --row-key ${name}:COLUMN`;
    throw usage(`The table ${name} has no primary key, so a changed row could not be named. ${cure}`);
  }
  const missing = key.find((column) => !names.includes(column));
  if (missing !== undefined)
    throw usage(`The table ${name} has no column ${missing} for its key. It has: ${names.join(", ")}.`);
  const twice = names.find((column, at) => names.indexOf(column) !== at);
  if (twice !== undefined) throw usage(`The table ${name} has two columns named "${twice}". Rename one.`);
  return { name, key, columns };
}

export function noSuchTable(name: string): AttestryError {
  const cure = "Check its spelling and the login's grants. If it was dropped, find out who did that.";
  return usage(`The source has no table ${name}. ${cure}`);
}

/** The error for a source that cannot be read, perhaps only temporarily. */
export function unreadable(why: string, cause?: unknown): AttestryError {
  return new AttestryError("UNAVAILABLE_STORAGE", `The source cannot be read: ${why} Nothing was registered.`, {
    cause,
  });
}

/** Quotes an identifier as in standard SQL. */
export function quoteName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

/** The number of characters after which a batch ends, so that wide rows need no more memory than narrow ones. */
export const batchLength = 250_000;

export function lengthOf(row: Row): number {
  let length = 0;
  for (const value of row) length += 8 + (value?.length ?? 0);
  return length;
}

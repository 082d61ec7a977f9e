/** The interface of what a guard reads. A source never writes, and returns values as text that no setting affects. */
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
  /** In the order of the settings. */
  readonly layouts: readonly Layout[];
  /** PostgreSQL only: what relates the snapshot to the stream. */
  readonly mark?: Mark;
  /** Every row, in any order, in batches of at most `most`. */
  rows(layout: Layout, most: number): AsyncIterable<readonly Row[]>;
  /** Returns the row with that key if the table has it, and possibly other rows too. */
  find(layout: Layout, key: readonly string[]): Promise<readonly Row[]>;
  /** May be called again. */
  close(): Promise<void>;
}

export interface Mark {
  /** `pg_current_snapshot()`: which transactions the snapshot has. */
  readonly snapshot: string;
  /** They all committed before this position of the write-ahead log. */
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

/** The source failed, perhaps only for now. */
export function unreadable(why: string, cause?: unknown): AttestryError {
  return new AttestryError("UNAVAILABLE_STORAGE", `The source cannot be read: ${why} Nothing was registered.`, {
    cause,
  });
}

/** An identifier in standard SQL. */
export function quoteName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

/** The characters after which a batch ends, so that wide rows need no more memory than narrow ones. */
export const batchLength = 250_000;

export function lengthOf(row: Row): number {
  let length = 0;
  for (const value of row) length += 8 + (value?.length ?? 0);
  return length;
}

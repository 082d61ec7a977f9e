/**
 * The interface to a source: the database or files that a guard reads. It never writes, and returns values as text
 * whose format depends on no setting of the database. A driver only lists and describes what is there; which table is
 * which, and what changed, is decided in `catalogue/`. `test-kit/snapshot-contract.ts` tests every driver.
 */

import { isUtf8 } from "node:buffer";
import { AttestryError, isAttestryError } from "@attestry/core";
import { retry } from "@attestry/core/retry";
import type { Column } from "@attestry/core/row";

/** A value for each column that was asked for, in that order. */
export type Row = readonly (string | null)[];

/** A table or view, as the source lists it. */
export interface Relation {
  /** Undefined if the source has no schemas. */
  readonly schema?: string | undefined;
  readonly name: string;
  /** Whether its schema is the one that a bare name means: `public`, `dbo`. */
  readonly isInDefaultSchema?: boolean | undefined;
  /** Stays when it is renamed, and differs when it is made anew. Undefined if the source has no such thing. */
  readonly id?: string | undefined;
  /** True for a view, and for a partition or a table of the database system itself. `--all` does not take those. */
  readonly isView: boolean;
  /** Whether it is a table whose rows are in another source. It counts as a view. */
  readonly isLink?: boolean | undefined;
}

/**
 * Picks the relations to describe. A driver calls it with everything that it lists, and may do so more than once.
 * @param source as `Snapshot.id`
 */
export type ChooseRelations = (relations: readonly Relation[], source?: string) => readonly Relation[];

export interface SourceColumn extends Column {
  /** Unique in its table; stays when the column is renamed or gets another type. */
  readonly id?: string | undefined;
  /** Whether the source computes it from the row's other columns. */
  readonly isGenerated?: boolean | undefined;
  /** Whether it cannot be read. It is then never asked for. */
  readonly isWithheld?: boolean | undefined;
  /** Whether that is because the guard cannot read its type, and not because the login may not. */
  readonly isUnsupported?: boolean | undefined;
  /** MySQL only: the character set of a text. */
  readonly charset?: string | null | undefined;
  /** For a column that `createContentColumn` made: the name of the column that refers to the content. */
  readonly contentOf?: string | undefined;
}

/** Something besides rows that decides what the application sees or may write. */
export interface Definition {
  /** `column` is a column's default and the like, under the column's name. */
  readonly kind: "view" | "policy" | "trigger" | "rule" | "function" | "setting" | "constraint" | "column";
  /** Unique for its kind, in its table or snapshot. It is sent to the notary; the text is not. */
  readonly name: string;
  readonly text: string;
  /** While this stays, the definition counts as the same, although renaming something else has changed its text. */
  readonly version?: string | undefined;
}

export interface SourceTable extends Relation {
  /** The primary key's columns. Empty if there is none. */
  readonly key: readonly string[];
  readonly columns: readonly SourceColumn[];
  /** The partitions and other tables whose rows it shows. */
  readonly partitions?: readonly { readonly id: string; readonly name: string }[] | undefined;
  /** Its own triggers, policies, constraints and so on. */
  readonly definitions: readonly Definition[];
  /** Why its rows cannot all be read, with a hint. Key, columns and definitions are then ignored. */
  readonly fault?: AttestryError | undefined;
}

/** A server's catalogue, which was read for all tables at once. */
export interface ServerCatalogue<Table extends SourceTable = SourceTable> {
  readonly relations: readonly Relation[];
  describe(relation: Relation): Table;
  /** As `Snapshot.definitions`. */
  relatedDefinitions(tables: readonly SourceTable[]): Definition[];
}

/**
 * All tables at one moment. A method's `table` is a copy of one of `tables`, with the columns to return and the key that
 * the guard uses. A method that fails for that table alone throws `createTableFault`, and the snapshot stays usable.
 */
export interface Snapshot {
  /** The moment that the rows are of, in milliseconds since 1970: for an export or a lagging replica, an earlier one. */
  readonly time: number;
  /** Differs for a database that was restored from a dump, whose tables and columns therefore have other ids. */
  readonly id?: string | undefined;
  /** One for each relation that was chosen, in that order. */
  readonly tables: readonly SourceTable[];
  /** What belongs to no single table: the views that show these tables, and the functions that definitions call. */
  readonly definitions: readonly Definition[];
  /** PostgreSQL only: the snapshot's position in the replication stream. */
  readonly streamPosition?: SnapshotPosition;
  /** Every row, in any order, in batches of at most `batchSize`. */
  readRows(table: SourceTable, batchSize: number): AsyncIterable<readonly Row[]>;
  /** Returns the row with that key if the table has it, and possibly other rows too. */
  findRows(table: SourceTable, key: readonly string[]): Promise<readonly Row[]>;
  /** `count(*)`, or `count(column)`. */
  countRows(table: SourceTable, column?: string): Promise<number>;
  /**
   * The texts, as `readRows` returns them, of the values for which the source finds `column = 'value'` true, and how many
   * rows have each. It may add, with 0 rows, the text that the value would have.
   */
  countMatchingValues(table: SourceTable, column: string, value: string): Promise<readonly ValueCount[]>;
  /** How the source compares a column's values. Undefined, as without this method, if only equal texts are equal. */
  readEquality?(table: SourceTable, column: string): Promise<ValueLabeler | undefined>;
  /** Safe to call more than once. */
  close(): Promise<void>;
}

/**
 * Gives each text a label. Within one call, labels are equal if the source finds the values equal. It reads no table,
 * and works after the snapshot is closed.
 * @throws `createTableFault` if the source refuses the comparison; `unreadableSourceError`
 */
export type ValueLabeler = (texts: readonly string[]) => Promise<readonly string[]>;

export interface ValueCount {
  readonly text: string;
  readonly rowCount: number;
}

export interface SnapshotPosition {
  /** `pg_current_snapshot()`: which transactions are visible in the snapshot. */
  readonly xidSnapshot: string;
  /** All visible transactions committed before this position of the write-ahead log. */
  readonly walPosition: string;
  /** Runs a query in the snapshot, until that is closed. */
  readonly query: (text: string, values?: readonly unknown[]) => Promise<Row[]>;
}

/** The column that stands for the content of the large object or file that another column names. */
export function createContentColumn(column: string): SourceColumn {
  return { name: `${column} (content)`, type: "sha256", contentOf: column };
}

/** A content column's text is null, the content's hash in hexadecimal, or one of these. */
export const contentPlaceholders = { missing: "missing", unreadable: "unreadable" } as const;

/** The name with its schema, for people. */
export function qualifiedNameOf({ schema, name }: Pick<Relation, "schema" | "name">): string {
  return schema === undefined ? name : `${schema}.${name}`;
}

/** The error for a source that cannot be read, perhaps only temporarily. */
export function unreadableSourceError(reason: string, cause?: unknown): AttestryError {
  return new AttestryError("UNAVAILABLE_STORAGE", `The source cannot be read: ${reason} Nothing was registered.`, {
    cause,
  });
}

/** The error for one table that cannot be read, while the others can. @param message whole sentences, with a hint */
export function createTableFault(message: string, cause?: unknown): AttestryError {
  return new AttestryError("USAGE", message, { cause, data: { scope: "table" } });
}

export function isTableFault(error: unknown): error is AttestryError {
  return isAttestryError(error) && error.data["scope"] === "table";
}

/** A table of which nothing is known but why it cannot be read. */
export function createFaultyTable(relation: Relation, fault: AttestryError): SourceTable {
  return { ...relation, key: [], columns: [], definitions: [], fault };
}

/** The text of bytes that should be UTF-8: `\x` and hexadecimal if they are not. */
export function textOfBytes(bytes: Buffer): string {
  return isUtf8(bytes) ? bytes.toString() : `\\x${bytes.toString("hex")}`;
}

/** Quotes an identifier as in standard SQL. */
export function quoteName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

/** The number of characters after which a batch ends, so that wide rows need no more memory than narrow ones. */
export const maxBatchChars = 250_000;

export function rowLengthOf(row: Row): number {
  let length = 0;
  for (const value of row) length += 8 + (value?.length ?? 0);
  return length;
}

/**
 * Retries `read` ten times a second while it returns undefined, which means that the source changed meanwhile.
 * @throws `unreadableSourceError(reason)` when it may not be retried; the errors of `read`
 */
export function retryUntilStable<T>(
  read: () => Promise<T | undefined>,
  mayRetry: (attempts: number) => boolean,
  reason: string,
): Promise<T> {
  const stillChangingError = unreadableSourceError(reason);
  return retry(
    async () => (await read()) ?? Promise.reject(stillChangingError),
    (error, attempts) => (error === stillChangingError && mayRetry(attempts) ? 100 : undefined),
  );
}

/**
 * How a feature declares its tables. Opening, migrating, backup, the audit of files and `attestry grant` all follow
 * from this declaration.
 */
import type { Kysely } from "kysely";
import type { ColumnType, Dialect } from "./dialect.ts";

/** Tables of any version. */
export type AnyTables = Record<string, Record<string, unknown>>;

export interface DatabaseSchema<DB = AnyTables> {
  /** The name of the schema's row in a shared database's table of versions. */
  readonly name: string;
  /** The schema's name for users, at the start of a sentence: "The access store". */
  readonly title: string;
  /** The schema's SQLite file in a data folder; omitted if it exists only in shared databases. */
  readonly file?: SqliteFile;
  /** Set if the schema stays in the data folder even when the notary has a shared database. */
  readonly isLocal?: true;
  /** The tables, by the names that statements and SQLite use. */
  readonly tables: { readonly [T in keyof DB]: TableOptions };
  /** The migrations in order, numbered from 1. Append only: a released migration never changes. */
  readonly migrations: readonly Migration[];
  /** The table with the single column `version`, for a schema that has always stored its version in such a table. */
  readonly versionTable?: string;
  /** The message of CONFLICT_EXISTS, when a row has the key of another. */
  readonly conflictMessage?: string;
}

export interface SqliteFile {
  readonly name: string;
  /**
   * SQLite's application id. It is stored in the file's header, so that another program's database is not mistaken for
   * this one.
   */
  readonly applicationId?: number;
  /** Pragmas of a connection that writes. */
  readonly writePragmas?: string;
  /** Concurrent transactions share one sync. They are then durable only when `Tables.durably` resolves. */
  readonly hasGroupCommit?: true;
  /** Set if only one process may have the file open. */
  readonly isExclusive?: true;
  /** Set if the store checks the file's pages itself, so that the audit of files need not. */
  readonly hasOwnCheck?: true;
}

export interface TableOptions {
  /** What a notary's database user may do besides SELECT and INSERT. */
  readonly allowedChanges: readonly ("UPDATE" | "DELETE")[];
  /** The table's name in a shared database, if that differs. */
  readonly sharedName?: string;
  /** The names of its columns in a shared database, where they differ. Select such a column with an alias. */
  readonly sharedColumns?: Readonly<Record<string, string>>;
  /** Columns of bytes that are null in SQLite and empty in a shared database: see `Dialect.noBytes`. */
  readonly emptyForNull?: readonly string[];
  /** Columns that only a shared database has, each with the SQLite expression that fills it when data moves there. */
  readonly sharedOnly?: Readonly<Record<string, string>>;
  /** The table's key is `serial`, so a shared database numbers its rows itself. */
  readonly isNumbered?: true;
  /** The table may be missing: a reader may meet a copy from before it was added. */
  readonly isOptional?: true;
  /** A table for a version or a lock, which is specific to each storage. Backups and moves leave it out. */
  readonly isNotCopied?: true;
}

export interface Migration {
  /** Runs in one transaction with all other pending ones, while no other process migrates. */
  up(migrator: Migrator): Promise<unknown>;
  /** Whether read-only programs, such as the audit, can read a database that lacks this migration. */
  readonly isOptionalForReaders?: true;
}

export interface TableShape {
  /** The columns' types by name. A column whose name ends in "?" may be null. */
  readonly columns: Readonly<Record<string, ColumnType>>;
  /** The columns of the primary key. Omitted if a column is `serial`. */
  readonly key?: readonly string[];
  readonly indexes?: readonly (readonly string[])[];
  /** Conditions that every row meets, in SQL that all databases accept. */
  readonly checks?: readonly string[];
  /** The table's rows are short and found by their key: SQLite then stores them in the key's index. */
  readonly isClustered?: true;
}

export interface IndexOptions {
  readonly name?: string;
  readonly isUnique?: boolean;
  /** A condition in SQL: only the rows that meet it are indexed. */
  readonly where?: string;
}

/** The operations available to a migration. Each works in all three databases. */
export interface Migrator {
  /** For changes to rows, and for anything that the other methods do not cover. */
  readonly db: Kysely<AnyTables>;
  readonly dialect: Dialect;
  hasTable(table: string): Promise<boolean>;
  createTable(table: string, shape: TableShape): Promise<void>;
  /** @param initialValue the value in existing rows; without one the column may be null */
  addColumn(table: string, column: string, type: ColumnType, initialValue?: string | number): Promise<void>;
  /** Gives a text column the type `long`. The column must be in no key or index, and never null. */
  widenColumn(table: string, column: string): Promise<void>;
  /** Does nothing if the table has an index of that name. */
  createIndex(table: string, columns: readonly string[], options?: IndexOptions): Promise<void>;
  /** Runs hand-written statements, one after the other. */
  run(...statements: readonly string[]): Promise<void>;
}

/** Tables, or a transaction on them. */
export interface Sql<DB> {
  readonly db: Kysely<DB>;
  readonly dialect: Dialect;
}

/** A feature's open tables. Statements throw CONFLICT_EXISTS, UNAVAILABLE_STORAGE, FATAL_CORRUPT or FATAL_INTERNAL. */
export interface Tables<DB> extends Sql<DB> {
  /**
   * Runs one transaction. `change` must use only the handle that it is given, since SQLite has one connection; and it
   * may run more than once, when the server requires it.
   */
  transaction<T>(change: (sql: Sql<DB>) => Promise<T>): Promise<T>;
  /**
   * Like `transaction`, for thousands of rows: SQLite writes them on another thread. `change` must do all its reading
   * before its first write, and gets no results from its writes. Others' reads do not wait for it.
   */
  bulkTransaction<T>(change: (sql: Sql<DB>) => Promise<T>): Promise<T>;
  /**
   * For bulk work that can wait. While a long reader, such as an audit, keeps SQLite from clearing a large write-ahead
   * file, this waits for it, for at most `timeoutMs`.
   */
  awaitReaders(timeoutMs: number): Promise<void>;
  /**
   * Resolves once `action` has resolved and all writes so far are synced.
   * @throws If some writes could not be synced and are lost.
   */
  durably<T>(action: () => Promise<T>): Promise<T>;
  /** Removes overwritten data from SQLite's side files. A database server does that on its own schedule. */
  purge(): Promise<void>;
  /** SQLite's own check of the file: one line for each problem. */
  check(): Promise<string[]>;
  /** Later statements reject with UNAVAILABLE_STORAGE. */
  close(): Promise<void>;
}

export interface OpenTablesOptions {
  /** Changes nothing, and may run beside the notary. */
  readonly readOnly?: boolean | undefined;
  /** Migrates only up to this version, for a copy of an older database. */
  readonly version?: number | undefined;
}

/** A table's name in this kind of database. */
export function storedTableNameOf({ tables }: DatabaseSchema, { name }: Pick<Dialect, "name">, table: string): string {
  return name === "sqlite" ? table : (tables[table]?.sharedName ?? table);
}

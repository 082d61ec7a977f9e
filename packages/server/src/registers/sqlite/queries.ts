/** Statements on `registers.db`, with errors converted to ours. */
import type { DatabaseSync, SQLInputValue, SQLOutputValue, StatementSync } from "node:sqlite";
import { guard, type SqliteFile } from "../../db/sqlite/file.ts";
import type { WriteGroup } from "./write-group.ts";

export type Row = Record<string, SQLOutputValue>;

/** Each is prepared on first use: a read-only file may lack a table, which is then never queried. */
export interface Queries {
  get(sql: string): (...values: SQLInputValue[]) => Row | undefined;
  all(sql: string): (...values: SQLInputValue[]) => Row[];
  run(sql: string): (...values: SQLInputValue[]) => void;
  /** Returns the new row's id. */
  insert(sql: string): (...values: SQLInputValue[]) => number;
  /** Writes atomically. */
  together<T>(write: () => T): T;
}

export function createQueries(database: DatabaseSync, file: SqliteFile, { write }: WriteGroup): Queries {
  const lazily =
    <T>(use: (statement: StatementSync, values: SQLInputValue[]) => T) =>
    (sql: string): ((...values: SQLInputValue[]) => T) => {
      let statement: StatementSync | undefined;
      return (...values) =>
        guard(file, () => {
          statement ??= database.prepare(sql);
          return use(statement, values);
        });
    };
  return {
    get: lazily((statement, values) => statement.get(...values)),
    all: lazily((statement, values) => statement.all(...values)),
    run: lazily((statement, values) => void statement.run(...values)),
    insert: lazily((statement, values) => Number(statement.run(...values).lastInsertRowid)),
    together: write,
  };
}

/**
 * Inserts many rows with few statements, since a statement's overhead is greater than the cost of writing a short row.
 */
import type { DatabaseSync, SQLInputValue } from "node:sqlite";

/** The number of rows in one statement. Larger statements are no faster. */
const rowsPerStatement = 32;

/**
 * Call it inside a transaction that is rolled back on an error: a failed call may have inserted some of its rows.
 * @param values the columns of the first row, then those of the second, and so on
 */
export type InsertRows = (values: readonly SQLInputValue[]) => void;

/**
 * @param onConflict Avoid SQLite's default, ABORT, which copies each changed page so that it can undo a single
 * statement.
 */
export function prepareInsertRows(
  db: DatabaseSync,
  table: string,
  columnCount: number,
  onConflict: "FAIL" | "IGNORE",
): InsertRows {
  const row = `(${new Array(columnCount).fill("?").join()})`;
  const statements = [rowsPerStatement, 1].map((rowCount) => ({
    valueCount: rowCount * columnCount,
    insert: db.prepare(`INSERT OR ${onConflict} INTO ${table} VALUES ${new Array(rowCount).fill(row).join()}`),
  }));
  return (values) => {
    let offset = 0;
    for (const { valueCount, insert } of statements)
      for (; offset + valueCount <= values.length; offset += valueCount)
        insert.run(...values.slice(offset, offset + valueCount));
  };
}

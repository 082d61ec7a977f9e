/** Reads a copy's databases directly, since their drivers would migrate them. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";

/** The rows of a table; none when the file or the table does not exist. */
export function* readRows<Row>(folder: string, file: string, table: string, where = "true"): Generator<Row> {
  if (!existsSync(join(folder, file))) return;
  using db = new DatabaseSync(join(folder, file), { readOnly: true });
  if (db.prepare("SELECT 1 FROM sqlite_schema WHERE name = ?").get(table) === undefined) return;
  yield* db.prepare(`SELECT * FROM ${table} WHERE ${where}`).iterate() as Iterable<Row>;
}

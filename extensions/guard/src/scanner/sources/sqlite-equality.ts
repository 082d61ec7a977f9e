/** Which texts are equal under a column's collation in SQLite (https://sqlite.org/datatype3.html §7). */
import type { DatabaseSync } from "node:sqlite";
import { quoteName, type ValueLabeler } from "./snapshot.ts";

const missingCollationCode = 257;

/** As `Snapshot.readEquality`. */
export function readSqliteEquality(db: DatabaseSync, table: string, column: string): ValueLabeler | undefined {
  // The primary key's index may have a collation that the column lacks.
  const keyCollation = db
    .prepare(`SELECT upper(coll) AS name FROM pragma_index_list(?) list, pragma_index_xinfo(list.name) part
      WHERE origin = 'pk' AND part.key AND part.name = ?`)
    .get(table, column)?.["name"];
  // No pragma names a column's collation, but a union removes duplicates by that of its first part.
  const probe = `SELECT ${quoteName(column)} FROM ${quoteName(table)} WHERE 0 UNION SELECT 'a' UNION SELECT ?`;
  let ignoresCase = true;
  let ignoresSpaces = true;
  try {
    const statement = db.prepare(probe);
    const equalsA = (text: string): boolean => statement.all(text).length === 1;
    ignoresCase = keyCollation === "NOCASE" || equalsA("A");
    ignoresSpaces = keyCollation === "RTRIM" || equalsA("a ");
  } catch (error) {
    // Only the application has its own collations. Such a one is taken to ignore both.
    if ((error as { errcode?: number }).errcode !== missingCollationCode) throw error;
  }
  if (!ignoresCase && !ignoresSpaces) return undefined;
  function labelOf(text: string): string {
    const trimmed = ignoresSpaces ? text.replace(/(?<! ) +$/, "") : text;
    return ignoresCase ? trimmed.replace(/[A-Z]/g, (letter) => letter.toLowerCase()) : trimmed;
  }
  return async (texts) => texts.map(labelOf);
}

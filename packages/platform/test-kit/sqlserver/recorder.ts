/** Stands in for SQL Server's connections: it records every statement, and answers each with the same rows. */
import type { Database } from "../../src/db/shared/shared-database.ts";
import { openDatabase, serverInfoQuery } from "../../src/db/sqlserver/sqlserver-database.ts";
import type { NamedStatement } from "./named-statement.ts";

type Rows = readonly Readonly<Record<string, unknown>>[];

/** @param made collects each distinct statement, keyed by its text */
export function recordingDatabase(
  name: string,
  made: Map<string, NamedStatement>,
  answer: (text: string) => Rows,
  countAffected: (text: string) => number = () => 1,
): Promise<Database> {
  const run = async (text: string, values: readonly unknown[] = []) => {
    if (!made.has(text)) made.set(text, { name: `${name} ${made.size}`, text, values });
    if (text === serverInfoQuery) return { rows: [[16, 3, 0]], columns: [], affectedRows: 0 };
    const rows = text.includes("sp_getapplock") ? [{ result: 0 }] : answer(text);
    return { rows: rows.map(Object.values), columns: Object.keys(rows[0] ?? {}), affectedRows: countAffected(text) };
  };
  const connect = async () => ({ run, batch: (text: string) => run(text), isOpen: true, close() {} });
  return openDatabase("sqlserver://user:password@localhost/recorded", connect);
}

/** A session on MySQL or MariaDB, and what its errors mean. */
import { type AttestryError, isAttestryError } from "@attestry/core";
import { usageError } from "../../guard-settings.ts";
import { createTableFault, unreadableSourceError } from "../snapshot.ts";

/** A session of the driver. Its errors have the server's `errno` and `sqlState`, and no password. */
export interface MysqlSession {
  /**
   * A statement's rows, with the bytes that the server sent; it waits while a row is used.
   * @param onColumns gets the names of the columns, before the first row
   */
  stream(text: string, onColumns?: (names: string[]) => void): AsyncIterable<readonly (Buffer | null)[]>;
  close(): void;
}

export type MysqlQuery = <T extends string>(text: string) => Promise<Record<T, string | null>[]>;

/** The rows have their columns' names in lower case. */
export function createQuery(session: MysqlSession): MysqlQuery {
  return async (text) => {
    let names: string[] = [];
    const rows = await Array.fromAsync(session.stream(text, (columnNames) => (names = columnNames)));
    return rows.map((row) =>
      Object.fromEntries(row.map((value, index) => [names[index]?.toLowerCase(), value && String(value)])),
    );
  };
}

type ServerError = Error & { readonly errno?: number; readonly sqlState?: string; readonly fatal?: boolean };

/** ER_TABLEACCESS_DENIED_ERROR, ER_COLUMNACCESS_DENIED_ERROR, ER_SPECIFIC_ACCESS_DENIED_ERROR */
export const isDenied = (error: unknown): boolean => [1142, 1143, 1227].includes((error as ServerError).errno ?? 0);

/** @param table the table that was being read */
export function translateMysqlError(error: unknown, table?: string): AttestryError {
  if (isAttestryError(error)) return error;
  const { errno, sqlState, fatal, message } = error as ServerError;
  if (errno === 1044 || errno === 1049 || errno === 1698 || sqlState === "28000")
    return usageError("The server refuses the login. Check the database, the user, and MYSQL_PWD or --password-file.");
  // 08: the connection is ending. 70: somebody has ended the statement.
  if (!sqlState || fatal || /^(08|70)/.test(sqlState))
    return unreadableSourceError(`the connection to the server failed or was lost (${message}).`, error);
  if (table === undefined) return unreadableSourceError(`${message}.`, error);
  const hint = isDenied(error) ? "GRANT SELECT on it to the login." : "If it was being altered, scan again.";
  return createTableFault(`The table ${table} cannot be read: ${message}. ${hint}`, error);
}

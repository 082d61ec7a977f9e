/** Maps embedded tables to the tables of a shared database, including the columns that differ. */
import type { DatabaseSync } from "node:sqlite";
import { AttestryError } from "@attestry/core";
import { registerTables } from "../../../registers/shared/schema.ts";
import type { Shape } from "./statements.ts";

/** The files that a shared database replaces. */
export const movedFiles: readonly string[] = ["log.db", "issuers.db", "vault.db", "registers.db"];

/** Versions and locks, which each storage keeps for itself; and stored records, which are copied one by one. */
export const ownTables: readonly string[] = ["part", "vault_schema", "register_turn", "object", "segment"];

export interface Table {
  readonly embedded: Shape;
  /** The same columns, by their names there. */
  readonly shared: Shape;
  /** For each column that is written there, its value as an expression of SQLite. */
  readonly toShared: Readonly<Record<string, string>>;
  /** For each embedded column, its value as an expression over "?". */
  readonly toEmbedded: readonly string[];
  /** Whether the shared database numbers its rows itself, so that they must arrive in order. */
  readonly isNumbered: boolean;
}

/** Columns that only a shared database has. */
const derived: Readonly<Record<string, Table["toShared"]>> = {
  log: { size: "(SELECT max(size) FROM head)" },
  register_record: { since: "state ->> 'since'" },
};

/** @throws FATAL_VERSION for a table that a shared database has no counterpart of */
export function tablesOf(file: string, db: DatabaseSync): Table[] {
  const names = (query: string, ...values: string[]): string[] =>
    db
      .prepare(query)
      .all(...values)
      .map((row) => String(row["name"]));
  const all = names("SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*'");
  return all
    .filter((name) => !ownTables.includes(name))
    .map((name) => {
      const columns = names("SELECT name FROM pragma_table_info(?)", name);
      const key = names("SELECT name FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk", name);
      if (![name, ...columns].every((one) => /^\w+$/.test(one))) throw unknownTable(file, name);
      return pair({ name, columns, key }, sharedName(file, name));
    });
}

function pair(embedded: Shape, name: string): Table {
  const { columns, key } = embedded;
  const renamed = (column: string): string => (column === "text" ? "content" : column);
  const isNumbered = name === "issuer";
  // Bytes are never null in a shared database.
  const written = columns
    .filter((column) => !(isNumbered && key.includes(column)))
    .map((column) => [renamed(column), column === "look_up" ? "ifnull(look_up, x'')" : `"${column}"`]);
  return {
    embedded,
    shared: { name, columns: columns.map(renamed), key },
    toShared: { ...Object.fromEntries(written), ...derived[name] },
    toEmbedded: columns.map((column) => (column === "look_up" ? "nullif(?, x'')" : "?")),
    isNumbered,
  };
}

/** Shared tables have their names in the singular. */
function sharedName(file: string, name: string): string {
  if (file === "issuers.db") return name.replace(/s$/, "");
  if (file !== "registers.db") return name;
  const forms = [name, name.replace(/s$/, ""), name.replace(/es$/, ""), name.replace(/ies$/, "y")];
  const found = registerTables.find((table) => forms.some((form) => table === `register_${form}`));
  if (found === undefined) throw unknownTable(file, name);
  return found;
}

export function unknownTable(database: string, name: string): AttestryError {
  const message = `This version cannot copy the table ${name} of ${database}. Use the notary's own version.`;
  return new AttestryError("FATAL_VERSION", message);
}

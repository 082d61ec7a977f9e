/** Maps the tables of a SQLite file to those of a shared database, as their schema declares it. */
import type { DatabaseSync } from "node:sqlite";
import { AttestryError } from "@attestry/core";
import type { DatabaseSchema, TableOptions } from "@attestry/platform/internal/db";
import { sharedSchemas } from "../../all-schemas.ts";
import { legacyFiles } from "../../upgrade/legacy-files.ts";
import type { CopiedTableShape } from "./copy-statements.ts";

/** The files that a shared database replaces, with their schemas. */
export const sharedFileSchemas: readonly (readonly [file: string, schema: DatabaseSchema])[] = sharedSchemas.flatMap(
  (schema) => (schema.file === undefined ? [] : [[schema.file.name, schema] as const]),
);

/** The files that are no longer used once the notary has a shared database. */
export const replacedFiles: readonly string[] = sharedFileSchemas
  .map(([file]) => file)
  .filter((fileName) => !legacyFiles.includes(fileName));

export interface TableMapping {
  readonly embedded: CopiedTableShape;
  /** The same columns, by their names in the shared database. */
  readonly shared: CopiedTableShape;
  /** For each column that is written to the shared database, the SQLite expression that gives its value. */
  readonly sharedExpressions: Readonly<Record<string, string>>;
  /** For each embedded column, the SQLite expression that converts the shared database's value, bound as "?". */
  readonly embeddedExpressions: readonly string[];
  /** Whether the shared database numbers its rows itself, so that they must arrive in order. */
  readonly isAutoIncrement: boolean;
}

/** The tables to copy. @throws FATAL_VERSION for a table that the schema does not declare */
export function listTableMappings(file: string, schema: DatabaseSchema, db: DatabaseSync): TableMapping[] {
  const queryNames = (query: string, ...values: string[]): string[] =>
    db
      .prepare(query)
      .all(...values)
      .map((row) => String(row["name"]));
  return queryNames("SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*'").flatMap(
    (name) => {
      const tableOptions = Object.hasOwn(schema.tables, name) ? schema.tables[name] : undefined;
      const columns = queryNames("SELECT name FROM pragma_table_info(?)", name);
      const keyColumns = queryNames("SELECT name FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk", name);
      if (tableOptions === undefined || !columns.every((column) => /^\w+$/.test(column)))
        throw unknownTableError(file, name);
      return tableOptions.isNotCopied ? [] : [createTableMapping({ name, columns, keyColumns }, tableOptions)];
    },
  );
}

function createTableMapping(embedded: CopiedTableShape, tableOptions: TableOptions): TableMapping {
  const { name, columns, keyColumns } = embedded;
  const {
    sharedName = name,
    sharedColumns = {},
    sharedOnly,
    emptyForNull = [],
    isNumbered: isAutoIncrement = false,
  } = tableOptions;
  const toSharedColumn = (column: string): string => sharedColumns[column] ?? column;
  const writtenColumns = columns
    .filter((column) => !(isAutoIncrement && keyColumns.includes(column)))
    .map((column) => [
      toSharedColumn(column),
      emptyForNull.includes(column) ? `ifnull("${column}", x'')` : `"${column}"`,
    ]);
  return {
    embedded,
    shared: { name: sharedName, columns: columns.map(toSharedColumn), keyColumns: keyColumns.map(toSharedColumn) },
    sharedExpressions: { ...Object.fromEntries(writtenColumns), ...sharedOnly },
    embeddedExpressions: columns.map((column) => (emptyForNull.includes(column) ? "nullif(?, x'')" : "?")),
    isAutoIncrement,
  };
}

export function unknownTableError(database: string, name: string): AttestryError {
  const message = `This version cannot copy the table ${name} of ${database}. Use the notary's own version.`;
  return new AttestryError("FATAL_VERSION", message);
}

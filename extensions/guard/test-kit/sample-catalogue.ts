/** Tables as a source describes them and as a guard pins them, for tests that need no database. */
import assert from "node:assert/strict";
import { AttestryError } from "@attestry/core";
import type { KnownColumn, KnownTable } from "../src/scanner/catalogue/known-catalogue.ts";
import type { LocatedTable } from "../src/scanner/catalogue/locate-tables.ts";
import { buildTableLayout, type TableLayout } from "../src/scanner/catalogue/table-layout.ts";
import type { SourceTable } from "../src/scanner/sources/snapshot.ts";

/** Each is `NAME`, or `NAME#ID`, and has the type `text` unless it ends in `:TYPE`. */
export function columnsOf(...columns: readonly string[]): KnownColumn[] {
  return columns.map((column) => {
    const [, name = "", id, type = "text"] = /^([^#:]+)(?:#(\w+))?(?::(.+))?$/.exec(column) ?? [];
    return { name, type, ...(id && { id }) };
  });
}

/** @param path `NAME` or `SCHEMA.NAME`; `public` is the default schema */
export function tableAt(path: string, overrides: Partial<SourceTable> = {}): SourceTable {
  const [name = "", schema] = path.split(".").reverse();
  const about = { isInDefaultSchema: schema === "public", isView: false, definitions: [] };
  return { schema, name, ...about, key: ["id"], columns: columnsOf("id", "owner"), ...overrides };
}

/** The table that the guard calls `name`, which has always been at `path`. */
export function pinnedAt(name: string, path: string = name, overrides: Partial<KnownTable> = {}): KnownTable {
  const table = tableAt(path);
  const at = { schema: table.schema, name: table.name };
  return { name, home: at, at, columns: table.columns, ...overrides };
}

export function locatedAs(name: string, table: SourceTable | undefined, knownTable?: KnownTable): LocatedTable {
  return { settings: { name, rules: [] }, table, knownTable, namesakes: [] };
}

/** As `buildTableLayout`, for a table that can be guarded. */
export function validLayout(...args: Parameters<typeof buildTableLayout>): TableLayout {
  const layout = buildTableLayout(...args);
  return layout instanceof AttestryError ? assert.fail(layout.message) : layout;
}

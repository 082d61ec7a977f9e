/**
 * The table that `attestry register export` writes and `import` reads without a mapping. A record's holders, parcels
 * and entries are listed side by side, one of each per row.
 */
import type { OldRecord } from "@attestry/core/client";
import type { Table } from "../table/read-table.ts";
import type { Mapping } from "./mapping.ts";

/** Column names by mapping member. */
const columnNames = {
  number: "number",
  state: "state",
  holder: "holder",
  share: "share",
  joint: "joint",
  key: "key",
  parcel: "parcel",
  area: "area",
  entry: "entry",
  entryHolder: "entry holder",
  entryKey: "entry key",
  amount: "amount",
  currency: "currency",
  until: "until",
  text: "text",
} as const;

type Column = (typeof columnNames)[keyof typeof columnNames];
const fieldPrefix = "field: ";

/** The column "area" has whole square meters, for programs. This one has the figure and the unit. */
export const statedAreaColumn = "stated area";

/** A row's cells by column name. Empty cells are left out. */
export type ExportRow = Readonly<Record<string, string>>;

/** The columns of a table whose records have fields of these names. */
export function exportColumnsOf(fields: Iterable<string>): string[] {
  return [...Object.values(columnNames), statedAreaColumn, ...[...fields].map((name) => fieldPrefix + name)];
}

/** The mapping for a table that `export` wrote; undefined for any other table. */
export function findExportMapping(table: Table): Mapping | undefined {
  // A GeoJSON export omits columns that are empty in every row, and any export may lack the currency column.
  const baseColumns = Object.values(columnNames).filter((name) => name !== columnNames.currency);
  const requiredColumns: Column[] =
    table.separator === undefined && table.format === undefined ? ["number", "state"] : baseColumns;
  if (!requiredColumns.every((name) => table.columns.includes(name))) return undefined;
  const presentColumns = Object.entries(columnNames).filter(([, name]) => table.columns.includes(name));
  const fields = table.columns.filter((name) => name.startsWith(fieldPrefix));
  return {
    ...(Object.fromEntries(presentColumns.map(([member, name]) => [member, [name]])) as { number: string[] }),
    ...(table.columns.includes(statedAreaColumn) && { area: [columnNames.area, statedAreaColumn] }),
    fields: Object.fromEntries(fields.map((name) => [name.slice(fieldPrefix.length), [name]])),
    isOwn: true,
  };
}

export function toExportRows(record: OldRecord): ExportRow[] {
  const { number, state = "", holders, parcels = [], entries = [], fields = {} } = record;
  const length = Math.max(1, holders.length, parcels.length, entries.length);
  return Array.from({ length }, (_, index) => {
    const holder = holders[index];
    const parcel = parcels[index];
    const entry = entries[index];
    const row: Record<Column | typeof statedAreaColumn, string | number | undefined> = {
      number,
      state,
      holder: holder?.name,
      share: holder?.share.join("/"),
      joint: holder?.joint,
      key: holder?.key,
      parcel: parcel?.number,
      area: parcel?.area,
      entry: entry?.kind,
      "entry holder": entry?.name,
      "entry key": entry?.key,
      amount: entry?.amount,
      currency: entry?.currency,
      until: entry?.until,
      text: entry?.text,
      [statedAreaColumn]: parcel?.statedArea,
    };
    const fieldCells =
      index > 0 ? [] : Object.entries(fields).map(([name, value]) => [fieldPrefix + name, value] as const);
    const filledCells = [...Object.entries(row), ...fieldCells].filter(
      ([, value]) => value !== undefined && value !== "",
    );
    return Object.fromEntries(filledCells.map(([name, value]) => [name, String(value)]));
  });
}

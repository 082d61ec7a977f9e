/** Exported tables as a source: a CSV file, a folder with TABLE.csv for each table, or a workbook with a sheet for each. */
import { statSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { type Settings, type TableSettings, usage } from "../settings.ts";
import { type Layout, layoutOf, type Row, type Snapshot, unreadable } from "./source.ts";

export interface ExportedTable {
  readonly columns: readonly string[];
  readonly rows: readonly { readonly cells: readonly string[] }[];
}

/**
 * Reads one exported table.
 * @param wanted column names that the header row is expected to have
 * @throws USAGE, USAGE_FILE
 */
export type ReadExport = (
  path: string,
  options: {
    readonly sheet?: string;
    readonly wanted: readonly string[];
    readonly encoding: string | undefined;
    readonly isOnlyTable: boolean;
  },
) => Promise<ExportedTable>;

export async function openExported(
  kind: "csv" | "xlsx",
  path: string,
  { tables, encoding }: Pick<Settings, "tables" | "encoding">,
  read: ReadExport,
): Promise<Snapshot> {
  const isFolder = kind === "csv" && statSync(path, { throwIfNoEntry: false })?.isDirectory();
  if (kind === "csv" && !isFolder && tables.length > 1)
    throw usage("A CSV file has one table. For several, name a folder that has TABLE.csv for each.");
  const found = new Map<Layout, readonly Row[]>();
  let time = Date.now();
  for (const table of tables) {
    const file = isFolder ? join(path, `${table.name}.csv`) : path;
    const written = writtenAt(file);
    const sheet = kind === "xlsx" && { sheet: table.name };
    found.set(
      ...rowsOf(
        table,
        await read(file, { ...sheet, wanted: table.key ?? [], encoding, isOnlyTable: tables.length === 1 }),
      ),
    );
    if (writtenAt(file) !== written) throw unreadable(`${file} is still being written.`);
    time = Math.min(time, written);
  }
  return {
    time: Math.floor(time),
    layouts: [...found.keys()],
    async *rows(layout, most) {
      const rows = found.get(layout) ?? [];
      for (let at = 0; at < rows.length; at += most) yield rows.slice(at, at + most);
    },
    find: async (layout) => found.get(layout) ?? [],
    close: async () => found.clear(),
  };
}

function writtenAt(file: string): number {
  const found = statSync(file, { throwIfNoEntry: false });
  if (found?.isFile()) return found.mtimeMs;
  throw new AttestryError("USAGE_FILE", `There is no file ${file}.`);
}

function rowsOf(table: TableSettings, exported: ExportedTable): [Layout, Row[]] {
  const names = exported.columns.slice(0, exported.columns.findLastIndex((name) => name !== "") + 1);
  const columns = names.map((name) => ({ name, type: "text" }));
  const rows = exported.rows.map(({ cells }, at) => {
    if (cells.slice(names.length).every((cell) => cell === "")) return names.map((_, column) => cells[column] ?? "");
    const cure = "Put cells that have the separator in quotation marks, or name the column.";
    throw new AttestryError("USAGE_FILE", `Row ${at + 1} of ${table.name} has more cells than the header. ${cure}`);
  });
  return [layoutOf(table, columns, []), rows];
}

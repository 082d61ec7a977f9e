/** Exported tables as a source: a CSV file, a folder with TABLE.csv for each table, or a workbook with a sheet for each. */
import { readdirSync, statSync } from "node:fs";
import { join, parse } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { type GuardSettings, usageError } from "../guard-settings.ts";
import { createMemoryReaders } from "./row-batches.ts";
import {
  type ChooseRelations,
  createFaultyTable,
  type Row,
  type Snapshot,
  type SourceTable,
  unreadableSourceError,
} from "./snapshot.ts";

export interface ExportedTable {
  readonly columns: readonly string[];
  readonly rows: readonly { readonly cells: readonly string[] }[];
}

export interface ExportReader {
  /** Reads one exported table. `wanted` has names that its header row is expected to have. @throws USAGE, USAGE_FILE */
  readExport(
    path: string,
    options: {
      readonly sheet?: string;
      readonly wanted: readonly string[];
      readonly encoding: string | undefined;
      readonly isOnlyTable: boolean;
    },
  ): Promise<ExportedTable>;
  /** The names of a workbook's sheets that are not empty. @throws USAGE_FILE */
  listSheets(path: string): Promise<readonly string[]>;
}

type ExportSettings = Pick<GuardSettings, "tables" | "encoding" | "all">;

/** The file of each table, by the table's name. */
async function listTables(
  kind: "csv" | "xlsx",
  path: string,
  { tables, all }: ExportSettings,
  reader: ExportReader,
): Promise<Map<string, string>> {
  const configuredNames = tables.map(({ name }) => name);
  if (kind === "csv" && statSync(path, { throwIfNoEntry: false })?.isDirectory()) {
    const files = readdirSync(path).filter((file) => /.\.csv$/is.test(file));
    return new Map(files.sort().map((file) => [file.slice(0, -4), join(path, file)]));
  }
  readModifiedTime(path);
  if (kind === "csv" && configuredNames.length > 1)
    throw usageError("A CSV file has one table. For several, name a folder that has TABLE.csv for each.");
  // A file's only table may be guarded under any name.
  if (kind === "csv" || (configuredNames.length === 1 && !all))
    return new Map([[configuredNames[0] ?? parse(path).name, path]]);
  const toConfiguredName = (sheet: string): string =>
    configuredNames.find((name) => name.toLowerCase() === sheet.toLowerCase()) ?? sheet;
  return new Map((await reader.listSheets(path)).map((sheet) => [toConfiguredName(sheet), path]));
}

export async function openExport(
  kind: "csv" | "xlsx",
  path: string,
  settings: ExportSettings,
  chooseRelations: ChooseRelations,
  reader: ExportReader,
): Promise<Snapshot> {
  const { tables: configuredTables, encoding } = settings;
  const files = await listTables(kind, path, settings, reader);
  const tablesByName = new Map<string, LoadedTable>();
  const tables: SourceTable[] = [];
  let time = Date.now();
  for (const relation of chooseRelations([...files.keys()].map((name) => ({ name, isView: false })))) {
    const { name } = relation;
    const file = files.get(name) as string;
    const modifiedAt = readModifiedTime(file);
    const keyColumns = configuredTables.find((table) => table.name === name)?.key ?? [];
    const options = {
      ...(kind === "xlsx" && { sheet: name }),
      wanted: keyColumns,
      encoding,
      isOnlyTable: files.size === 1,
    };
    try {
      const exported = toLoadedTable(name, await reader.readExport(file, options));
      tablesByName.set(name, exported);
      const columns = exported.columnNames.map((column) => ({ name: column, type: "text" }));
      tables.push({ ...relation, key: [], columns, definitions: [] });
    } catch (error) {
      if (!isAttestryError(error) || !error.code.startsWith("USAGE")) throw error;
      tables.push(createFaultyTable(relation, error));
    }
    if (readModifiedTime(file) !== modifiedAt) throw unreadableSourceError(`${file} is still being written.`);
    time = Math.min(time, modifiedAt);
  }
  function select({ name }: SourceTable, columns: readonly string[]): Row[] {
    const { columnNames: allNames, rows } = tablesByName.get(name) as LoadedTable;
    const indexes = columns.map((column) => allNames.indexOf(column));
    return rows.map((row) => indexes.map((index) => row[index] ?? null));
  }
  return {
    time: Math.floor(time),
    tables,
    definitions: [],
    ...createMemoryReaders(select),
    countMatchingValues: async (table, column, text) => [
      { text, rowCount: select(table, [column]).filter(([value]) => value === text).length },
    ],
    close: async () => tablesByName.clear(),
  };
}

interface LoadedTable {
  readonly columnNames: readonly string[];
  readonly rows: readonly Row[];
}

function readModifiedTime(file: string): number {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats?.isFile()) return stats.mtimeMs;
  throw new AttestryError("USAGE_FILE", `There is no file ${file}.`);
}

function toLoadedTable(table: string, exported: ExportedTable): LoadedTable {
  const columnNames = exported.columns.slice(0, exported.columns.findLastIndex((name) => name !== "") + 1);
  const rows = exported.rows.map(({ cells }, index) => {
    if (cells.slice(columnNames.length).every((cell) => cell === ""))
      return columnNames.map((_, column) => cells[column] ?? "");
    const hint = "Put cells that have the separator in quotation marks, or name the column.";
    throw new AttestryError("USAGE_FILE", `Row ${index + 1} of ${table} has more cells than the header. ${hint}`);
  });
  return { columnNames, rows };
}

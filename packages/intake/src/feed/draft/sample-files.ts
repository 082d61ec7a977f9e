/** Tells by their content which of a sample's files are tables, and opens workbooks and ZIP archives. */
import { isAttestryError } from "@attestry/core";
import { detectFileKind, kindBytes } from "../../table/files/file-kind.ts";
import type { Table } from "../../table/read-table.ts";
import { findTableFault, readBinaryTable, type TableFaultCode, toTableBatch } from "../../table/stream-table.ts";
import { type TableLayout, type TableSample, toTableSample } from "./table-sample.ts";

export interface NamedFile {
  /** Below the export's folder. */
  readonly path: string;
  open(): Blob;
}

/** A workbook's sheet, or the only table of a dBASE file, whose name is empty. */
export interface SampleSheet {
  readonly name: string;
  readonly table: Table;
}

export type FileContent =
  | { readonly kind: "text" }
  | { readonly kind: "sheets"; readonly sheets: readonly SampleSheet[] }
  | { readonly kind: "archive"; readonly members: readonly NamedFile[] }
  | { readonly kind: "other"; readonly fault: TableFaultCode };

const maxSheets = 10;

async function readSheets(bytes: Uint8Array): Promise<SampleSheet[]> {
  const read = async (sheet?: string): Promise<SampleSheet> => {
    const table = await readBinaryTable(bytes, { wanted: [], appliesFormats: true, ...(sheet && { sheet }) });
    return { name: table.sheets?.read ?? "", table };
  };
  try {
    return [await read()];
  } catch (error) {
    if (!isAttestryError(error) || error.data["choice"] !== "sheet") throw error;
    return Array.fromAsync((error.data["names"] as string[]).slice(0, maxSheets), (name) => read(name));
  }
}

/** An archive's members are named as if it had been unpacked where it lies. */
export async function inspectFile({ path, open }: NamedFile): Promise<FileContent> {
  try {
    const blob = open();
    const kind = detectFileKind(new Uint8Array(await blob.slice(0, kindBytes).arrayBuffer()));
    if (kind === "text") return { kind };
    const bytes = new Uint8Array(await blob.arrayBuffer());
    const archive =
      kind === "archive" ? (await import("../../table/files/zip-archive.ts")).openZipArchive(bytes) : undefined;
    if (archive === undefined || archive.fileNames.includes("xl/workbook.xml"))
      return { kind: "sheets", sheets: await readSheets(bytes) };
    const members = archive.fileNames.map((name) => ({
      path: path.slice(0, path.lastIndexOf("/") + 1) + name,
      open: () => new Blob([archive.unpack([name])[name] as Uint8Array<ArrayBuffer>]),
    }));
    return { kind: "archive", members };
  } catch (error) {
    const fault = findTableFault(error);
    if (fault === undefined) throw error;
    return { kind: "other", fault };
  }
}

export function readSheetSample(sheets: readonly SampleSheet[], { sheet, hasHeader = true }: TableLayout): TableSample {
  const { table } = sheets.find(({ name }) => name === sheet) ?? (sheets[0] as SampleSheet);
  const rows = table.rows.slice(0, 2000);
  // What was taken for the header is then the first record.
  const firstRows = hasHeader || !table.header?.rows.length ? [] : [{ row: 0, cells: table.columns }];
  return toTableSample(toTableBatch({ ...table, rows: [...firstRows, ...rows] }, hasHeader));
}

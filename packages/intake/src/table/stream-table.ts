/** Reads a table's file in batches of rows. Text of any length takes constant memory; other kinds are read at once. */
import { isAttestryError } from "@attestry/core";
import { badFileError } from "../words/reason.ts";
import { includesAllNames } from "./column-names.ts";
import { detectFileKind, kindBytes, unsupportedKindError } from "./files/file-kind.ts";
import { maxTitleLines } from "./header-rows.ts";
import { maxTableBytes, type Table } from "./read-table.ts";
import { readTableFile } from "./read-table-file.ts";
import type { Row, SplitRow } from "./split-rows.ts";
import { splitLineBatches, streamLines } from "./stream-rows.ts";
import { detectLayout, findCommonWidth, isFilled } from "./table-layout.ts";
import { findRowFormat, type TableFormat, withoutSkippedLines } from "./text-format.ts";

export interface TableBatch {
  /** The same for all batches of a file. */
  readonly columns: readonly string[];
  /** How many cells an undamaged row has. */
  readonly width: number;
  readonly rows: readonly SplitRow[];
}

export interface StreamOptions extends TableFormat {
  /** The columns that the header must have. */
  readonly wanted: readonly string[];
  readonly encoding?: string | undefined;
}

/** How many rows show a table's layout. */
const sampleSize = 200;

const numberColumns = (width: number): string[] => Array.from({ length: width }, (_, index) => String(index + 1));

/** Joins the first pieces until they have this length, or there are no more. Yields the others as they are. */
async function* withLongStart<Piece extends { readonly length: number }>(
  pieces: AsyncIterable<Piece>,
  minLength: number,
  join: (pieces: Piece[]) => Piece,
): AsyncGenerator<Piece> {
  let start: Piece[] | undefined = [];
  let length = 0;
  for await (const piece of pieces) {
    if (start === undefined) yield piece;
    else {
      start.push(piece);
      length += piece.length;
      if (length < minLength) continue;
      yield join(start);
      start = undefined;
    }
  }
  if (start !== undefined) yield join(start);
}

async function* prepend<Piece>(first: Piece, rest: AsyncIterable<Piece>): AsyncGenerator<Piece> {
  yield first;
  yield* rest;
}

function joinBytes(chunks: Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, offset);
    offset += chunk.length;
  }
  return bytes;
}

/** Nobody watches a night, so what may be a record above the header is refused, and not skipped. */
const withStrayRows = (rows: readonly SplitRow[], strayRows: readonly Row[] = []): SplitRow[] => [
  ...strayRows.map((row): SplitRow => ({ ...row, fault: "width" })),
  ...rows,
];

/** Finds the columns in a text's first rows, and leaves out the titles and the header. */
export function layOutFirstRows(allRows: readonly SplitRow[], options: StreamOptions): TableBatch {
  const { wanted, positions, hasHeader = true } = options;
  const filled = allRows.filter(isFilled);
  if (positions !== undefined) {
    const columns = Object.keys(positions);
    return { columns, width: columns.length, rows: allRows };
  }
  if (!hasHeader || filled.length === 0) {
    const width = options.width ?? findCommonWidth(filled).width;
    return { columns: hasHeader ? wanted : numberColumns(width), width, rows: filled };
  }
  // Where one line has all the names, it alone is the header, so that a night's values cannot move the first record.
  const line = filled.slice(0, maxTitleLines).find(({ cells }) => wanted.length > 0 && includesAllNames(cells, wanted));
  const { columns, rows, strayRows } = detectLayout(filled, { wanted, headerRows: line && String(line.row) });
  const commonWidth = findCommonWidth(rows).width;
  // Some programs end every row but the header with a separator.
  const hasEndSeparator =
    commonWidth === columns.length + 1 && rows.length > 1 && rows.every(({ cells }) => !cells[columns.length]);
  const width = options.width ?? (hasEndSeparator ? commonWidth : columns.length);
  return { columns, width, rows: withStrayRows(rows, strayRows) };
}

async function* streamText(chunks: AsyncIterable<Uint8Array>, options: StreamOptions): AsyncGenerator<TableBatch> {
  const { skipLines = 0, wanted, encoding } = options;
  const lines = withLongStart(streamLines(chunks, encoding), sampleSize + skipLines, (start) => start.flat());
  const firstLines: string[] = (await lines.next()).value;
  const format = findRowFormat(firstLines, options, wanted);
  const batches = splitLineBatches(prepend(withoutSkippedLines(firstLines, skipLines), lines), format);
  let first: TableBatch | undefined;
  for await (const rows of withLongStart(batches, sampleSize, (start) => start.flat())) {
    if (first !== undefined) yield { ...first, rows: format.positions === undefined ? rows.filter(isFilled) : rows };
    else if (rows.some(isFilled)) {
      first = layOutFirstRows(rows, options);
      yield first;
    }
  }
}

/** A table that was read at once. A row that lacks its last cells is filled up, since spreadsheets leave them out. */
export function toTableBatch({ columns, rows, faults }: Table, hasHeader = true): TableBatch {
  const width = columns.length;
  return {
    columns: hasHeader ? columns : numberColumns(width),
    width,
    rows: rows.map(({ row, cells }) => ({
      row,
      cells: columns.map((_, index) => cells[index] ?? ""),
      ...((faults?.has(row) || cells.slice(width).some((cell) => cell.trim() !== "")) && { fault: "width" as const }),
    })),
  };
}

/** Reads a workbook or a dBASE file. @throws USAGE, USAGE_FILE */
export function readBinaryTable(bytes: Uint8Array, options: StreamOptions): Promise<Table> {
  const { wanted, sheet, encoding, separator, positions, hasHeader = true, appliesFormats = false } = options;
  return readTableFile(bytes, {
    wanted: hasHeader ? wanted : [],
    headerRows: hasHeader ? undefined : "none",
    sheet,
    appliesFormats,
    encoding,
    separator,
    positions,
    openDatabase: () => Promise.reject(unsupportedKindError("a database", "save-table")),
  });
}

/**
 * Yields nothing for a file without any text.
 * @throws USAGE or USAGE_FILE with a `reason` or a `choice`, for a file that is no table
 */
export async function* streamTable(
  source: AsyncIterable<Uint8Array>,
  options: StreamOptions,
): AsyncGenerator<TableBatch> {
  const chunks = withLongStart(source, kindBytes, joinBytes);
  try {
    const start: Uint8Array = (await chunks.next()).value;
    if (detectFileKind(start) === "text") return yield* streamText(prepend(start, chunks), options);
    const parts = [start];
    let length = start.length;
    for await (const chunk of chunks) {
      parts.push(new Uint8Array(chunk));
      length += chunk.length;
      if (length > maxTableBytes) throw badFileError(["too-large", "table exceeds 500 MB"]);
    }
    const table = await readBinaryTable(joinBytes(parts), options);
    const batch = toTableBatch(table, options.hasHeader);
    yield {
      ...batch,
      rows: withStrayRows(batch.rows, table.strayRows).filter(({ row }) => row > (options.skipLines ?? 0)),
    };
  } finally {
    await chunks.return(undefined);
  }
}

export const tableFaultCodes = ["xml", "other_kind", "sheet", "too_large", "damaged"] as const;
export type TableFaultCode = (typeof tableFaultCodes)[number];

/** Why a file is no table, without any of its content. Undefined for an error of another cause. */
export function findTableFault(error: unknown): TableFaultCode | undefined {
  if (!isAttestryError(error)) return undefined;
  const { reason, choice } = error.data;
  if (choice !== undefined) return "sheet";
  if (!Array.isArray(reason)) return undefined;
  if (reason[0] === "other-kind") return String(reason[1]).includes("XML") ? "xml" : "other_kind";
  return reason[0] === "too-large" || reason[0] === "many-cells" ? "too_large" : "damaged";
}

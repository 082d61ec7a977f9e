/** The first rows of an export's table, and the layout that they show. */
import { parseDay, stripTimeOfDay } from "../../register/parse-day.ts";
import { readCsvCells } from "../../table/csv.ts";
import { findCommonWidth } from "../../table/table-layout.ts";
import type { FeedTable } from "../feed-mapping.ts";
import { BadCellError, createValueReader, type FeedValue } from "../feed-value.ts";
import { detectEncoding } from "../stream-rows.ts";

export type TableLayout = Pick<FeedTable, "file" | "separator" | "hasHeader" | "hasQuotes" | "width" | "isOptional">;

export interface TableSample {
  /** Without a header, their positions from 1. */
  readonly columns: readonly string[];
  /** Only the rows that have the table's usual width. */
  readonly rows: readonly (readonly string[])[];
}

const separators = ["|", "^", "\t", ";", "~", ","];

/** Undefined for Unicode, which needs no setting. @param bytes may end within a character */
export function guessEncoding(bytes: Uint8Array): string | undefined {
  const isGarbled = new TextDecoder(detectEncoding(bytes)).decode(bytes, { stream: true }).includes("\ufffd");
  return isGarbled ? "windows-1252" : undefined;
}

/** @param isCut the file goes on after these bytes, so their last line is dropped */
export function decodeSample(bytes: Uint8Array, encoding: string | undefined, isCut: boolean): string {
  const text = new TextDecoder(detectEncoding(bytes) ?? encoding).decode(bytes);
  return isCut ? text.slice(0, Math.max(text.lastIndexOf("\n"), text.lastIndexOf("\r")) + 1) : text;
}

function splitRows(text: string, { separator = ",", hasQuotes = true }: Partial<TableLayout>): string[][] {
  const lines = text.split(/[\r\n]+/).filter((line) => line.trim() !== "");
  return lines.map((line) =>
    ((hasQuotes && line.includes('"') && readCsvCells(line, separator)) || line.split(separator)).map((cell) =>
      cell.trim(),
    ),
  );
}

const measure = (rows: readonly string[][]) => findCommonWidth(rows.map((cells, row) => ({ row, cells })));

export const isDay = (text: string): boolean =>
  /\d[-/. ]\w+[-/., ]+\d|^\w+ \d+, \d|^(18|19|20)\d{6}$/.test(text) &&
  (["month-day-year", "day-month-year"] as const).some((order) =>
    parseDay(stripTimeOfDay(text).replace(/^(\d{4})(\d\d)(\d\d)$/, "$1-$2-$3"), order),
  );

/** Whether the first row looks like a header: its cells are words, and none of them occurs again in its column. */
function looksLikeHeader([first = [], ...rest]: readonly string[][]): boolean {
  const isWord = (cell: string): boolean => /\p{L}/u.test(cell) && !/\d{3}/.test(cell) && !isDay(cell);
  return first.every(
    (cell, index) =>
      (cell === "" && index === first.length - 1) || (isWord(cell) && !rest.some((row) => row[index] === cell)),
  );
}

/** The separator is the one that splits the most lines alike, into the most cells. */
export function guessLayout(file: string, text: string): TableLayout {
  const start = text.slice(0, 50_000);
  const scoreOf = (separator: string): number => {
    const rows = splitRows(start, { separator });
    const { width, lineCount } = measure(rows);
    return (width - 1) * (lineCount / Math.max(1, rows.length)) ** 2;
  };
  const [separator = ","] = separators.toSorted((a, b) => scoreOf(b) - scoreOf(a));
  return withWidth({ file, separator, hasHeader: looksLikeHeader(splitRows(start, { separator })) }, text);
}

/**
 * A table without a header gets the sample's width. Otherwise a night in which all rows are damaged could set another
 * width.
 */
export function withWidth({ width: _width, ...layout }: TableLayout, text: string): TableLayout {
  const { width } = measure(splitRows(text, layout));
  return layout.hasHeader === false && width > 0 ? { ...layout, width } : layout;
}

export function readSample(text: string, layout: TableLayout): TableSample {
  const rows = splitRows(text, layout);
  const header = layout.hasHeader === false ? undefined : rows.shift();
  const width = layout.width ?? measure(rows).width;
  return {
    columns: header ?? Array.from({ length: width }, (_, index) => String(index + 1)),
    rows: rows.filter(({ length }) => length === width),
  };
}

/** The position of a column, or -1. Letter case and outer spaces do not count, as in the feed's reader. */
export const findColumn = ({ columns }: Pick<TableSample, "columns">, column: string): number =>
  columns.findIndex((name) => name.trim().toLowerCase() === column.trim().toLowerCase());

/** The value in each row; empty where it cannot be read. */
export function readSampleValues(sample: TableSample, value: FeedValue | undefined, isKey = false): string[] {
  const columns = { positionOf: (column: string) => findColumn(sample, column), dayOrder: "month-day-year" as const };
  const read = createValueReader(value, columns, isKey);
  return sample.rows.map((cells) => {
    try {
      return read(cells);
    } catch (error) {
      if (error instanceof BadCellError) return "";
      throw error;
    }
  });
}

/** The first rows of an export's table, and the layout that they show. */

import { findMarkedEncoding } from "@attestry/core";
import { type DayFormat, isPlainDay, listFittingPatterns } from "../../table/cells/date-pattern.ts";
import type { EmptyTexts } from "../../table/cells/no-value.ts";
import { findLineLength } from "../../table/column-positions.ts";
import { type SplitRow, splitLines, splitRows } from "../../table/split-rows.ts";
import { maxLinesPerRow } from "../../table/stream-rows.ts";
import { layOutFirstRows, type TableBatch } from "../../table/stream-table.ts";
import { findCommonWidth } from "../../table/table-layout.ts";
import {
  allSeparators,
  findRowFormat,
  parseSeparatorLine,
  type TableFormat,
  withoutSkippedLines,
} from "../../table/text-format.ts";
import type { FeedTable } from "../feed-mapping.ts";
import { BadCellError, createValueReader, type FeedValue } from "../feed-value.ts";

export type TableLayout = TableFormat & Pick<FeedTable, "file" | "isOptional" | "empty">;

export interface TableSample {
  /** Without a header, their positions from 1. */
  readonly columns: readonly string[];
  /** Only the rows that have the table's usual width. */
  readonly rows: readonly (readonly string[])[];
  readonly empty?: EmptyTexts | undefined;
  /** Default: the month first. */
  readonly dayFormat?: DayFormat;
}

/** Undefined for Unicode, which needs no setting. @param bytes may end within a character */
export function guessEncoding(bytes: Uint8Array): string | undefined {
  const isGarbled = new TextDecoder(findMarkedEncoding(bytes)).decode(bytes, { stream: true }).includes("\ufffd");
  return isGarbled ? "windows-1252" : undefined;
}

/** @param isCut the file goes on after these bytes, so their last line is dropped */
export function decodeSample(bytes: Uint8Array, encoding: string | undefined, isCut: boolean): string {
  const text = new TextDecoder(findMarkedEncoding(bytes) ?? encoding).decode(bytes);
  return isCut ? text.slice(0, Math.max(text.lastIndexOf("\n"), text.lastIndexOf("\r")) + 1) : text;
}

function splitText(text: string, format: TableFormat, wanted: readonly string[] = []): SplitRow[] {
  const lines = splitLines(text);
  const rowFormat = { ...findRowFormat(lines, format, wanted), maxLinesPerRow };
  return splitRows(withoutSkippedLines(lines, format.skipLines), rowFormat).rows;
}

/** Six digits are more often a number than a day. */
export const isDay = (text: string): boolean =>
  /\d[-/. ]\w+[-/., ]+\d|^\w+ \d+, \d|^\d{8}$/.test(text) &&
  (isPlainDay(text) || listFittingPatterns([text]).length > 0);

/** Whether the first row looks like a header: its cells are words, and none of them occurs again in its column. */
function looksLikeHeader([first = [], ...rest]: readonly string[][]): boolean {
  const isWord = (cell: string): boolean => /\p{L}/u.test(cell) && !/\d{3}/.test(cell) && !isDay(cell);
  return first.every(
    (cell, index) =>
      (cell === "" && index === first.length - 1) || (isWord(cell) && !rest.some((row) => row[index] === cell)),
  );
}

/** Whether the row has only a text at its left, as a title or a count of the rows does. */
function isTitle({ cells }: SplitRow, width: number): boolean {
  const filledCount = cells.filter((cell) => cell.trim() !== "").length;
  return cells.length < width ? filledCount <= Math.max(1, width / 4) : width > 2 && filledCount === 1;
}

/**
 * Guesses the separator, whether there is a header, and which lines stand above a table that has none. The separator is
 * the one that splits the most lines alike into the most cells, since no header vouches for it and some rows are damaged.
 */
export function guessLayout(file: string, text: string): TableLayout {
  const start = text.slice(0, 50_000);
  const scoreOf = (separator: string): number => {
    const rows = splitText(start, { separator });
    const { width, lineCount } = findCommonWidth(rows);
    return (width - 1) * (lineCount / Math.max(1, rows.length)) ** 2;
  };
  // The comma is last among equals, since names and addresses have commas too.
  const [best = ","] = allSeparators.toSorted(
    (a, b) => scoreOf(b) - scoreOf(a) || Number(a === ",") - Number(b === ","),
  );
  const separator = parseSeparatorLine(splitLines(start)[0]) ?? (scoreOf(best) > 0 ? best : ",");
  const rows = splitText(start, { separator });
  const { width } = findCommonWidth(rows);
  const titleCount = Math.max(
    0,
    rows.findIndex((row) => !isTitle(row, width)),
  );
  const hasHeader = looksLikeHeader(rows.slice(titleCount).map(({ cells }) => cells.map((cell) => cell.trim())));
  const skipLines = hasHeader ? undefined : rows[titleCount - 1]?.row;
  return withWidth({ file, separator, hasHeader, ...(skipLines && { skipLines }) }, text);
}

/**
 * A table without a header gets the sample's width. Otherwise a night in which all rows are damaged could set another
 * width.
 */
export function withWidth({ width: _width, ...layout }: TableLayout, text: string): TableLayout {
  const { positions, hasHeader = true, skipLines } = layout;
  if (positions === undefined && hasHeader) return layout;
  const width = positions
    ? findLineLength(withoutSkippedLines(splitLines(text), skipLines), positions)
    : findCommonWidth(splitText(text, layout)).width;
  return width ? { ...layout, width } : layout;
}

export function toTableSample({ columns, width, rows }: TableBatch): TableSample {
  const wholeRows = rows.filter(({ cells, fault }) => cells.length === width && fault !== "width");
  return { columns, rows: wholeRows.map(({ cells }) => cells.map((cell) => cell.trim())) };
}

/** Reads the start of a text as a night would. @param wanted the columns that are in use */
export function readSample(text: string, layout: TableLayout, wanted: readonly string[] = []): TableSample {
  return toTableSample(layOutFirstRows(splitText(text, layout, wanted), { ...layout, wanted }));
}

/** The position of a column, or -1. Letter case and outer spaces do not count, as in the feed's reader. */
export const findColumn = ({ columns }: Pick<TableSample, "columns">, column: string): number =>
  columns.findIndex((name) => name.trim().toLowerCase() === column.trim().toLowerCase());

/** The value in each row; empty where it cannot be read. */
export function readSampleValues(sample: TableSample, value: FeedValue | undefined, isKey = false): string[] {
  const { empty, dayFormat = { order: "month-day-year" } } = sample;
  const columns = { positionOf: (column: string) => findColumn(sample, column), dayFormat, empty };
  const read = createValueReader(value, columns, isKey ? "key" : "text");
  return sample.rows.map((cells) => {
    try {
      return read(cells);
    } catch (error) {
      if (error instanceof BadCellError) return "";
      throw error;
    }
  });
}

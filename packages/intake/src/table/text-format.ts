/** Finds out from its first lines how a text is split into cells. */
import { type ColumnPositions, findLineLength } from "./column-positions.ts";
import { type RowFormat, splitLines, splitRows } from "./split-rows.ts";
import { findCommonWidth, hasHeaderLine } from "./table-layout.ts";

/** What a person can say about a table's file. Everything has a default. */
export interface TableFormat {
  /** Default: a comma. A first line such as `sep=;` overrides it. */
  readonly separator?: string;
  /** Default: true. Without a header, columns are named by their positions, from 1. */
  readonly hasHeader?: boolean;
  /** Default: true. If false, a quotation mark is text even at the start of a cell. */
  readonly hasQuotes?: boolean;
  /**
   * How many cells each row has; with `positions`, how many characters. Default: as many as the header, or as most
   * rows.
   */
  readonly width?: number;
  /** How many lines at the top are no part of the table. Titles above a header are found without it. */
  readonly skipLines?: number;
  /** For a table with fixed widths, which has neither separators nor a header. */
  readonly positions?: ColumnPositions;
  /** A workbook's sheet. Default: the one that has the columns. */
  readonly sheet?: string;
  /** Whether a workbook's cells are read as they show. Default: false, as they are stored. */
  readonly appliesFormats?: boolean;
}

const usualSeparators = [",", ";", "\t", "|"];
/** These are also common within a cell, so they need more evidence. */
const rareSeparators = ["^", "~"];
export const allSeparators: readonly string[] = [...usualSeparators, ...rareSeparators];
const sampleSize = 200;
/** How many characters show the separator. */
const guessLength = 100_000;

/** The separator that Excel's first line names. */
export const parseSeparatorLine = (line = ""): string | undefined => /^sep=(.)$/.exec(line)?.[1];

/** Blanks the lines that are no part of the table, so that the others keep their numbers. */
export function withoutSkippedLines(lines: readonly string[], skipLines = 0): string[] {
  const count = Math.max(skipLines, parseSeparatorLine(lines[0]) === undefined ? 0 : 1);
  return lines.map((line, index) => (index < count ? "" : line));
}

/**
 * Picks the separator that yields the wanted header, or else the one that splits the most rows into the same number of
 * cells (at least two).
 */
export function guessSeparator(lines: readonly string[], wanted: readonly string[], isExact = false): string {
  const start = splitLines(lines.slice(0, guessLength).join("\n").slice(0, guessLength));
  const candidates = (isExact ? usualSeparators : allSeparators).map((separator) => {
    const quoted = splitRows(start, { separator, isExact: true }).rows;
    // A quoted cell continues past the sample, or is never closed. Only the whole file shows which.
    const isOpen = quoted.some(({ fault }) => fault === "quote");
    const rows = (isOpen ? splitRows(start, { separator, isExact: true, hasQuotes: false }).rows : quoted).slice(
      0,
      sampleSize,
    );
    const { width, lineCount } = findCommonWidth(rows);
    const minWidth = rareSeparators.includes(separator) ? 3 : 2;
    return {
      separator,
      hasHeader: hasHeaderLine(rows, wanted),
      commonWidthRatio: width >= minWidth ? lineCount / rows.length : 0,
      width: width >= minWidth ? width : 1,
    };
  });
  const [best] = candidates.sort(
    (a, b) => Number(b.hasHeader) - Number(a.hasHeader) || b.commonWidthRatio - a.commonWidthRatio || b.width - a.width,
  );
  return best?.separator ?? ",";
}

/**
 * How to split a text whose format a person has given. Another separator is taken only if the text names it, or if it
 * alone yields the wanted header.
 */
export function findRowFormat(lines: readonly string[], format: TableFormat, wanted: readonly string[]): RowFormat {
  const { positions, hasQuotes, hasHeader = true } = format;
  const body = withoutSkippedLines(lines, format.skipLines);
  if (positions !== undefined) return { positions, lineLength: format.width ?? findLineLength(body, positions) };
  const given = parseSeparatorLine(lines[0]) ?? format.separator ?? ",";
  const yieldsHeader = (separator: string): boolean =>
    hasHeader && hasHeaderLine(splitRows(body.slice(0, sampleSize), { separator, hasQuotes }).rows, wanted);
  return { separator: [given, ...allSeparators].find(yieldsHeader) ?? given, hasQuotes };
}

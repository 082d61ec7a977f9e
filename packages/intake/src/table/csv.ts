/**
 * CSV (RFC 4180) as real programs write it, with any separator and line ends. A quotation mark is special only at the
 * start of a cell; elsewhere it is text, as in 12" pipe.
 */
import { badFileError } from "../words/reason.ts";

/** A row of a table. */
export interface Row {
  /** The line where it begins, or for GeoJSON the feature's number. Counted from 1. */
  readonly row: number;
  readonly cells: readonly string[];
}

/** Reads all lines except the empty ones. @throws USAGE_FILE when a quoted cell does not end */
export function readCsvLines(text: string, separator: string): Row[] {
  const lines: Row[] = [];
  const normalized = text.replace(/\r\n?/g, "\n");
  let offset = 0;
  let row = 1;
  while (offset < normalized.length) {
    const end = indexOrEnd(normalized, "\n", offset);
    const line = normalized.slice(offset, end);
    if (!line.includes('"')) {
      if (line.trim() !== "") lines.push({ row, cells: line.split(separator) });
      [offset, row] = [end + 1, row + 1];
      continue;
    }
    const quotedLine = readQuotedLine(normalized, separator, offset);
    if (quotedLine === undefined) throw badFileError(["open-quote", row]);
    const { cells, nextOffset } = quotedLine;
    lines.push({ row, cells });
    row += normalized.slice(offset, nextOffset).split("\n").length - 1;
    offset = nextOffset;
  }
  return lines;
}

/** The cells of one row. Undefined if a quoted cell does not end, or if it spans lines and ends in the middle of a cell. */
export function readCsvCells(text: string, separator: string): string[] | undefined {
  const line = readQuotedLine(text, separator, 0);
  return line?.hasStrayQuote && text.includes("\n") ? undefined : line?.cells;
}

/**
 * Reads a line whose cells may be quoted and contain line breaks; undefined if a quoted cell does not end.
 * `nextOffset`: where the following line begins. `hasStrayQuote`: a cell goes on after its closing quotation mark.
 */
function readQuotedLine(
  text: string,
  separator: string,
  start: number,
): { cells: string[]; nextOffset: number; hasStrayQuote: boolean } | undefined {
  const cells: string[] = [];
  let hasStrayQuote = false;
  for (let offset = start; ; offset += separator.length) {
    let cell = "";
    if (text[offset] === '"') {
      const end = findClosingQuote(text, offset);
      if (end < 0) return undefined;
      cell = text.slice(offset + 1, end).replaceAll('""', '"');
      offset = end + 1;
      hasStrayQuote ||= offset < text.length && !text.startsWith(separator, offset);
    }
    const lineEnd = indexOrEnd(text, "\n", offset);
    const cellEnd = Math.min(indexOrEnd(text, separator, offset), lineEnd);
    cells.push(cell + text.slice(offset, cellEnd));
    if (cellEnd === lineEnd) return { cells, nextOffset: lineEnd + 1, hasStrayQuote };
    offset = cellEnd;
  }
}

/** Returns -1 if there is none. */
function findClosingQuote(text: string, start: number): number {
  for (let offset = start + 1; ; offset += 2) {
    offset = text.indexOf('"', offset);
    if (offset < 0 || text[offset + 1] !== '"') return offset;
  }
}

function indexOrEnd(text: string, search: string, from: number): number {
  const offset = text.indexOf(search, from);
  return offset < 0 ? text.length : offset;
}

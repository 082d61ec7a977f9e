/**
 * CSV (RFC 4180) as real programs write it, with any separator and line ends. A quotation mark is special only at the
 * start of a cell; elsewhere it is text, as in 12" pipe.
 */
import { badFile } from "../words/reason.ts";

/** A row of a table. */
export interface Row {
  /** The line where it begins, or for GeoJSON the feature's number. Counted from 1. */
  readonly row: number;
  readonly cells: readonly string[];
}

/** Reads all lines except the empty ones. @throws USAGE_FILE when a quoted cell does not end */
export function readLines(text: string, separator: string): Row[] {
  const lines: Row[] = [];
  const plain = text.replace(/\r\n?/g, "\n");
  for (let [at, row] = [0, 1]; at < plain.length; ) {
    const end = endOf(plain, "\n", at);
    const line = plain.slice(at, end);
    if (!line.includes('"')) {
      if (line.trim() !== "") lines.push({ row, cells: line.split(separator) });
      [at, row] = [end + 1, row + 1];
      continue;
    }
    const { cells, next } = readQuoted(plain, separator, at, row);
    lines.push({ row, cells });
    row += plain.slice(at, next).split("\n").length - 1;
    at = next;
  }
  return lines;
}

/** Reads a line whose cells may be quoted and contain line breaks. `next`: the offset of the following line. */
function readQuoted(text: string, separator: string, start: number, row: number): { cells: string[]; next: number } {
  const cells: string[] = [];
  for (let at = start; ; at += separator.length) {
    let cell = "";
    if (text[at] === '"') {
      const end = endOfQuotes(text, at, row);
      cell = text.slice(at + 1, end).replaceAll('""', '"');
      at = end + 1;
    }
    const lineEnd = endOf(text, "\n", at);
    const cellEnd = Math.min(endOf(text, separator, at), lineEnd);
    cells.push(cell + text.slice(at, cellEnd));
    if (cellEnd === lineEnd) return { cells, next: lineEnd + 1 };
    at = cellEnd;
  }
}

function endOfQuotes(text: string, start: number, row: number): number {
  for (let at = start + 1; ; at += 2) {
    at = text.indexOf('"', at);
    if (at < 0) throw badFile(["open-quote", row]);
    if (text[at + 1] !== '"') return at;
  }
}

function endOf(text: string, what: string, from: number): number {
  const at = text.indexOf(what, from);
  return at < 0 ? text.length : at;
}

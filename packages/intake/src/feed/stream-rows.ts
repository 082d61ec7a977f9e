/** Reads a table of any length as rows, in constant memory. A damaged line spoils no other. */
import { type Row, readCsvCells } from "../table/csv.ts";
import type { FeedTable } from "./feed-mapping.ts";

export interface StreamedRow extends Row {
  /** `quote`: a quoted cell does not end. `encoding`: it has bytes that are no characters. */
  readonly fault?: "quote" | "encoding";
}

/** A quoted cell that is still open after this many lines is taken for a stray quotation mark. */
const maxLinesPerRow = 50;
/** Longer lines are cut, and count as damaged. */
const maxLineLength = 1_000_000;
const replacementCharacter = "\ufffd";

/** The encoding that a byte order mark names. */
export function detectEncoding([first, second]: Uint8Array): string | undefined {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  return first === 0xef && second === 0xbb ? "utf-8" : undefined;
}

async function* streamLines(chunks: AsyncIterable<Uint8Array>, encoding = "utf-8"): AsyncGenerator<string[]> {
  let decoder: TextDecoder | undefined;
  let rest = "";
  for await (const chunk of chunks) {
    decoder ??= new TextDecoder(detectEncoding(chunk) ?? encoding);
    // A carriage return at the end may be the first half of a line's end.
    const lines = (rest + decoder.decode(chunk, { stream: true })).split(/\r\n|\n|\r(?!$)/);
    rest = lines.pop() as string;
    if (rest.length > maxLineLength) rest = rest.slice(0, 1000) + replacementCharacter;
    yield lines;
  }
  yield [(rest + (decoder?.decode() ?? "")).replace(/\r$/, "")];
}

/** Yields the rows that are not blank, several at a time. A header is a row like any other. */
export async function* streamRows(
  chunks: AsyncIterable<Uint8Array>,
  { separator = ",", hasQuotes = true }: Pick<FeedTable, "separator" | "hasQuotes">,
  encoding?: string,
): AsyncGenerator<StreamedRow[]> {
  let pending: string[] = [];
  let firstPendingRow = 1;

  /** The cells of the row that begins at this pending line, and how many lines it has. */
  function readQuotedRow(start: number): { cells: string[]; lineCount: number } | undefined {
    for (let lineCount = 1; lineCount <= Math.min(maxLinesPerRow, pending.length - start); lineCount++) {
      const cells = readCsvCells(pending.slice(start, start + lineCount).join("\n"), separator);
      if (cells !== undefined) return { cells, lineCount };
    }
    return undefined;
  }

  function takeRows(reservedLines: number): StreamedRow[] {
    const rows: StreamedRow[] = [];
    let index = 0;
    while (index < pending.length - reservedLines) {
      const line = pending[index] as string;
      const row = firstPendingRow + index;
      const isQuoted = hasQuotes && line.includes('"');
      const quotedRow = isQuoted ? readQuotedRow(index) : undefined;
      index += quotedRow?.lineCount ?? 1;
      // Programs for DOS end a file with the character SUB.
      if (line.trim() === "" || line === "\u001a") continue;
      const cells = quotedRow?.cells ?? line.split(separator);
      const isGarbled = (quotedRow?.cells.join() ?? line).includes(replacementCharacter);
      if (isQuoted && quotedRow === undefined) rows.push({ row, cells, fault: "quote" });
      else rows.push(isGarbled ? { row, cells, fault: "encoding" } : { row, cells });
    }
    pending = pending.slice(index);
    firstPendingRow += index;
    return rows;
  }

  for await (const lines of streamLines(chunks, encoding)) {
    pending = pending.concat(lines);
    yield takeRows(maxLinesPerRow);
  }
  yield takeRows(0);
}

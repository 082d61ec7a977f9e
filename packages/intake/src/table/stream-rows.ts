/** Reads a text of any length as rows, in constant memory. */

import { findMarkedEncoding } from "@attestry/core";
import { type RowFormat, replacementCharacter, type SplitRow, splitRows } from "./split-rows.ts";

export const maxLinesPerRow = 50;
/** Longer lines are cut, and count as damaged. */
const maxLineLength = 1_000_000;

/** Yields the lines, several at a time. */
export async function* streamLines(chunks: AsyncIterable<Uint8Array>, encoding = "utf-8"): AsyncGenerator<string[]> {
  let decoder: TextDecoder | undefined;
  let rest = "";
  for await (const chunk of chunks) {
    decoder ??= new TextDecoder(findMarkedEncoding(chunk) ?? encoding);
    // A carriage return at the end may be the first half of a line's end.
    const lines = (rest + decoder.decode(chunk, { stream: true })).split(/\r\n|\n|\r(?!$)/);
    rest = lines.pop() as string;
    if (rest.length > maxLineLength) rest = rest.slice(0, 1000) + replacementCharacter;
    yield lines;
  }
  yield [(rest + (decoder?.decode() ?? "")).replace(/\r$/, "")];
}

/** Yields the rows that are not blank, several at a time. A header is a row like any other. */
export async function* splitLineBatches(
  batches: AsyncIterable<readonly string[]>,
  format: RowFormat,
): AsyncGenerator<SplitRow[]> {
  let pending: string[] = [];
  let firstRow = 1;
  function takeRows(reservedLines: number): SplitRow[] {
    const end = pending.length - reservedLines;
    const { rows, lineCount } = splitRows(pending, { ...format, maxLinesPerRow }, firstRow, end);
    pending = pending.slice(lineCount);
    firstRow += lineCount;
    return rows;
  }
  for await (const lines of batches) {
    pending = pending.concat(lines);
    yield takeRows(maxLinesPerRow);
  }
  yield takeRows(0);
}

/** The rows of a text in UTF-8 whose format is known. */
export const streamRows = (chunks: AsyncIterable<Uint8Array>, format: RowFormat): AsyncGenerator<SplitRow[]> =>
  splitLineBatches(streamLines(chunks), format);

/**
 * Reads an office's register file as rows with named columns: CSV in any encoding and with any separator, with title
 * lines above the header, or GeoJSON. The user must specify what cannot be detected reliably.
 */

import { decodeSavedText, findMarkedEncoding, isAttestryError, isInCodePage } from "@attestry/core";
import { badFileError, badSettingError, type Reason } from "../words/reason.ts";
import type { MergedRange } from "./column-names.ts";
import { type ColumnPositions, findLineLength } from "./column-positions.ts";
import { isGeoJson, readGeoJsonTable } from "./geojson.ts";
import { type Row, splitLines, splitRows, splitWholeText } from "./split-rows.ts";
import { detectLayout, findCommonWidth, type LayoutOptions, type TableHeader } from "./table-layout.ts";
import { guessSeparator, parseSeparatorLine, withoutSkippedLines } from "./text-format.ts";

export { isSameName } from "./column-names.ts";

export interface Table {
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
  /** Where the columns' names were found. Undefined for a map, which has no header. */
  readonly header?: TableHeader;
  /** The rows that repeat a row of the header, as on each page of a report. */
  readonly repeatedHeads?: ReadonlySet<number>;
  /** The rows above the header that look like records, as when a file was sorted with its header. They are not in `rows`. */
  readonly strayRows?: readonly Row[];
  /** The cells that are merged over several rows. Each of those rows has the value. */
  readonly merges?: readonly MergedRange[];
  /** By row, the positions of the cells with text that is struck through. */
  readonly struck?: ReadonlyMap<number, readonly number[]>;
  /** For a workbook, all its sheets that are not empty, and the one that was read. */
  readonly sheets?: { readonly names: readonly string[]; readonly read: string };
  readonly encoding: string;
  /** Undefined unless it is CSV. */
  readonly separator?: string | undefined;
  /** For a file that is not text, the part that was read: `the sheet "Owners"`. */
  readonly format?: string;
  /** The coordinate system that the file names or defines. */
  readonly crs?: string | undefined;
  /** Columns that the file stores as numbers, whose decimal mark is therefore a point. */
  readonly numeric?: readonly string[];
  /** By row, the positions of the cells whose number format cannot be applied. They have their stored values. */
  readonly unformatted?: ReadonlyMap<number, readonly number[]>;
  /** The number that a workbook stores in a cell, which the cell may show rounded. */
  readonly readStored?: (row: number, position: number) => string | undefined;
  /**
   * Returns a row's cells with its outline converted to degrees. Converting is slow, so it is done only when the row is
   * needed. It may add the row to `faults`.
   */
  readonly converted?: (row: Row) => readonly string[];
  /** Why rows cannot be imported, by row number. */
  readonly faults?: ReadonlyMap<number, Reason>;
  /** What a person should know about how the file was read. */
  readonly notes?: readonly Reason[];
}

export interface ReadTableOptions extends LayoutOptions {
  readonly encoding?: string | undefined;
  readonly separator?: string | undefined;
  /** For a text with fixed widths. */
  readonly positions?: ColumnPositions | undefined;
}

/** Maximum bytes of a table: a string holds little more than 500 million characters. */
export const maxTableBytes = 500_000_000;

/** @throws USAGE, USAGE_FILE */
export function readTable(bytes: Uint8Array, options: ReadTableOptions): Table {
  if (bytes.length > maxTableBytes) throw badFileError(["too-large", "table exceeds 500 MB"]);
  if (bytes[0] === 0x50 && bytes[1] === 0x4b && bytes[2] === 3)
    throw badFileError(["other-kind", "a workbook or an archive", ["save-sheet"]]);
  const { encoding, text } = decodeTableText(bytes, options.encoding);
  if (isGeoJson(text)) return { ...readGeoJsonTable(text), encoding };
  const { positions, wanted, isExact } = options;
  const allLines = splitLines(text);
  // Guards have registered the rows of files in which this line ends in a lone carriage return, as one of the table.
  const namedSeparator = isExact && /^sep=.\r(?!\n)/.test(text) ? undefined : parseSeparatorLine(allLines[0]);
  const lines = namedSeparator === undefined ? allLines : withoutSkippedLines(allLines);
  if (positions !== undefined) return { ...readFixedWidths(lines, positions), encoding };
  const separator = namedSeparator ?? options.separator ?? guessSeparator(lines, wanted, isExact);
  return { ...detectLayout(splitWholeText(lines, { separator, isExact }), options), encoding, separator };
}

function readFixedWidths(lines: readonly string[], positions: ColumnPositions): Omit<Table, "encoding"> {
  const lineLength = findLineLength(lines, positions);
  const { rows } = splitRows(lines, { positions, lineLength });
  if (rows.length === 0) throw badFileError(["empty"]);
  const shifted = rows.filter(({ fault }) => fault === "width");
  return {
    columns: Object.keys(positions),
    rows,
    faults: new Map(shifted.map(({ row }) => [row, ["line-length", lineLength]])),
  };
}

function decodeTableText(bytes: Uint8Array, encoding: string | undefined): { encoding: string; text: string } {
  if (encoding !== undefined) {
    const decoder = createDecoder(encoding);
    if (isSettingUsed(decoder, bytes)) return { encoding, text: decoder.decode(bytes) };
  }
  try {
    return { encoding: "Unicode", text: decodeSavedText(bytes) };
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    // Excel's plain CSV is in Windows-1252 in the Americas. Only a person can tell whether this file is.
    const line = Number(error.data["line"]);
    const sample =
      new TextDecoder("windows-1252")
        .decode(bytes)
        .split(/\r\n?|\n/, line)
        .at(-1) ?? "";
    throw badFileError(["not-unicode", line, sample.trim().slice(0, 120)], error);
  }
}

/** The user's setting does not overrule a byte order mark, and no code page is applied to Unicode, which it would garble. */
function isSettingUsed({ encoding }: TextDecoder, bytes: Uint8Array): boolean {
  const markedEncoding = findMarkedEncoding(bytes);
  if (markedEncoding !== undefined) return markedEncoding === encoding;
  return encoding.startsWith("utf-") || bytes.every((byte) => byte < 0x80) || isInCodePage(bytes);
}

export function createDecoder(encoding: string): TextDecoder {
  try {
    return new TextDecoder(encoding);
  } catch (cause) {
    throw badSettingError(["encoding", encoding], cause);
  }
}

/**
 * Returns a function that gives the reason for a row with more cells than the header. Such a row is refused,
 * because an unquoted separator shifts all later cells.
 */
export function createExtraCellsCheck({
  columns,
  rows,
  separator,
}: Table): (cells: readonly string[]) => Reason | undefined {
  const namedColumnCount = columns.findLastIndex((column) => column !== "") + 1;
  // Some programs end every row but the header with a separator.
  const width = Math.max(columns.length, findCommonWidth(rows).width);
  return (cells) =>
    cells.length > width || cells.slice(namedColumnCount).some((cell) => cell.trim() !== "")
      ? [separator === undefined ? "surplus" : "surplus-separator", separator]
      : undefined;
}

/** Workbooks (.xlsx, ECMA-376): one sheet is the table, and its rows keep their numbers. */

import { strFromU8, strToU8, zipSync } from "fflate";
import readSheets from "read-excel-file/universal";
import { badFileError, type Reason, type ReasonCode } from "../../words/reason.ts";
import { formatCellRange } from "../column-names.ts";
import type { Table } from "../read-table.ts";
import type { Row } from "../split-rows.ts";
import { detectLayout, hasColumns, hasHeaderLine, type LayoutOptions } from "../table-layout.ts";
import { chooseByName, damagedFileError } from "./file-kind.ts";
import {
  type CellFormats,
  createDigitFormat,
  createFormat,
  findCellFormats,
  readFormatCodes,
} from "./number-formats.ts";
import { formatDisplayedDate, formatStoredDate, normalizeDates } from "./sheet-dates.ts";
import {
  columnIndexOf,
  emptyFormatting,
  fillMergedCells,
  listSheets,
  readFormatting,
  type SheetFormatting,
} from "./sheet-formatting.ts";
import { type Parts, readPartOf } from "./workbook-xml.ts";
import type { ZipArchive } from "./zip-archive.ts";

/**
 * The maximum number of cells in a workbook. Empty cells count too, since one value in a sheet's far corner would
 * otherwise fill the memory.
 */
const maxCells = 50_000_000;

interface NumberCell {
  readonly digits: string;
}

export interface WorkbookOptions extends LayoutOptions {
  /** The sheet to read, if a workbook has several. */
  readonly sheet?: string | undefined;
  /**
   * Default: true, unless `isExact`. If false, only formats of zeros and separators count. Guards and feeds compare a
   * cell with how it was read before, so that reading must never change.
   */
  readonly appliesFormats?: boolean;
}

interface Sheet extends SheetFormatting {
  readonly name: string;
  readonly rawValues: readonly (readonly unknown[])[];
  readonly nonEmptyRows: readonly Row[];
  readonly unformatted: ReadonlyMap<number, readonly number[]>;
}

/** @throws USAGE, USAGE_FILE */
export async function readWorkbook(archive: ZipArchive, options: WorkbookOptions): Promise<Table> {
  const sheets = await readNonEmptySheets(archive, options);
  const sheet = chooseSheet(sheets, options);
  const layout = detectLayout(sheet.nonEmptyRows, options, sheet.merges);
  const { rows, filledMerges } = fillMergedCells(layout.rows, sheet.merges);
  const readStored = (row: number, position: number): string | undefined =>
    (sheet.rawValues[row - 1]?.[position] as NumberCell | null | undefined)?.digits;
  const numericColumns = layout.columns.filter(
    (_, index) =>
      rows.every(({ row }) => typeof sheet.rawValues[row - 1]?.[index] !== "string") ||
      rows.some(({ row, cells }) => readStored(row, index) !== undefined && cells[index]?.includes(",")),
  );
  const names = sheets.map(({ name }) => name);
  const hiddenRowSet = new Set(sheet.hiddenRows);
  const otherSheets = names.filter((name) => name !== sheet.name);
  const hiddenRows = rows.flatMap(({ row }) => (hiddenRowSet.has(row) ? row : []));
  const notes = [
    ...createListReason("one-sheet", otherSheets, sheet.name),
    ...createListReason("hidden-sheet", sheet.isHidden ? [sheet.name] : []),
    ...createListReason("hidden-rows", hiddenRows),
    ...createListReason("merged-cells", filledMerges.map(formatCellRange)),
    ...createListReason("comments", sheet.commentedCells),
  ];
  const format = `the sheet "${sheet.name}"`;
  return {
    ...layout,
    rows,
    merges: filledMerges,
    struck: sheet.struckColumnsByRow,
    numeric: numericColumns,
    unformatted: sheet.unformatted,
    readStored,
    notes,
    format,
    sheets: { names, read: sheet.name },
    encoding: "Unicode",
  };
}

function createListReason(code: ReasonCode, items: readonly (string | number)[], detail?: string): Reason[] {
  const firstItems = items.slice(0, 20).join(", ");
  return items.length === 0
    ? []
    : [[code, items.length > 20 ? ["and-more", firstItems, items.length - 20] : firstItems, detail]];
}

/** The sheets that are not empty. */
async function readNonEmptySheets(archive: ZipArchive, options: WorkbookOptions): Promise<Sheet[]> {
  const { isExact = false, appliesFormats = !isExact } = options;
  const parts = archive.unpack(archive.fileNames.filter((name) => /\.(xml|rels)$/.test(name)));
  prepareSheets(parts);
  const dayZero = isExact ? undefined : normalizeDates(parts);
  const formatting = isExact ? undefined : readFormatting(parts);
  const formats = readFormatCodes(readPartOf(parts, "xl/styles.xml")).map((code) =>
    appliesFormats ? createFormat(code, dayZero === "1904-01-01") : createDigitFormat(code),
  );
  const paths = new Map(listSheets(parts).map(({ name, path }) => [name, path]));

  const zipBytes = zipSync(parts, { level: 0 }).buffer as ArrayBuffer;
  const rawSheets = await readSheets<NumberCell>(zipBytes, {
    trim: false,
    parseNumber: (digits) => ({ digits }),
  }).catch((error: unknown) => Promise.reject(damagedFileError("workbook", error)));
  const sheets = rawSheets
    .map(({ sheet: name, data: rawValues }) => {
      const xml = formats.some(Boolean) ? readPartOf(parts, paths.get(name) ?? "") : "";
      const cellFormats = findCellFormats(appliesFormats || xml.includes("<c ") ? xml : "", formats);
      const cells = formatRows(rawValues, cellFormats, dayZero);
      return { name, rawValues, ...cells, ...(formatting?.get(name) ?? emptyFormatting) };
    })
    .filter(({ nonEmptyRows }) => nonEmptyRows.length > 0);
  if (sheets.length === 0) throw badFileError(["empty-workbook"]);
  return sheets;
}

/** The named sheet, or else the only one with the expected columns. A visible sheet is preferred to a hidden one. */
function chooseSheet(sheets: readonly Sheet[], options: WorkbookOptions): Sheet {
  const matchingSheets =
    options.sheet === undefined
      ? sheets.filter(({ nonEmptyRows, merges }) => hasColumns(nonEmptyRows, options, merges))
      : [];
  const visibleSheets = matchingSheets.filter(({ isHidden }) => !isHidden);
  const sheetsWithHeader = visibleSheets.filter(({ nonEmptyRows }) => hasHeaderLine(nonEmptyRows, options.wanted));
  const candidates = [sheetsWithHeader, visibleSheets, matchingSheets].find(({ length }) => length > 0) ?? sheets;
  const chosenName = chooseByName(
    "sheet",
    candidates.map(({ name }) => name),
    options.sheet,
  );
  return sheets.find(({ name }) => name === chosenName) as Sheet;
}

/** @param dayZero undefined if the cells are read exactly */
function formatRows(
  rawValues: Sheet["rawValues"],
  formats: CellFormats,
  dayZero: string | undefined,
): Pick<Sheet, "nonEmptyRows" | "unformatted"> {
  const unformatted = new Map<number, number[]>();
  const zeroTime = Date.parse(dayZero ?? "1899-12-30");
  const nonEmptyRows = rawValues.flatMap((values, index) => {
    const row = index + 1;
    const cells = values.map((value, position) => {
      const format = formats[index]?.[position];
      if (format === undefined || value === null || typeof value === "boolean") return formatValue(value, dayZero);

      const shown = format(toFormatInput(value, zeroTime));
      if (shown === undefined) unformatted.getOrInsert(row, []).push(position);
      return shown ?? formatValue(value, dayZero);
    });
    return cells.some((cell) => cell.trim() !== "") ? { row, cells } : [];
  });
  return { nonEmptyRows, unformatted };
}

/** A date is its count of days since `zeroTime`, to the nearest second. */
function toFormatInput(value: unknown, zeroTime: number): string | number {
  if (value instanceof Date) return Math.round((value.getTime() - zeroTime) / 1000) / 86_400;
  return typeof value === "string" ? value : Number((value as NumberCell).digits);
}

function formatValue(value: unknown, dayZero: string | undefined): string {
  const isExact = dayZero === undefined;
  if (value === null || value === undefined) return "";
  if (typeof value !== "object") return String(value);
  if (value instanceof Date) return isExact ? formatStoredDate(value) : formatDisplayedDate(value, dayZero);
  const { digits } = value as NumberCell;
  if (isExact && /^-?\d{16,}$/.test(digits)) return digits;
  // Spreadsheets store 15 digits. A longer number has lost its last digits, so it is written with an exponent to show
  // that it is not exact.
  const number = Number(Number(digits).toPrecision(15));
  return Math.abs(number) < 1e15 ? String(number) : number.toExponential().toUpperCase();
}

/** Refuses sheets that cannot be read. Turns errors such as #N/A into text, since the library reads them as empty. */
function prepareSheets(parts: Parts): void {
  let cellCount = 0;
  for (const [name, bytes] of Object.entries(parts)) {
    if (!/worksheets\/[^/]+\.xml$/.test(name)) continue;
    const xml = strFromU8(bytes);
    cellCount += countCells(xml);
    if (cellCount > maxCells) throw badFileError(["many-cells"]);
    const [, formulaCellRef] =
      /<c (?![^<>]*t="str")[^<>]*?\br="(\w+)"[^<>]*><f\b[^<>]*>[^<]*<\/f>(?:<v ?\/>|<v><\/v>|<\/c>)/.exec(xml) ?? [];
    if (formulaCellRef !== undefined) throw badFileError(["formula", formulaCellRef]);
    if (xml.includes(' t="e"')) parts[name] = strToU8(xml.replace(/(<c [^<>]*?)\bt="e"/g, '$1t="str"'));
  }
}

/** The size of the rectangle that holds all values. */
function countCells(xml: string): number {
  let width = 1;
  let height = 0;
  for (const [, letters = "", row] of xml.matchAll(
    /<(?:\w+:)?(?:c|row)\s[^<>]*?\br=["']([A-Z]*)(\d+)["'][^<>]*(?<!\/)>/g,
  )) {
    width = Math.max(width, columnIndexOf(letters) + 1);
    height = Math.max(height, Number(row));
  }
  return width * height;
}

/** Workbooks (.xlsx, ECMA-376): one sheet is the table, and its rows keep their numbers. */

import { strFromU8, strToU8, zipSync } from "fflate";
import readSheets from "read-excel-file/universal";
import { badFileError, type Reason, type ReasonCode } from "../../words/reason.ts";
import { formatCellRange } from "../column-names.ts";
import type { Table } from "../read-table.ts";
import type { Row } from "../split-rows.ts";
import { detectLayout, hasColumns, hasHeaderLine, type LayoutOptions } from "../table-layout.ts";
import { chooseByName, damagedFileError } from "./file-kind.ts";
import { formatDisplayedDate, formatStoredDate, normalizeDates } from "./sheet-dates.ts";
import {
  columnIndexOf,
  emptyFormatting,
  fillMergedCells,
  readFormatting,
  type SheetFormatting,
} from "./sheet-formatting.ts";
import { listElements } from "./workbook-xml.ts";
import type { ZipArchive } from "./zip-archive.ts";

/**
 * The maximum number of cells in a workbook. Empty cells count too, since one value in a sheet's far corner would
 * otherwise fill the memory.
 */
const maxCells = 50_000_000;

interface NumberCell {
  readonly digits: string;
}

interface WorkbookOptions extends LayoutOptions {
  readonly sheet?: string | undefined;
}

interface Sheet extends SheetFormatting {
  readonly name: string;
  readonly rawValues: readonly (readonly unknown[])[];
  readonly nonEmptyRows: readonly Row[];
}

/** @throws USAGE, USAGE_FILE */
export async function readWorkbook(archive: ZipArchive, options: WorkbookOptions): Promise<Table> {
  const sheets = await readNonEmptySheets(archive, options.isExact === true);
  const sheet = chooseSheet(sheets, options);
  const layout = detectLayout(sheet.nonEmptyRows, options, sheet.merges);
  const { rows, filledMerges } = fillMergedCells(layout.rows, sheet.merges);
  const numericColumns = layout.columns.filter((_, index) =>
    rows.every(({ row }) => typeof sheet.rawValues[row - 1]?.[index] !== "string"),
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
async function readNonEmptySheets(archive: ZipArchive, isExact: boolean): Promise<Sheet[]> {
  const parts = rewriteFormattedCells(archive.unpack(archive.fileNames.filter((name) => /\.(xml|rels)$/.test(name))));
  const dayZero = isExact ? undefined : normalizeDates(parts);
  const formatDate = (date: Date): string =>
    dayZero === undefined ? formatStoredDate(date) : formatDisplayedDate(date, dayZero);
  const formatCell = (value: unknown): string =>
    value instanceof Date ? formatDate(value) : formatValue(value, isExact);
  const formatting = isExact ? undefined : readFormatting(parts);
  const zipBytes = zipSync(parts, { level: 0 }).buffer as ArrayBuffer;
  const rawSheets = await readSheets<NumberCell>(zipBytes, {
    trim: false,
    parseNumber: (digits) => ({ digits }),
  }).catch((error: unknown) => Promise.reject(damagedFileError("workbook", error)));
  const sheets = rawSheets
    .map(({ sheet: name, data: rawValues }) => {
      const nonEmptyRows = rawValues.flatMap((values, index) => toNonEmptyRow(values.map(formatCell), index));
      return { name, rawValues, nonEmptyRows, ...(formatting?.get(name) ?? emptyFormatting) };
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

function toNonEmptyRow(cells: readonly string[], index: number): Row[] {
  return cells.some((cell) => cell.trim() !== "") ? [{ row: index + 1, cells }] : [];
}

function formatValue(value: unknown, isExact: boolean): string {
  if (value === null || value === undefined) return "";
  if (typeof value !== "object") return String(value);
  const { digits } = value as NumberCell;
  if (isExact && /^-?\d{16,}$/.test(digits)) return digits;
  // Spreadsheets store 15 digits. A longer number has lost its last digits, so it is written with an exponent to show
  // that it is not exact.
  const number = Number(Number(digits).toPrecision(15));
  return Math.abs(number) < 1e15 ? String(number) : number.toExponential().toUpperCase();
}

/**
 * Rewrites as text the cells that the library would read differently from how they look: errors such as #N/A, which it
 * reads as empty, and numbers whose format adds zeros or dashes, as in 02-022-003.
 */
function rewriteFormattedCells(parts: Record<string, Uint8Array>): Record<string, Uint8Array> {
  const patterns = readDigitPatterns(strFromU8(parts["xl/styles.xml"] ?? new Uint8Array()));
  let cellCount = 0;
  for (const [name, bytes] of Object.entries(parts)) {
    if (!/worksheets\/[^/]+\.xml$/.test(name)) continue;
    const xml = strFromU8(bytes);
    cellCount += countCells(xml);
    if (cellCount > maxCells) throw badFileError(["many-cells"]);
    const [, formulaCellRef] =
      /<c (?![^<>]*t="str")[^<>]*?\br="(\w+)"[^<>]*><f\b[^<>]*>[^<]*<\/f>(?:<v ?\/>|<v><\/v>|<\/c>)/.exec(xml) ?? [];
    if (formulaCellRef !== undefined) throw badFileError(["formula", formulaCellRef]);
    if (!patterns.some(Boolean) && !xml.includes(' t="e"')) continue;
    const rewrittenXml = xml.replace(
      /<c ([^<>]*)>(<f\b[^<>]*(?:\/>|>[^<]*<\/f>))?<v>([^<]*)<\/v>/g,
      (cell, attributes, _, value) => {
        const type = /\bt="(\w+)"/.exec(attributes)?.[1] ?? "n";
        const pattern =
          type === "n" && /^\d{1,15}$/.test(value) && patterns[Number(/\bs="(\d+)"/.exec(attributes)?.[1])];
        if (!pattern && type !== "e") return cell;
        return `<c ${attributes.replace(/\bt="\w+"/, "")} t="str"><v>${pattern ? applyDigitPattern(pattern, value) : value}</v>`;
      },
    );
    parts[name] = strToU8(rewrittenXml);
  }
  return parts;
}

/** For each cell style, its number format if that has only zeros and separators, otherwise undefined (§18.8.31). */
function readDigitPatterns(styles: string): (string | undefined)[] {
  const formats = listElements(styles, "numFmt", "numFmts");
  const codes = new Map(formats.map(({ numFmtId, formatCode }) => [numFmtId, formatCode]));
  return listElements(styles, "xf", "cellXfs").map(({ numFmtId }) => {
    const code = codes.get(numFmtId) ?? "";
    return /^0([0 -]|\\[-./ ]|"[-./ ]")+$/.test(code) ? code.replace(/[\\"]/g, "") : undefined;
  });
}

function applyDigitPattern(pattern: string, value: string): string {
  const digits = [...value.padStart(pattern.replace(/[^0]/g, "").length, "0")];
  const outputChars = [...pattern].reverse().map((char) => (char === "0" ? digits.pop() : char));
  return digits.join("") + outputChars.reverse().join("");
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

/** A workbook's number formats (ECMA-376 §18.8.31), which decide what a cell shows. */
import { format, getFormatDateInfo, getFormatFromId, getFormatInfo, isValidFormat, tokenize } from "numfmt";
import { columnIndexOf } from "./sheet-formatting.ts";
import { listElements } from "./workbook-xml.ts";

/** Returns what a cell with this value shows, or undefined if that cannot be told. */
export type NumberFormat = (value: number | string) => string | undefined;

/** By row and column, both from 0. */
export type CellFormats = readonly (readonly (NumberFormat | undefined)[] | undefined)[];

/** The format code of each cell style. */
export function readFormatCodes(styles: string): string[] {
  const codes = new Map(
    listElements(styles, "numFmt", "numFmts").map((item) => [item["numFmtId"], item["formatCode"]]),
  );
  return listElements(styles, "xf", "cellXfs").map(
    ({ numFmtId = "0" }) => codes.get(numFmtId) ?? getFormatFromId(Number(numFmtId)),
  );
}

/** @param formats by cell style */
export function findCellFormats(sheetXml: string, formats: readonly (NumberFormat | undefined)[]): CellFormats {
  const rows: (NumberFormat | undefined)[][] = [];
  let row = 0;
  let cells: (NumberFormat | undefined)[] = [];
  // A row or a cell without an address follows the one before it.
  const tagPattern = /<(?:\w+:)?(row|c)\b(?=(?:[^<>]*?\sr=["']([A-Z]*)(\d+))?)(?:[^<>]*?\ss=["'](\d+))?/g;
  for (const [, tag, letters, number, style = 0] of sheetXml.matchAll(tagPattern)) {
    if (tag === "row") {
      row = Number(number ?? row + 1);
      cells = [];
      rows[row - 1] = cells;
    } else cells[letters ? columnIndexOf(letters) : cells.length] = formats[Number(style)];
  }
  return rows;
}

/** Applies only a format of zeros and separators, as in 02-022-003, and only to a whole number. */
export function createDigitFormat(code: string): NumberFormat | undefined {
  if (!/^0([0 -]|\\[-./ ]|"[-./ ]")+$/.test(code)) return undefined;
  return (value) => (/^\d{1,15}$/.test(String(value)) && typeof value === "number" ? format(code, value) : undefined);
}

/** Undefined for a format that shows every value as it is. */
export function createFormat(localCode: string, epoch1904: boolean): NumberFormat | undefined {
  if (/^(general|@)?$/i.test(localCode)) return undefined;
  // A currency's locale does not change the decimal mark.
  const code = localCode.replace(/\[\$([^\]-]+)[^\]]*\]/g, '"$1"');
  if (!isValidFormat(code)) return (value) => (typeof value === "string" && !code.includes("@") ? value : undefined);

  const show = (value: number | string): string | undefined =>
    format(code, value, { epoch1904, generalWidth: 17, nbsp: false }).trim() || undefined;
  const showNumber = createDateFormat(code, epoch1904) ?? show;
  const changesText = show("a") !== "a";
  const isMoney = /\p{Sc}(?!-)/u.test(localCode);
  // These shorten a number, as 1.2E+11 and 250K do, or differ between spreadsheets.
  const isUnreliable =
    getFormatInfo(code).isText || tokenize(code).some(({ type }) => /^(EXP|SCALE|DBNUM|NATNUM)$/.test(type));

  return (value) => {
    if (typeof value === "string") return changesText && value !== "" ? show(value) : value;
    if (isUnreliable || !(Math.abs(value) < 1e15)) return undefined;
    return isMoney && value === 0 ? "0" : showNumber(value);
  };
}

/** Writes a whole date like 2008-11-10, so that its order and century are clear. Undefined for any other format. */
function createDateFormat(code: string, epoch1904: boolean): ((serial: number) => string) | undefined {
  const { year, month, day, hours } = getFormatDateInfo(code);
  if (!(year && month && day)) return undefined;

  return (serial) => {
    if (serial >= 0 && serial < 1) return serial === 0 ? "" : format("hh:mm:ss", serial);
    const text = format(hours ? "yyyy-mm-dd hh:mm:ss" : "yyyy-mm-dd", serial, { epoch1904 }).replace(" 00:00:00", "");
    // A year that is typed into a date column shows as a day around 1905. Spreadsheets disagree about days 2 to 60.
    const isDoubtful = Number.isInteger(serial) && ((serial >= 1700 && serial <= 2100) || (serial > 1 && serial <= 60));
    return isDoubtful ? `${serial} (${text})` : text;
  };
}

/** A workbook's dates (ECMA-376 §18.17.4), as the spreadsheet shows them. */
import { strFromU8, strToU8 } from "fflate";
import { type Parts, readPartOf } from "./workbook-xml.ts";

/**
 * Rewrites what the library would read as another day: the 1904 date system as LibreOffice declares it, and ISO 8601
 * times without a zone, which it takes as the reader's local time.
 * @returns day 0 of the workbook's date system
 */
export function normalizeDates(parts: Parts): string {
  for (const [name, bytes] of Object.entries(parts)) {
    if (!/(workbook|worksheets\/[^/]+)\.xml$/.test(name)) continue;
    const xml = strFromU8(bytes);
    const normalizedXml = xml
      .replace(/(<(?:\w+:)?workbookPr\s[^<>]*date1904=)["']true["']/, '$1"1"')
      .replace(/( t="d"[^<>]*><v>[\d-]+T[\d:.]+)</g, "$1Z<");
    if (normalizedXml !== xml) parts[name] = strToU8(normalizedXml);
  }
  return /date1904=["']1/.test(readPartOf(parts, "xl/workbook.xml")) ? "1904-01-01" : "1899-12-30";
}

/** Gives 2008-11-10, or 2008-11-10 14:30:00. */
export function formatStoredDate(date: Date): string {
  return (date.toJSON() ?? "").replace(/(T00:00:00)?\.\d+Z$/, "").replace("T", " ");
}

/** The same to the nearest second, since a fraction of a day can fall just short of it. On day 0, only the time. */
export function formatDisplayedDate(date: Date, dayZero: string): string {
  return formatStoredDate(new Date(Math.round(date.getTime() / 1000) * 1000)).replace(`${dayZero} `, "");
}

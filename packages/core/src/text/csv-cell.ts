/** Escapes and unescapes table cells, so that a spreadsheet never runs their text as a formula. */

/**
 * A spreadsheet runs a cell that begins with one of `=+-@`, and an apostrophe marks the cell as text. A spreadsheet that
 * splits at semicolons or tabs ignores quotes that begin within what it takes for a cell. So a cell may also begin after
 * each semicolon, tab or line break, and the spreadsheet may drop spaces and quotes there.
 */
const formulaStarts = /(?<=^|[;\t\r\n])(?=['" ]*[=+\-@])|^(?='*[\t\r])/g;
const escapedFormulaStarts = /(?<=^|[;\t\r\n])'(?=['" ]*[=+\-@])|^'(?='*[\t\r])/g;

export function encodeCell(text: string): string {
  const escaped = text.replace(formulaStarts, "'");
  return /[",;\t\r\n]|^\s|\s$/.test(escaped) ? `"${escaped.replaceAll('"', '""')}"` : escaped;
}

/** Removes the apostrophes that `encodeCell` and spreadsheets add. */
export function decodeCsvCell(text: string): string {
  return text.replace(escapedFormulaStarts, "");
}

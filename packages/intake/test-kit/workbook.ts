/** Makes small workbooks, laid out as spreadsheets write them. */
import { strToU8, zipSync } from "fflate";

/** A text, a number, nothing, or a cell's attributes and content in XML. Style 1 is a date with a time; 2 is struck through. */
type Cell = string | number | null | readonly [attributes: string, content: string] | FormattedCell;

/** A value with a number format: its code, or the id of a built-in one. */
interface FormattedCell {
  readonly value: string | number;
  readonly format: string | number;
}

export interface SampleSheet {
  readonly name?: string;
  readonly rows: readonly (readonly Cell[])[];
  /** Ranges with spaces between them: "A1:C1 A2:A3". */
  readonly merged?: string;
  readonly hiddenRows?: readonly number[];
  /** The cells that have a comment. */
  readonly comments?: readonly string[];
  readonly isHidden?: boolean;
}

const office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

/** @param settings the attributes of `workbookPr` */
export function workbookOf(sheets: readonly SampleSheet[], settings = ""): Uint8Array {
  const listed = sheets.map(
    ({ name = "Roll", isHidden }, at) =>
      `<sheet name="${name}" sheetId="${at + 1}" state="${isHidden ? "hidden" : "visible"}" r:id="r${at}"/>`,
  );
  const links = sheets.map(
    (_, at) => `<Relationship Id="r${at}" Type="${office}/worksheet" Target="worksheets/sheet${at}.xml"/>`,
  );
  const cells = sheets.flatMap(({ rows }) => rows.flat());
  const formats = [...new Set(cells.flatMap((cell) => (isFormatted(cell) ? cell.format : [])))];
  const codes = formats.map((code, at) =>
    typeof code === "string" ? `<numFmt numFmtId="${164 + at}" formatCode="${escapeXml(code)}"/>` : "",
  );
  const styles = formats.map((format, at) => `<xf numFmtId="${typeof format === "string" ? 164 + at : format}"/>`);
  const parts = {
    "xl/workbook.xml": `<workbook xmlns:r="${office}"><workbookPr ${settings}/><sheets>${listed.join("")}</sheets></workbook>`,
    "xl/_rels/workbook.xml.rels": `<Relationships>${links.join("")}<Relationship Id="s" Type="${office}/styles" Target="styles.xml"/></Relationships>`,
    "xl/styles.xml": `<styleSheet><numFmts>${codes.join("")}</numFmts><fonts><font/><font><strike/></font></fonts><cellXfs><xf numFmtId="0"/><xf numFmtId="22"/><xf numFmtId="0" fontId="1"/>${styles.join("")}</cellXfs></styleSheet>`,
    ...Object.fromEntries(sheets.map((sheet, at) => [`xl/worksheets/sheet${at}.xml`, xmlOf(sheet, formats)])),
    ...Object.fromEntries(sheets.flatMap(commentParts)),
  };
  return zipSync(Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)])));
}

function commentParts({ comments }: SampleSheet, at: number): [path: string, xml: string][] {
  if (comments === undefined) return [];
  const link = `<Relationship Id="c" Type="${office}/comments" Target="../comments${at}.xml"/>`;
  return [
    [`xl/worksheets/_rels/sheet${at}.xml.rels`, `<Relationships>${link}</Relationships>`],
    [`xl/comments${at}.xml`, `<comments>${comments.map((cell) => `<comment ref="${cell}"/>`).join("")}</comments>`],
  ];
}

function xmlOf({ rows, merged, hiddenRows = [] }: SampleSheet, formats: readonly unknown[]): string {
  const lines = rows.map((cells, at) => {
    const all = cells.map((cell, column) => cellOf(cell, `${String.fromCharCode(65 + column)}${at + 1}`, formats));
    return `<row r="${at + 1}"${hiddenRows.includes(at + 1) ? ' hidden="1"' : ""}>${all.join("")}</row>`;
  });
  const ranges = merged?.split(" ").map((range) => `<mergeCell ref="${range}"/>`) ?? [];
  return `<worksheet><sheetData>${lines.join("")}</sheetData><mergeCells>${ranges.join("")}</mergeCells></worksheet>`;
}

const isFormatted = (cell: Cell): cell is FormattedCell =>
  typeof cell === "object" && cell !== null && "format" in cell;
const escapeXml = (text: string): string => text.replace(/[&<>"]/g, (char) => `&#${char.charCodeAt(0)};`);

function cellOf(cell: Cell, place: string, formats: readonly unknown[]): string {
  if (cell === null || cell === "") return "";
  if (isFormatted(cell))
    return cellOf(cell.value, place, formats).replace(">", ` s="${3 + formats.indexOf(cell.format)}">`);
  if (typeof cell === "string") return `<c r="${place}" t="inlineStr"><is><t>${cell}</t></is></c>`;
  const [attributes, content] = typeof cell === "number" ? ["", `<v>${cell}</v>`] : cell;
  return `<c r="${place}" ${attributes}>${content}</c>`;
}

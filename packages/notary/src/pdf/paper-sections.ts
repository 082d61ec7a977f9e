/** The sections of a paper: a heading above a list, rows, a parcel's drawing and a remark. */
import type { Outline } from "@attestry/core/internal/outline";
import type { CertificateLanguage } from "./localization.ts";
import { drawParcel, parcelDrawingHeight } from "./parcel-drawing.ts";
import {
  colour,
  contentWidth,
  drawRule,
  type PdfKitDocument,
  pageSize,
  type StructureElement,
  type TaggedPdfWriter,
} from "./pdf-document.ts";

/** One value of a row: text, with its meaning or basis in smaller print below. */
export interface LabeledRow {
  readonly label: string;
  readonly value: string;
  /** For hashes and keys. */
  readonly mono?: boolean;
  readonly note?: string;
  /** Money is set flush right, so that its digits line up, and a total in bold. */
  readonly amountKind?: "line" | "total";
}

/** Its parts are printed in this order. */
export interface PaperSection {
  readonly heading: string;
  readonly list?: { readonly items: readonly string[]; readonly isNumbered: boolean };
  readonly rows?: readonly LabeledRow[];
  readonly parcel?: Omit<Outline, "project"> | undefined;
  readonly remark?: string | undefined;
}

export function drawSection(
  writer: TaggedPdfWriter,
  root: StructureElement,
  { heading, list, rows = [], parcel, remark }: PaperSection,
  language: CertificateLanguage,
): void {
  const { doc, drawTagged, beginGroup, ensureSpace } = writer;
  const section = beginGroup(root, "Sect");
  // Never leaves a heading alone at the bottom of a page.
  const firstPartHeight = rows[0] ? measureRow(doc, rows[0]) : 24;
  ensureSpace(20 + (parcel !== undefined && rows.length === 0 ? parcelDrawingHeight + 6 : firstPartHeight));
  drawTagged(section, "H2", () => {
    doc.font("bold").fontSize(11).fillColor(colour.navy).text(heading, pageSize.left, doc.y, { width: contentWidth });
  });
  doc.y += 1;
  drawRule(writer, colour.blue, 1);
  doc.y += 3;
  if (list !== undefined) drawList(writer, section, list.items, list.isNumbered);
  if (rows.length > 0) {
    const table = beginGroup(section, "Table");
    for (const row of rows) drawRow(writer, table, row);
    table.end();
  }
  if (parcel !== undefined) drawParcel(writer, section, parcel, language);
  if (remark !== undefined) {
    const textOptions = { width: contentWidth, lineGap: 1 };
    ensureSpace(doc.font("regular").fontSize(9).heightOfString(remark, textOptions) + 3);
    drawTagged(section, "P", () => doc.fillColor(colour.muted).text(remark, pageSize.left, doc.y + 3, textOptions));
  }
  section.end();
  doc.y += 9;
}

function drawList(
  { doc, drawTagged, beginGroup, ensureSpace }: TaggedPdfWriter,
  section: StructureElement,
  items: readonly string[],
  isNumbered: boolean,
): void {
  const indent = 16;
  const textOptions = { width: contentWidth - indent, lineGap: 1 };
  const list = beginGroup(section, "L");
  for (const [index, text] of items.entries()) {
    ensureSpace(doc.font("regular").fontSize(9).heightOfString(text, textOptions));
    const item = beginGroup(list, "LI");
    const y = doc.y;
    doc.fillColor(colour.ink);
    drawTagged(item, "Lbl", () =>
      doc.text(isNumbered ? `${index + 1}.` : "•", pageSize.left + 2, y, { lineBreak: false }),
    );
    drawTagged(item, "LBody", () => doc.text(text, pageSize.left + indent, y, textOptions));
    item.end();
    doc.y += 2.5;
  }
  list.end();
}

function layoutOf({ amountKind }: LabeledRow) {
  const [labelWidth, align] =
    amountKind === undefined ? ([124, "left"] as const) : ([contentWidth - 200, "right"] as const);
  return { labelWidth, cellOptions: { width: contentWidth - labelWidth, lineGap: 1, align } };
}

const fontOf = ({ amountKind }: LabeledRow): "bold" | "regular" => (amountKind === "total" ? "bold" : "regular");
const useLabelFont = (doc: PdfKitDocument, row: LabeledRow): PdfKitDocument => doc.font(fontOf(row)).fontSize(9);
const useValueFont = (doc: PdfKitDocument, row: LabeledRow): PdfKitDocument =>
  row.mono ? doc.font("mono").fontSize(8) : doc.font(fontOf(row)).fontSize(9.5);
const useNoteFont = (doc: PdfKitDocument): PdfKitDocument => doc.font("regular").fontSize(8.2);

function measureRow(doc: PdfKitDocument, row: LabeledRow): number {
  const { labelWidth, cellOptions } = layoutOf(row);
  const noteHeight = row.note === undefined ? 0 : useNoteFont(doc).heightOfString(row.note, cellOptions);
  const labelHeight = useLabelFont(doc, row).heightOfString(row.label, { width: labelWidth - 8 });
  return Math.max(labelHeight, useValueFont(doc, row).heightOfString(row.value, cellOptions) + noteHeight) + 5;
}

/** A label with its value beside it: the header and the cell of one table row. */
function drawRow(writer: TaggedPdfWriter, table: StructureElement, row: LabeledRow): void {
  const { doc, drawTagged, beginGroup, ensureSpace } = writer;
  const { labelWidth, cellOptions } = layoutOf(row);
  const x = pageSize.left + labelWidth;
  ensureSpace(measureRow(doc, row));
  const top = doc.y;
  const tableRow = beginGroup(table, "TR");
  drawTagged(
    tableRow,
    "TH",
    () =>
      useLabelFont(doc, row)
        .fillColor(colour.muted)
        .text(row.label, pageSize.left, top + 2, { width: labelWidth - 8 }),
    { scope: "Row" },
  );
  const labelBottom = doc.y;
  drawTagged(tableRow, "TD", () => {
    useValueFont(doc, row)
      .fillColor(colour.ink)
      .text(row.value, x, top + 2, cellOptions);
    if (row.note !== undefined) useNoteFont(doc).fillColor(colour.muted).text(row.note, x, doc.y, cellOptions);
  });
  tableRow.end();
  doc.y = Math.max(doc.y, labelBottom) + 2;
  drawRule(writer, colour.line, 0.4);
}

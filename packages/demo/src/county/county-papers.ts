/** The papers that people bring to the county's offices, as PDFs. */
import { randomInt } from "node:crypto";
import { buffer } from "node:stream/consumers";
import { countyTimeZone } from "../stage/county-agency.ts";

export interface Paper {
  /** Who has prepared it, with their address. */
  readonly letterhead: string;
  readonly title: string;
  readonly paragraphs: readonly string[];
  readonly signer: string;
  /** Default: today. */
  readonly date?: Date;
  /** Printed where `accountNumberArea` is. */
  readonly accountNumber?: string;
  /** Each goes on a further page. */
  readonly attachments?: readonly string[];
}

/** In shares of the page. */
export const accountNumberArea = { page: 1, left: 0.1, top: 0.805, width: 0.5, height: 0.03 } as const;

const margin = 72;

/** The top right corner stays free for the recorder's stamp. No two calls give the same file. */
export async function renderPaper(paper: Paper): Promise<Uint8Array> {
  const { default: PDFDocument } = await import("pdfkit"); // slow to load, and the first screen does not need it
  const { letterhead, title, paragraphs, signer, date = new Date(), accountNumber, attachments = [] } = paper;
  const doc = new PDFDocument({ size: "LETTER", margin }).font("Times-Roman").fontSize(9);
  doc.text(letterhead, margin, 48);
  doc.text(`File no. ${randomInt(1e8, 1e9)}`);
  doc.font("Times-Bold").fontSize(20).text(title.toUpperCase(), margin, 160, { align: "center" });
  doc.font("Times-Italic").fontSize(10).text("Larkspur County (invented for a demo)", { align: "center" });
  doc.font("Times-Roman").fontSize(12).moveDown(2);
  for (const paragraph of paragraphs) doc.text(paragraph, { lineGap: 3 }).moveDown();
  doc.text(`Dated ${date.toLocaleDateString("en-US", { dateStyle: "long", timeZone: countyTimeZone })}.`);
  doc.moveDown(2).font("Times-Italic").fontSize(18).fillColor("navy").text(signer, 320);
  doc.moveTo(320, doc.y).lineTo(540, doc.y).stroke();
  doc.font("Times-Roman").fontSize(10).fillColor("black").moveDown(0.4).text("Signature");
  if (accountNumber !== undefined) doc.fontSize(12).text(`Borrower's account: ${accountNumber}`, margin, 644);
  for (const attachment of attachments) doc.addPage().fontSize(12).text(attachment, margin, 120, { lineGap: 3 });
  doc.end();
  return buffer(doc);
}

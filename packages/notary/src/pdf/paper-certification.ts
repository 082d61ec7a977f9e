/** The foot of a paper's first page: the certifying sentence, who issued the paper and when, and its QR code. */
import { formatDay, formatTime } from "@attestry/core/internal/format";
import { addressKey } from "@attestry/core/internal/pdf";
import { encode } from "uqr";
import type { TimeStyle } from "./localization.ts";
import { paperMessages } from "./paper-messages.ts";
import {
  colour,
  contentWidth,
  drawRule,
  type PdfKitDocument,
  pageSize,
  type StructureElement,
  type TaggedPdfWriter,
} from "./pdf-document.ts";

/** A person who did something for this very paper. Never whoever merely holds the office. */
export type PaperOfficer =
  | { readonly act: "signed"; readonly name: string /** Seconds of Unix time. */; readonly signedAt: number }
  | { readonly act: "issued"; readonly name: string };

export interface PaperCertification extends TimeStyle {
  /** The certifying sentence. */
  readonly statement: string;
  /** Name and title of the officer who keeps the records. */
  readonly custodian?: string | undefined;
  /** Without one, the paper says that no officer has seen it. The agency cannot reword that. */
  readonly officer?: PaperOfficer | undefined;
  /** Whole seconds of Unix time. */
  readonly issuedAt: number;
  /** The address that checks the paper. The QR code alone has the `fragment`, and the text may have a `printedLink`. */
  readonly code:
    | { readonly link: string; readonly fragment?: string | undefined; readonly printedLink?: string }
    | undefined;
}

type QrModules = readonly (readonly boolean[])[];

/**
 * The smallest side of a QR code and of one of its modules (squares), in points. A module needs three pixels at 150
 * dpi, so a code with more data is printed larger.
 */
const minQrSide = 92;
const minModuleSize = 1.44;
const gap = 10;

function describeIssue(certification: PaperCertification): string {
  const { officer, issuedAt, language } = certification;
  const messages = paperMessages[language];
  const time = formatTime(issuedAt, certification);
  if (officer === undefined) return messages.issuedWithoutOfficer(time);
  if (officer.act === "issued") return messages.issuedBy(officer.name, time);
  return `${messages.signedBy(officer.name, formatDay(officer.signedAt, certification))} ${messages.issued(time)}`;
}

/** Measures the block, so that the facts can leave room for it. `draw` begins at the document's current position. */
export function layOutCertification(
  writer: TaggedPdfWriter,
  certification: PaperCertification,
): { readonly height: number; draw(root: StructureElement): void } {
  const { doc, drawTagged } = writer;
  const { statement, custodian, code, language } = certification;
  const messages = paperMessages[language];
  const qr = code && encode([code.link, code.fragment].filter(Boolean).join("#"), { ecc: "M", border: 0 }).data;
  const qrSide = qr === undefined ? 0 : Math.max(minQrSide, qr.length * minModuleSize);
  const textOptions = { width: contentWidth - (qr === undefined ? 0 : qrSide + 24), lineGap: 1.5 };
  const paragraphs = [
    { text: statement, size: 11, textColour: colour.ink },
    { text: custodian && messages.custodian(custodian), size: 9.5, textColour: colour.ink },
    { text: describeIssue(certification), size: 9.5, textColour: colour.ink },
    { text: code && messages.howToCheck, size: 8.5, textColour: colour.muted },
  ].flatMap(({ text, ...style }) => (text === undefined ? [] : { text, ...style }));
  const heightOf = (text: string, size: number): number =>
    doc.font("regular").fontSize(size).heightOfString(text, textOptions);
  const link = code?.printedLink ?? code?.link ?? "";
  const linkHeight = code === undefined ? 0 : heightOf(link, 8);
  const textHeight = paragraphs.reduce((sum, { text, size }) => sum + heightOf(text, size) + gap / 2, linkHeight);
  return {
    height: gap + Math.max(textHeight, qrSide),
    draw(root) {
      drawRule(writer, colour.navyLine, 0.6);
      doc.y += gap;
      const top = doc.y;
      for (const { text, size, textColour } of paragraphs) {
        doc.font("regular").fontSize(size).fillColor(textColour);
        drawTagged(root, "P", () => doc.text(text, pageSize.left, doc.y, textOptions));
        doc.y += gap / 2;
      }
      if (code === undefined || qr === undefined) return;
      addTrace(doc, link);
      drawLink(doc, root, { link, alt: messages.linkAlt(link), width: textOptions.width });
      const x = pageSize.left + contentWidth - qrSide;
      drawTagged(root, "Figure", () => drawQr(doc, qr, x, top, qrSide / qr.length), { alt: messages.qrAlt(link) });
    },
  };
}

/** Names the address in the dictionary of the page's stream, where a verifier finds it even in a rewritten copy. */
function addTrace(doc: PdfKitDocument, link: string): void {
  Object.assign(doc.page.content.data, { [addressKey.slice(1)]: Buffer.from(link) });
}

interface LinkOptions {
  readonly link: string;
  /** Alternative text, for readers who cannot see it. */
  readonly alt: string;
  readonly width: number;
}

/** The address as text, with one clickable area over all of its lines. */
function drawLink(doc: PdfKitDocument, root: StructureElement, { link, alt, width }: LinkOptions): void {
  const element: StructureElement = doc.struct("Link", {}, () => {
    const [x, top] = [pageSize.left, doc.y - gap / 2];
    doc.font("regular").fontSize(8).fillColor(colour.blue).text(link, x, top, { width });
    // ISO 14289-1 clause 7.18.5: a link has a description. It is a String object, because pdfkit turns a primitive
    // string into a PDF name.
    const area = { structParent: element, Contents: new String(alt) as string };
    doc.link(x, top, width, doc.y - top, link, area);
  });
  root.add(element);
}

/** Draws only the QR code's black squares. The white page around them is its quiet zone (the required margin). */
function drawQr(doc: PdfKitDocument, qr: QrModules, x: number, y: number, side: number): void {
  qr.forEach((row, rowIndex) => {
    row.forEach((isBlack, columnIndex) => {
      if (isBlack) doc.rect(x + columnIndex * side, y + rowIndex * side, side, side);
    });
  });
  doc.fill(colour.ink);
}

/** Prints an address and its QR code on a strip that is added to the first page. */
import { AttestryError } from "@attestry/core";
import { addressKey, createPdfReader, firstPage } from "@attestry/core/internal/pdf";
import { encode } from "uqr";
import { addStrip, formatNumbers } from "./page-strip.ts";
import { findPlaceholder } from "./pdf/find-placeholder.ts";
import type { PdfEditor } from "./pdf/pdf-editor.ts";
import { outlineText } from "./text-outline.ts";

/** In points. A module (one square of the QR code) covers more than three pixels at 150 dpi. */
const moduleSide = 1.6;
/** In points: wider than the edge that printers leave blank. */
const margin = 14;
const textSize = 9;

/** Appends a revision. @param address ASCII @throws USAGE_FILE */
export function printAddress(pdf: PdfEditor, address: string): void {
  const placeholder = findPlaceholder(createPdfReader(pdf.chunks[0] as Buffer));
  if (placeholder !== undefined) {
    const kind = placeholder === "portfolio" ? "portfolio" : "dynamic form";
    const message = `It is a ${kind}, so its first page is only a placeholder. Print the document to a new PDF and seal that, or seal it without the address.`;
    throw new AttestryError("USAGE_FILE", message, { data: { reason: placeholder } });
  }

  const page = firstPage(pdf);
  const qr = encode(address, { ecc: "M", border: 0 }).data;
  const strip = addStrip(pdf, page, {
    height: qr.length * moduleSide + 2 * margin,
    draw: (width) => drawStrip(qr, address, width),
    streamEntries: { [addressKey]: `<${Buffer.from(address).toString("hex")}>` },
  });
  pdf.set(page, addressKey, strip); // a program that stamps the page merges its streams, but keeps this one too
  pdf.save();
}

function drawStrip(qr: readonly (readonly boolean[])[], address: string, width: number): string {
  const qrSide = qr.length * moduleSide;
  const modules = qr.flatMap((row, rowIndex) =>
    row.flatMap((isBlack, columnIndex) => (isBlack ? [`${columnIndex} ${rowIndex} 1 1 re`] : [])),
  );
  const x = qrSide + 3 * margin;
  const drawLine = (text: string, y: number): string => {
    const { operators, length } = outlineText(text);
    const size = Math.max(2, Math.min(textSize, (width - x - margin) / length));
    return `q ${formatNumbers([size, 0, 0, size, x, y])} cm\n${operators} Q`;
  };
  return [
    `${formatNumbers([2 * margin, qrSide + 2 * margin - 2, width - 4 * margin, 0.4])} re f`,
    `q ${formatNumbers([moduleSide, 0, 0, -moduleSide, 2 * margin, margin + qrSide])} cm\n${modules.join("\n")}\nf Q`,
    drawLine("This document is sealed. Check its file, or look up its registration:", margin + qrSide / 2 + 4),
    drawLine(address, margin + qrSide / 2 - textSize - 1),
  ].join("\n");
}

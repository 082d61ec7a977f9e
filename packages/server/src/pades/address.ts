/**
 * Prints an address and its QR code on a strip that is added below the first page, so that it covers nothing. Letters
 * are drawn as outlines and marked as an artifact: the file needs no further font, and stays PDF/A and PDF/UA.
 */
import { deflateSync } from "node:zlib";
import { encode } from "uqr";
import { outlineOf } from "./lettering.ts";
import type { PdfEditor } from "./pdf/editor.ts";
import { firstPage, type Page } from "./pdf/pages.ts";
import { damaged } from "./pdf/refusal.ts";
import { dictionaryOf } from "./pdf/syntax.ts";

type Box = readonly [left: number, bottom: number, right: number, top: number];

/**
 * Sizes in points. A module (one square of the QR code) covers more than three pixels at 150 dpi, and the margin is
 * wider than the edge that printers leave blank.
 */
const [moduleSide, margin, textSize] = [1.6, 14, 9];

/** Appends a revision. @param address ASCII @throws USAGE_FILE */
export function printAddress(pdf: PdfEditor, address: string): void {
  const page = firstPage(pdf);
  const media = boxOf(pdf, page, "/MediaBox");
  const shown = page.inherited("/CropBox") === undefined ? media : overlap(media, boxOf(pdf, page, "/CropBox"));
  const [left, bottom, right, top] = shown;
  const rightAngles = (Math.round(Number(page.inherited("/Rotate")) / 90) || 0) & 3;
  const qr = encode(address, { ecc: "M", border: 0 }).data;
  const width = rightAngles % 2 === 0 ? right - left : top - bottom;
  // The page of a scan is often huge (one point for each pixel) and is shrunk in print, so the strip grows with it.
  const scale = Math.max(1, Math.min(right - left, top - bottom) / 612);
  const height = (qr.length * moduleSide + 2 * margin) * scale;
  const { box, matrix } = addStrip(shown, rightAngles, height);
  const content = [
    `/Artifact BMC q ${numbers(matrix)} cm 1 g ${numbers([0, 0, width, height])} re f`,
    `${numbers([scale, 0, 0, scale, 0, 0])} cm 0 g`,
    drawStrip(qr, address, width / scale),
    // Clips the page's own content, which is drawn next, to its original box, so that it cannot spill into the strip.
    `Q EMC ${numbers([left, bottom, right - left, top - bottom])} re W n\n`,
  ];
  const entries = dictionaryOf({
    Filter: "/FlateDecode",
    AttestryAddress: `<${Buffer.from(address).toString("hex")}>`,
  });
  const own = page.entries.get("/Contents");
  const resolved = pdf.resolve(own);
  const streams = Array.isArray(resolved) ? resolved : own === undefined || resolved === undefined ? [] : [own];
  pdf.set(page, "/Contents", [pdf.addStream(deflateSync(content.join("\n")), entries), ...streams]);
  pdf.set(page, "/MediaBox", numbers(union(media, box)).split(" "));
  pdf.set(page, "/CropBox", numbers(box).split(" "));
  pdf.save();
}

/** The page with the strip at the edge that readers show at the bottom, and the matrix that places the strip there. */
function addStrip(
  [left, bottom, right, top]: Box,
  rightAngles: number,
  height: number,
): { box: Box; matrix: number[] } {
  if (rightAngles === 1)
    return { box: [left, bottom, right + height, top], matrix: [0, 1, -1, 0, right + height, bottom] };
  if (rightAngles === 2)
    return { box: [left, bottom, right, top + height], matrix: [-1, 0, 0, -1, right, top + height] };
  if (rightAngles === 3) return { box: [left - height, bottom, right, top], matrix: [0, -1, 1, 0, left - height, top] };
  return { box: [left, bottom - height, right, top], matrix: [1, 0, 0, 1, left, bottom - height] };
}

function drawStrip(qr: readonly (readonly boolean[])[], address: string, width: number): string {
  const side = qr.length * moduleSide;
  const modules = qr.flatMap((row, down) =>
    row.flatMap((isBlack, right) => (isBlack ? [`${right} ${down} 1 1 re`] : [])),
  );
  const x = side + 3 * margin;
  const line = (text: string, y: number): string => {
    const { operators, length } = outlineOf(text);
    const size = Math.max(2, Math.min(textSize, (width - x - margin) / length));
    return `q ${numbers([size, 0, 0, size, x, y])} cm\n${operators} Q`;
  };
  return [
    `${numbers([2 * margin, side + 2 * margin - 2, width - 4 * margin, 0.4])} re f`,
    `q ${numbers([moduleSide, 0, 0, -moduleSide, 2 * margin, margin + side])} cm\n${modules.join("\n")}\nf Q`,
    line("This document is sealed. Check its file, or look up its registration:", margin + side / 2 + 4),
    line(address, margin + side / 2 - textSize - 1),
  ].join("\n");
}

function boxOf(pdf: PdfEditor, page: Page, key: string): Box {
  const value = page.inherited(key);
  const corners = Array.isArray(value) ? value.map((one) => Number(pdf.resolve(one))) : [];
  const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = corners;
  if (corners.length !== 4 || !corners.every((one) => Math.abs(one) < 1e6)) throw damaged("its first page has no size");
  return [Math.min(x1, x2), Math.min(y1, y2), Math.max(x1, x2), Math.max(y1, y2)];
}

function overlap(a: Box, b: Box): Box {
  const box: Box = [Math.max(a[0], b[0]), Math.max(a[1], b[1]), Math.min(a[2], b[2]), Math.min(a[3], b[3])];
  if (box[0] < box[2] && box[1] < box[3]) return box;
  throw damaged("its first page has no size");
}

function union(a: Box, b: Box): Box {
  return [Math.min(a[0], b[0]), Math.min(a[1], b[1]), Math.max(a[2], b[2]), Math.max(a[3], b[3])];
}

function numbers(values: readonly number[]): string {
  return values.map((value) => Number(value.toFixed(4))).join(" ");
}

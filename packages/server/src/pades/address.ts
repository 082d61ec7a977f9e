/**
 * Prints an address and its QR code on a strip that is added to the first page, so that it covers nothing. Letters
 * are drawn as outlines and marked as an artifact: the file needs no further font, and stays PDF/A and PDF/UA.
 */

import { deflateSync } from "node:zlib";
import { AttestryError } from "@attestry/core";
import { addressKey, damaged, dictionaryOf, firstPage, type Page, type Value } from "@attestry/core/internal/pdf";
import { encode } from "uqr";
import { outlineOf } from "./lettering.ts";
import type { PdfEditor } from "./pdf/editor.ts";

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
  const unit = Number(pdf.resolve(page.entries.get("/UserUnit")) ?? 1); // points in one of the page's units
  if (!(unit > 0)) throw damaged("its first page has no size");
  const scale = Math.max(1 / unit, Math.min(right - left, top - bottom) / 612);
  const height = (qr.length * moduleSide + 2 * margin) * scale;
  const { box, matrix } = placeStrip(shown, rightAngles, height, annotatedAreas(pdf, page, unit));
  const content = [
    `/Artifact BMC q ${numbers(matrix)} cm 1 g ${numbers([0, 0, width, height])} re f`,
    `${numbers([scale, 0, 0, scale, 0, 0])} cm 0 g`,
    drawStrip(qr, address, width / scale),
    // Clips the page's own content, which is drawn next, to its original box, so that it cannot spill into the strip.
    `Q EMC ${numbers([left, bottom, right - left, top - bottom])} re W n\n`,
  ];
  const entries = dictionaryOf({ Filter: "/FlateDecode" }).set(addressKey, `<${Buffer.from(address).toString("hex")}>`);
  const own = page.entries.get("/Contents");
  const resolved = pdf.resolve(own);
  const streams = Array.isArray(resolved) ? resolved : own === undefined || resolved === undefined ? [] : [own];
  const strip = pdf.addStream(deflateSync(content.join("\n")), entries);
  pdf.set(page, "/Contents", [strip, ...streams]);
  pdf.set(page, addressKey, strip); // a program that stamps the page merges its streams, but keeps this one too
  pdf.set(page, "/MediaBox", numbers(union(media, box)).split(" "));
  pdf.set(page, "/CropBox", numbers(box).split(" "));
  pdf.save();
}

/**
 * The page with its strip, and the matrix that places the strip. That is at the edge which readers show at the bottom,
 * or else at the top. Annotations cannot be clipped: one in the strip would be uncovered, and cover the address.
 * @throws USAGE_FILE with the reason `no_room`
 */
function placeStrip(
  shown: Box,
  rightAngles: number,
  height: number,
  taken: readonly Box[],
): { box: Box; matrix: number[] } {
  const [left, bottom, right, top] = shown;
  /** By how far the page is turned, the strip that is shown below it. */
  const strips: readonly Box[] = [
    [left, bottom - height, right, bottom],
    [right, bottom, right + height, top],
    [left, top, right, top + height],
    [left - height, bottom, left, top],
  ];
  const edges = [rightAngles, (rightAngles + 2) % 4].map((edge) => strips[edge] as Box);
  const strip = edges.find((one) => !taken.some((area) => intersects(one, area)));
  if (strip === undefined) {
    const message =
      "Its first page has comments or links beyond both its upper and lower edge, which the printed address would uncover. Remove them, or seal it without the address.";
    throw new AttestryError("USAGE_FILE", message, { data: { reason: "no_room" } });
  }
  const [x1, y1, x2, y2] = strip;
  const matrices = [
    [1, 0, 0, 1, x1, y1],
    [0, 1, -1, 0, x2, y1],
    [-1, 0, 0, -1, x2, y2],
    [0, -1, 1, 0, x1, y2],
  ];
  return { box: union(shown, strip), matrix: matrices[rightAngles] ?? [] };
}

/** Where the page's annotations may be drawn (ISO 32000-1 §12.5.3). */
function annotatedAreas(pdf: PdfEditor, page: Page, unit: number): Box[] {
  const annotations = pdf.resolve(page.entries.get("/Annots"));
  return (Array.isArray(annotations) ? annotations : []).flatMap((one): Box[] => {
    const entries = pdf.resolve(one);
    const area = entries instanceof Map ? cornersOf(pdf, pdf.resolve(entries.get("/Rect"))) : undefined;
    if (!(entries instanceof Map) || area === undefined) return [];
    const isFixed = entries.get("/Subtype") === "/Text" || (Number(pdf.resolve(entries.get("/F"))) & 0b11000) !== 0;
    if (!isFixed) return [area];
    // It keeps its size or its direction on the screen, so it may reach any way from its upper left corner.
    const reach = Math.max(area[2] - area[0], area[3] - area[1], 32 / unit);
    return [[area[0] - reach, area[3] - reach, area[0] + reach, area[3] + reach]];
  });
}

function intersects(a: Box, b: Box): boolean {
  return Math.max(a[0], b[0]) < Math.min(a[2], b[2]) && Math.max(a[1], b[1]) < Math.min(a[3], b[3]);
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
  const box = cornersOf(pdf, page.inherited(key));
  if (box === undefined || !box.every((one) => Math.abs(one) < 1e6)) throw damaged("its first page has no size");
  return box;
}

function cornersOf(pdf: PdfEditor, value: Value | undefined): Box | undefined {
  const corners = Array.isArray(value) ? value.map((one) => Number(pdf.resolve(one))) : [];
  const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = corners;
  return corners.length === 4 ? [Math.min(x1, x2), Math.min(y1, y2), Math.max(x1, x2), Math.max(y1, y2)] : undefined;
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

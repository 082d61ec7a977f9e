/**
 * Adds a strip to the edge of a page, so that what is printed on it covers nothing. In a tagged file it is an
 * artifact unless it has a tag. With letters drawn as outlines the file needs no further font, and stays PDF/A and PDF/UA.
 */
import { deflateSync } from "node:zlib";
import { AttestryError } from "@attestry/core";
import {
  damagedPdfError,
  dictionaryOf,
  type PdfPage,
  type PdfReference,
  type PdfValue,
} from "@attestry/core/internal/pdf";
import type { PdfEditor } from "./pdf/pdf-editor.ts";

export type Box = readonly [left: number, bottom: number, right: number, top: number];

export interface Strip {
  /** In points of a letter-size page. */
  readonly height: number;
  readonly isOnTop?: boolean;
  /** The operators, in black, from the strip's lower left corner. */
  draw(width: number): string;
  /** The id of its marked content, if it is a paragraph among the page's tags. */
  readonly contentId?: number | undefined;
  /** For the dictionary of its stream. */
  readonly streamEntries?: Readonly<Record<string, PdfValue>>;
}

/** Returns the strip's stream. The caller saves the revision. @throws USAGE_FILE */
export function addStrip(pdf: PdfEditor, page: PdfPage, strip: Strip): PdfReference {
  const mediaBox = boxOf(pdf, page, "/MediaBox");
  const visibleBox = visibleBoxOf(pdf, page);
  const [left, bottom, right, top] = visibleBox;
  const quarterTurns = (Math.round(Number(page.inheritedAttribute("/Rotate")) / 90) || 0) & 3;
  const width = quarterTurns % 2 === 0 ? right - left : top - bottom;
  // The page of a scan is often huge (one point for each pixel) and is shrunk in print, so the strip grows with it.
  const unit = Number(pdf.resolve(page.entries.get("/UserUnit")) ?? 1); // points in one of the page's units
  if (!(unit > 0)) throw damagedPdfError("its first page has no size");
  const scale = Math.max(1 / unit, Math.min(right - left, top - bottom) / 612);
  const height = strip.height * scale;
  const annotatedAreas = findAnnotatedAreas(pdf, page, unit);
  const { box, matrix } = placeStrip(visibleBox, quarterTurns, strip.isOnTop === true, height, annotatedAreas);
  // Screen readers skip an artifact, but a tagged file may have no other content outside its tags.
  const tag = pdf.catalog.entries.has("/StructTreeRoot") ? "/Artifact" : "/Span";
  const mark = strip.contentId === undefined ? `${tag} BMC` : `/P <</MCID ${strip.contentId}>> BDC`;
  const content = [
    `${mark} q ${formatNumbers(matrix)} cm 1 g ${formatNumbers([0, 0, width, height])} re f`,
    `${formatNumbers([scale, 0, 0, scale, 0, 0])} cm 0 g`,
    strip.draw(width / scale),
    // Clips the page's own content, which is drawn next, so that it cannot spill into the strip.
    `Q EMC ${rectangleOf(visibleBox)} W n\n`,
  ];
  const stream = prependContent(pdf, page, content.join("\n"), strip.streamEntries);
  pdf.set(page, "/MediaBox", formatNumbers(unionOf(mediaBox, box)).split(" "));
  pdf.set(page, "/CropBox", formatNumbers(box).split(" "));
  return stream;
}

/** Scales the page's content to the middle of `box`, which becomes the page. Annotations and patterns do not follow. */
export function fitPage(pdf: PdfEditor, page: PdfPage, box: Box): void {
  const [left, bottom, right, top] = visibleBoxOf(pdf, page);
  const scale = Math.min((box[2] - box[0]) / (right - left), (box[3] - box[1]) / (top - bottom));
  const x = (box[0] + box[2] - scale * (left + right)) / 2;
  const y = (box[1] + box[3] - scale * (bottom + top)) / 2;
  prependContent(pdf, page, `${formatNumbers([scale, 0, 0, scale, x, y])} cm\n`);
  for (const key of ["/MediaBox", "/CropBox"]) pdf.set(page, key, formatNumbers(box).split(" "));
}

/** @throws USAGE_FILE */
export function visibleBoxOf(pdf: PdfEditor, page: PdfPage): Box {
  const mediaBox = boxOf(pdf, page, "/MediaBox");
  const isCropped = page.inheritedAttribute("/CropBox") !== undefined;
  return isCropped ? intersectionOf(mediaBox, boxOf(pdf, page, "/CropBox")) : mediaBox;
}

/** Puts operators before and after all that the page draws. */
export function encloseContent(pdf: PdfEditor, page: PdfPage, before: string, after: string): void {
  prependContent(pdf, page, before);
  pdf.append(page, "/Contents", [pdf.addStream(Buffer.from(after))]);
}

function prependContent(
  pdf: PdfEditor,
  page: PdfPage,
  operators: string,
  streamEntries: Strip["streamEntries"] = {},
): PdfReference {
  const entries = new Map([...dictionaryOf({ Filter: "/FlateDecode" }), ...Object.entries(streamEntries)]);
  const contents = page.entries.get("/Contents");
  const resolved = pdf.resolve(contents);
  let streams: readonly PdfValue[] = [];
  if (Array.isArray(resolved)) streams = resolved;
  else if (contents !== undefined && resolved !== undefined) streams = [contents];
  const stream = pdf.addStream(deflateSync(operators), entries);
  pdf.set(page, "/Contents", [stream, ...streams]);
  return stream;
}

/**
 * The page with its strip, and the matrix that places the strip: at the requested edge, as viewers show the page, or
 * else at the opposite one. Annotations cannot be clipped: one in the strip would become visible, and hide its text.
 * @throws USAGE_FILE with the reason `no_room`
 */
function placeStrip(
  visibleBox: Box,
  quarterTurns: number,
  isOnTop: boolean,
  height: number,
  occupiedAreas: readonly Box[],
): { box: Box; matrix: number[] } {
  const [left, bottom, right, top] = visibleBox;
  /** For each number of quarter turns, the strip that appears below the page. */
  const strips: readonly Box[] = [
    [left, bottom - height, right, bottom],
    [right, bottom, right + height, top],
    [left, top, right, top + height],
    [left - height, bottom, left, top],
  ];
  const edges = (isOnTop ? [2, 0] : [0, 2]).map((turn) => strips[(quarterTurns + turn) % 4] as Box);
  const strip = edges.find((edge) => !occupiedAreas.some((area) => intersects(edge, area)));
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
  return { box: unionOf(visibleBox, strip), matrix: matrices[quarterTurns] ?? [] };
}

function rectangleOf([left, bottom, right, top]: Box): string {
  return `${formatNumbers([left, bottom, right - left, top - bottom])} re`;
}

/** Where the page's annotations may be drawn (ISO 32000-1 §12.5.3). */
function findAnnotatedAreas(pdf: PdfEditor, page: PdfPage, unit: number): Box[] {
  const annotations = pdf.resolve(page.entries.get("/Annots"));
  return (Array.isArray(annotations) ? annotations : []).flatMap((annotation): Box[] => {
    const entries = pdf.resolve(annotation);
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

function boxOf(pdf: PdfEditor, page: PdfPage, key: string): Box {
  const box = cornersOf(pdf, page.inheritedAttribute(key));
  if (box === undefined || !box.every((coordinate) => Math.abs(coordinate) < 1e6))
    throw damagedPdfError("its first page has no size");
  return box;
}

function cornersOf(pdf: PdfEditor, value: PdfValue | undefined): Box | undefined {
  const corners = Array.isArray(value) ? value.map((coordinate) => Number(pdf.resolve(coordinate))) : [];
  const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = corners;
  return corners.length === 4 ? [Math.min(x1, x2), Math.min(y1, y2), Math.max(x1, x2), Math.max(y1, y2)] : undefined;
}

function intersectionOf(a: Box, b: Box): Box {
  const box: Box = [Math.max(a[0], b[0]), Math.max(a[1], b[1]), Math.min(a[2], b[2]), Math.min(a[3], b[3])];
  if (box[0] < box[2] && box[1] < box[3]) return box;
  throw damagedPdfError("its first page has no size");
}

function unionOf(a: Box, b: Box): Box {
  return [Math.min(a[0], b[0]), Math.min(a[1], b[1]), Math.max(a[2], b[2]), Math.max(a[3], b[3])];
}

export function formatNumbers(values: readonly number[]): string {
  return values.map((value) => Number(value.toFixed(4))).join(" ");
}

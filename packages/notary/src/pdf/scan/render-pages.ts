/** Draws a PDF's pages as pixels, with PDFium: to look at, and for the pages of a copy that must be pictures. */
import { crc32, deflateSync } from "node:zlib";
import type { HiddenArea } from "@attestry/core/client";
import type { PDFiumDocument } from "@hyzyla/pdfium";
import { loadPage, withDocument } from "./pdfium.ts";
import { compressGreyImage, type PdfImage, type PicturePage } from "./picture-pdf.ts";

interface RenderedPage extends Pick<PicturePage, "width" | "height"> {
  readonly columns: number;
  readonly rows: number;
  readonly grey: Uint8Array;
}

/** Four bytes of 255, as a signed number. */
const opaqueWhite = -1;

/** A large page gets fewer dots to the inch, so that it has no more pixels than four letter-size pages. */
async function renderInColor(document: PDFiumDocument, index: number, dpi: number) {
  const page = loadPage(document, index);
  const { originalWidth: width, originalHeight: height } = page.getOriginalSize();
  const scale = (dpi / 72) * Math.min(1, Math.sqrt((4 * 612 * 792) / (width * height)));
  const {
    width: columns,
    height: rows,
    data,
  } = await page.render({ scale, colorSpace: "RGBA", renderFormFields: true, render: "bitmap" });
  page.close();
  return { width, height, columns, rows, data };
}

async function renderPage(document: PDFiumDocument, index: number, dpi: number): Promise<RenderedPage> {
  const { width, height, columns, rows, data } = await renderInColor(document, index, dpi);
  const grey = new Uint8Array(columns * rows);
  for (let offset = 0; offset < grey.length; offset++)
    grey[offset] =
      ((data[4 * offset] as number) + 2 * (data[4 * offset + 1] as number) + (data[4 * offset + 2] as number)) >> 2;
  return { width, height, columns, rows, grey };
}

function turnClockwise({ width, height, columns, rows, grey }: RenderedPage): RenderedPage {
  const turned = new Uint8Array(grey.length);
  for (let row = 0; row < rows; row++)
    for (let column = 0; column < columns; column++)
      turned[column * rows + rows - 1 - row] = grey[row * columns + column] as number;
  return { width: height, height: width, columns: rows, rows: columns, grey: turned };
}

const turn = (page: RenderedPage, turns: number): RenderedPage =>
  turns === 0 ? page : turn(turnClockwise(page), turns - 1);

/**
 * One page as a PNG (PNG §5, §11.2). Undefined if there is no such page.
 * @param turns quarter turns, clockwise
 * @throws MALFORMED_REQUEST
 */
export function renderPagePng(pdf: Uint8Array, page: number, turns = 0): Promise<Uint8Array | undefined> {
  return withDocument(pdf, async (document) => {
    if (page > document.getPageCount()) return undefined;
    const { columns, rows, grey } = turn(await renderPage(document, page - 1, 120), turns);
    const lines = new Uint8Array((columns + 1) * rows);
    for (let row = 0; row < rows; row++)
      lines.set(grey.subarray(row * columns, (row + 1) * columns), row * (columns + 1) + 1);
    const encodeUint32 = (value: number): Buffer => Buffer.from(value.toString(16).padStart(8, "0"), "hex");
    const encodeChunk = (name: string, ...parts: Uint8Array[]): Buffer => {
      const body = Buffer.concat([Buffer.from(name), ...parts]);
      return Buffer.concat([encodeUint32(body.length - 4), body, encodeUint32(crc32(body))]);
    };
    const header = encodeChunk("IHDR", encodeUint32(columns), encodeUint32(rows), Uint8Array.of(8, 0, 0, 0, 0));
    return Buffer.concat([
      Buffer.from("89504e470d0a1a0a", "hex"),
      header,
      encodeChunk("IDAT", deflateSync(lines)),
      encodeChunk("IEND"),
    ]);
  });
}

/** A picture of one page, in sixteen shades of each color, or of gray if it has no color. @param page from 1 */
export function drawPage(pdf: Uint8Array, page: number): Promise<PdfImage> {
  return withDocument(pdf, async (document) => {
    const { columns, rows, data } = await renderInColor(document, page - 1, 200);
    const isColored = hasColor(data);
    const samples = packShades(data, { columns, rows, components: isColored ? 3 : 1 });

    const encoding = { Filter: "FlateDecode", BitsPerComponent: 4, ColorSpace: isColored ? "DeviceRGB" : "DeviceGray" };
    return { width: columns, height: rows, encoding, data: deflateSync(samples) };
  });
}

function hasColor(rgba: Uint8Array): boolean {
  for (let at = 0; at < rgba.length; at += 4) {
    const green = rgba[at + 1] as number;
    if (Math.abs((rgba[at] as number) - green) + Math.abs(green - (rgba[at + 2] as number)) > 40) return true;
  }
  return false;
}

/** Two samples to a byte. The page starts out white, so only the other pixels are written. */
function packShades(rgba: Uint8Array, size: Record<"columns" | "rows" | "components", number>): Uint8Array {
  const { columns, rows, components } = size;
  const pixels = new Int32Array(rgba.buffer, rgba.byteOffset, columns * rows);
  const rowBytes = Math.ceil((columns * components) / 2);
  const samples = new Uint8Array(rowBytes * rows).fill(0xff);
  for (let row = 0, pixel = 0; row < rows; row++)
    for (let column = 0; column < columns; column++, pixel++) {
      if (pixels[pixel] === opaqueWhite) continue;
      for (let component = 0; component < components; component++) {
        const half = 2 * row * rowBytes + column * components + component;
        const darkness = 15 - ((((rgba[4 * pixel + component] as number) + 8) / 17) | 0);
        samples[half >> 1] = (samples[half >> 1] as number) - (half & 1 ? darkness : darkness << 4);
      }
    }
  return samples;
}

/** Pixels by which a black area is widened, since smoothing spreads what is under it. */
const paddingPixels = 3;

/**
 * A picture of one page, with those of the areas black that are on it.
 * @param page from 1
 * @param turns quarter turns, clockwise, before the areas are drawn
 * @throws MALFORMED_REQUEST
 */
export function redrawPage(
  pdf: Uint8Array,
  page: number,
  hiddenAreas: readonly HiddenArea[],
  turns = 0,
): Promise<PicturePage> {
  return withDocument(pdf, async (document) => {
    const { width, height, columns, rows, grey } = turn(await renderPage(document, page - 1, 200), turns);
    for (const area of hiddenAreas.filter((hiddenArea) => hiddenArea.page === page)) {
      const [left, right] = toPaddedPixelSpan(area.left, area.width, columns);
      const [top, bottom] = toPaddedPixelSpan(area.top, area.height, rows);
      for (let row = top; row < bottom; row++) grey.fill(0, row * columns + left, row * columns + right);
    }
    // Sixteen greys are enough for paper, and leave out most of a scanner's noise.
    for (let offset = 0; offset < grey.length; offset++) grey[offset] = ((grey[offset] as number) >> 4) * 17;
    return { width, height, pixels: { width: columns, height: rows }, bands: [compressGreyImage(columns, rows, grey)] };
  });
}

function toPaddedPixelSpan(from: number, length: number, pixels: number): [number, number] {
  return [
    Math.max(0, Math.floor(from * pixels) - paddingPixels),
    Math.min(pixels, Math.ceil((from + length) * pixels) + paddingPixels),
  ];
}

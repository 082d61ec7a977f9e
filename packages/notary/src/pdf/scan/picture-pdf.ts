/** Makes a PDF whose pages are nothing but pictures (ISO 32000-1 §8.9). */
import { deflateSync } from "node:zlib";
import PDFDocument from "pdfkit";
import { finishDocument } from "../pdf-document.ts";

/** A picture, or a band of rows or a tile of one. */
export interface PdfImage {
  readonly width: number;
  readonly height: number;
  /** The members of its dictionary that say how `data` is encoded. */
  readonly encoding: object;
  readonly data: Uint8Array;
}

export interface PicturePage {
  /** In points, as the pictures are stored. */
  readonly width: number;
  readonly height: number;
  /** Where the stored rows and columns begin, as in TIFF 6.0's tag Orientation. Default 1: top, left. */
  readonly orientation?: number | undefined;
  /** The size of the whole picture. What the bands have beyond it is cut off. */
  readonly pixels: { readonly width: number; readonly height: number };
  /** From left to right if they are narrower than the picture, and from top to bottom. */
  readonly bands: readonly PdfImage[];
}

/** Compresses rows of grey bytes without loss. 0 is black. */
export function compressGreyImage(width: number, height: number, samples: Uint8Array): PdfImage {
  const encoding = { Filter: "FlateDecode", BitsPerComponent: 8, ColorSpace: "DeviceGray" };
  return { width, height, encoding, data: deflateSync(samples) };
}

/** By orientation: the matrix that turns the unit square upright. From 5 on, width and height change places. */
const uprightMatrices = ["1 0 0 1 0 0", "-1 0 0 1 1 0", "-1 0 0 -1 1 1", "1 0 0 -1 0 1", "0 -1 -1 0 1 1", "0 -1 1 0 0 1", "0 1 1 0 0 0", "0 1 -1 0 1 0"]; // biome-ignore format: one table

/** The file has no metadata, and no date: the same pages give the same bytes. */
export async function createPdfFromImages(
  pages: Iterable<PicturePage | Promise<PicturePage>> | AsyncIterable<PicturePage>,
): Promise<Uint8Array> {
  const info = { Creator: "Attestry", CreationDate: new Date(0) };
  const doc = new PDFDocument({ autoFirstPage: false, font: "", pdfVersion: "1.7", info });
  for await (const { width, height, orientation = 1, pixels, bands } of pages) {
    const [pageWidth, pageHeight] = orientation > 4 ? [height, width] : [width, height];
    doc.addPage({ size: [pageWidth, pageHeight], margin: 0 });
    // pdfkit has turned the page upside down, for coordinates from the top.
    doc.addContent(
      `${pageWidth} 0 0 ${-pageHeight} 0 ${pageHeight} cm ${uprightMatrices[orientation - 1] ?? uprightMatrices[0]} cm`,
    );
    doc.addContent("0 0 1 1 re W n");
    let [left, top] = [0, 0];
    for (const [index, { width: Width, height: Height, encoding, data }] of bands.entries()) {
      const image = doc.ref({ Type: "XObject", Subtype: "Image", Width, Height, ...encoding });
      image.end(Buffer.from(data.buffer, data.byteOffset, data.length));
      doc.page.xobjects[`I${index}`] = image;
      const [xScale, x] = [Width, left].map((columns) => (columns / pixels.width).toFixed(8));
      const [yScale, y] = [Height, pixels.height - top - Height].map((rows) => (rows / pixels.height).toFixed(8));
      doc.addContent(`q ${xScale} 0 0 ${yScale} ${x} ${y} cm /I${index} Do Q`);
      [left, top] = left + Width < pixels.width ? [left + Width, top] : [0, top + Height];
    }
  }
  return finishDocument(doc);
}

/**
 * Puts a page's strips into a PDF as they are (ISO 32000-1 §7.4), which is quick and keeps the file small. That is done
 * only for the codings that PDF readers decode as libtiff does, and only after every strip has been read without a fault.
 */
import { type FaxCoding, isStrictFax } from "./fax-conformance.ts";
import { isStrictJpeg } from "./jpeg-conformance.ts";
import { type Libtiff, loadLibtiff } from "./libtiff.ts";
import type { PdfImage } from "./picture-pdf.ts";
import { describeSamples, hasPlainSamples } from "./tiff-colors.ts";
import { extractPage } from "./tiff-extract.ts";
import { toWholeJpeg } from "./tiff-jpeg.ts";
import { compressions, isFax, photometrics, type TiffPage } from "./tiff-page.ts";
import { withHighBitFirst } from "./tiff-strips.ts";

/** A reader scales each image by itself, so strips of fewer rows lose thin lines, or leave stripes. */
const minBandRows = 8;

/** Undefined if the page must be decoded instead. @throws MALFORMED_REQUEST */
export async function embedStrips(page: TiffPage): Promise<PdfImage[] | undefined> {
  const { height, stripWidth, stripHeight, strips } = page;
  if (strips.length === 0 || page.isPlanar || (strips.length > 1 && stripHeight < minBandRows)) return undefined;
  const images: PdfImage[] = [];
  const tables = Uint8Array.from(page.directory.values("jpegTables"));
  for (const [n, strip] of strips.entries()) {
    const rows = page.hasTiles ? stripHeight : Math.min(stripHeight, height - n * stripHeight);
    const coded =
      page.compression === compressions.jpeg ? codeJpeg(page, tables, strip) : codeLossless(page, strip, rows);
    if (coded === undefined) return undefined;
    images.push({ width: stripWidth, height: rows, ...coded });
  }
  // The strict checks read every code word, and let less pass than libtiff. Asking both would triple a scan's time.
  const isStrict =
    page.compression === compressions.jpeg
      ? images.every(({ data, width, height }) => isStrictJpeg(data, { width, height, samples: page.samples }))
      : isFax(page.compression);
  if (!isStrict && !decodesCleanly(await loadLibtiff(), page, images)) return undefined;
  const samples = page.compression === compressions.jpeg ? {} : await describeSamples(page);
  return images.map((image) => ({ ...image, encoding: { ...image.encoding, ...samples } }));
}

type CodedStrip = Pick<PdfImage, "encoding" | "data">;

function codeJpeg({ photometric, samples }: TiffPage, tables: Uint8Array, strip: Uint8Array): CodedStrip | undefined {
  const isYCbCr = photometric === photometrics.yCbCr;
  const isGray = samples === 1 && photometric === photometrics.blackIsZero;
  const isColor = samples === 3 && (isYCbCr || photometric === photometrics.rgb);
  const data = isGray || isColor ? toWholeJpeg(tables, strip, isYCbCr) : undefined;
  const ColorSpace = isGray ? "DeviceGray" : "DeviceRGB";
  const DecodeParms = { ColorTransform: Number(isYCbCr) };
  return data && { encoding: { Filter: "DCTDecode", BitsPerComponent: 8, ColorSpace, DecodeParms }, data };
}

/** ISO 32000-1 §7.4.6. Group 3 may pad its rows too. A reader skips that when it looks for the end of the line. */
const faxParameters: Readonly<Record<FaxCoding, object>> = {
  huffman: { K: 0, EncodedByteAlign: true },
  group3: { K: 0, EndOfLine: true },
  "group3-2d": { K: 1, EndOfLine: true },
  group4: { K: -1 },
};

function codeLossless(page: TiffPage, strip: Uint8Array, Rows: number): CodedStrip | undefined {
  if (!hasPlainSamples(page)) return undefined;
  const { directory, stripWidth: Columns, predictor: Predictor, samples: Colors, bits: BitsPerComponent } = page;
  const data = withHighBitFirst(directory, strip);
  const asFax = (coding: FaxCoding): CodedStrip | undefined => {
    const DecodeParms = { ...faxParameters[coding], Columns, Rows, BlackIs1: true };
    return isStrictFax(data, coding, Columns, Rows)
      ? { encoding: { Filter: "CCITTFaxDecode", DecodeParms }, data }
      : undefined;
  };
  // Several strips of these are decoded and joined, which costs little more than checking them.
  const asStream = (Filter: string): CodedStrip | undefined =>
    page.strips.length > 1
      ? undefined
      : { encoding: { Filter, DecodeParms: { Predictor, Colors, BitsPerComponent, Columns } }, data };
  switch (page.compression) {
    case compressions.huffman:
      return asFax("huffman");
    case compressions.group3:
      return asFax(directory.value("group3Options", 0) & 1 ? "group3-2d" : "group3");
    case compressions.group4:
      return asFax("group4");
    case compressions.lzw:
      return page.strips.length === 1 && clearsLzwTableInTime(data) ? asStream("LZWDecode") : undefined;
    case compressions.deflate:
    case compressions.oldDeflate:
      return asStream("FlateDecode");
    default:
      return undefined;
  }
}

const lzwCodes = { clear: 256, end: 257, last: 4095 };

/** libtiff lets the table overflow for a while (TIFF 6.0 section 13), and PDF readers do not. */
function clearsLzwTableInTime(strip: Uint8Array): boolean {
  for (let bit = 0, nextCode = lzwCodes.end; nextCode <= lzwCodes.last;) {
    const width = Math.min(12, 32 - Math.clz32(nextCode + 1));
    if (bit + width > strip.length * 8) return true;
    const at = bit >>> 3;
    const window = ((strip[at] as number) << 16) | ((strip[at + 1] ?? 0) << 8) | (strip[at + 2] ?? 0);
    const code = (window >>> (24 - width - (bit & 7))) & ((1 << width) - 1);
    if (code === lzwCodes.end) return true;
    nextCode = code === lzwCodes.clear ? lzwCodes.end : nextCode + 1;
    bit += width;
  }
  return false;
}

/**
 * Gives libtiff the strips as the tiles of a picture that is one pixel wide. It decodes each tile whole, but
 * ImageMagick converts only that column. Converting all pixels would take many times as long.
 */
function decodesCleanly(libtiff: Libtiff, page: TiffPage, images: readonly PdfImage[]): boolean {
  const stripsByRows = Map.groupBy(page.strips, (_, n) => (images[n] as PdfImage).height);
  return [...stripsByRows].every(([stripHeight, strips]) =>
    libtiff.isClean(
      extractPage({ ...page, width: 1, height: stripHeight * strips.length, hasTiles: true, stripHeight, strips }),
    ),
  );
}

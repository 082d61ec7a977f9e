/**
 * Turns the strips or tiles of a TIFF's page into PDF images (ISO 32000-1 §7.4, §8.9). A PDF reader decodes fax and
 * JPEG itself, so those strips are embedded as they are. The others are decompressed, which shows whether they are whole.
 */
import { deflateSync } from "node:zlib";
import type { PdfImage } from "./picture-pdf.ts";
import { createScanError } from "./scan-error.ts";
import { type Decompress, decompressDeflate, decompressLzw, decompressPackBits } from "./tiff-decompression.ts";
import type { TiffDirectory, TiffStrip } from "./tiff-directories.ts";
import { countJpegSamples, oldJpegToJpeg, toJpeg } from "./tiff-jpeg.ts";

export interface TiffPage {
  readonly file: Uint8Array;
  readonly directory: TiffDirectory;
  readonly width: number;
  readonly height: number;
  readonly strips: readonly TiffStrip[];
  /** Whether rows that are missing from a strip stay blank. Otherwise the page is refused. */
  readonly allowsMissingRows: boolean;
}

const compressions = { huffman: 2, group3: 3, group4: 4, oldJpeg: 6, jpeg: 7 };
const photometrics = { whiteIsZero: 0, blackIsZero: 1, rgb: 2, palette: 3, yCbCr: 6 };

/** By compression: how a strip is read, and the PDF filter that reads the same bytes. */
const codecs: Readonly<Record<number, { readonly decompress: Decompress; readonly filter?: string }>> = {
  1: { decompress: (strip, length) => strip.subarray(0, length) },
  5: { decompress: decompressLzw, filter: "LZWDecode" },
  8: { decompress: decompressDeflate, filter: "FlateDecode" },
  32946: { decompress: decompressDeflate, filter: "FlateDecode" },
  32773: { decompress: decompressPackBits }, // PDF's filter would end at the byte 128, which TIFF skips
};

/** @throws MALFORMED_REQUEST */
export function toPdfImages(page: TiffPage): PdfImage[] {
  const { directory, strips } = page;
  const isPlanar = directory.value("planes", 1) !== 1 && directory.value("samples", 1) > 1;
  if (isPlanar || directory.value("sampleFormat", 1) !== 1) throw createScanError("encoding");
  switch (directory.value("compression", 1)) {
    case compressions.huffman:
    case compressions.group3:
    case compressions.group4:
      return strips.map((strip) => embedFaxStrip(directory, strip));
    case compressions.oldJpeg:
    case compressions.jpeg:
      return strips.map((strip) => embedJpegStrip(page, strip));
    default:
      return [joinStrips(page)];
  }
}

const reversedBytes = Uint8Array.from({ length: 256 }, (_, byte) =>
  Number.parseInt([...byte.toString(2).padStart(8, "0")].reverse().join(""), 2),
);

const withHighBitFirst = (directory: TiffDirectory, data: Uint8Array): Uint8Array =>
  directory.value("fillOrder", 1) === 2 ? data.map((byte) => reversedBytes[byte] as number) : data;

/** ISO 32000-1 §7.4.6. */
function embedFaxStrip(directory: TiffDirectory, { data, width, height }: TiffStrip): PdfImage {
  const { bits, samples, ColorSpace } = readSampleFormat(directory);
  if (bits !== 1 || samples !== 1) throw createScanError("encoding");
  // Group 3 may pad its rows too. A reader skips that padding when it looks for the code that begins the next row.
  const coding = {
    [compressions.huffman]: { K: 0, EncodedByteAlign: true },
    [compressions.group3]: { K: directory.value("group3Options", 0) & 1, EndOfLine: true },
    [compressions.group4]: { K: -1 },
  }[directory.value("compression", 1)];
  const BlackIs1 = directory.value("photometric", 0) !== photometrics.whiteIsZero;
  const DecodeParms = { ...coding, Columns: width, Rows: height, BlackIs1 };
  const encoding = { Filter: "CCITTFaxDecode", BitsPerComponent: 1, ColorSpace, DecodeParms };
  return { width, height, encoding, data: withHighBitFirst(directory, data) };
}

function embedJpegStrip({ file, directory }: TiffPage, strip: TiffStrip): PdfImage {
  const isOld = directory.value("compression", 1) === compressions.oldJpeg;
  const samples = countJpegSamples(directory);
  // The old kind holds YCbCr even where its tag says RGB.
  const photometric = isOld && samples === 3 ? photometrics.yCbCr : directory.value("photometric", photometrics.yCbCr);
  const allowed = samples === 1 ? [photometrics.blackIsZero] : [photometrics.rgb, photometrics.yCbCr];
  if (![1, 3].includes(samples) || !(isOld || allowed.includes(photometric))) throw createScanError("encoding");
  const encoding = {
    Filter: "DCTDecode",
    BitsPerComponent: 8,
    ColorSpace: samples === 1 ? "DeviceGray" : "DeviceRGB",
    DecodeParms: { ColorTransform: samples === 3 && photometric === photometrics.yCbCr ? 1 : 0 },
  };
  const data = isOld ? oldJpegToJpeg(file, directory, strip) : toJpeg(directory, strip);
  return { width: strip.width, height: strip.height, encoding, data };
}

interface SampleFormat {
  readonly bits: number;
  /** Of one pixel. The first sample after the colours is the opacity. */
  readonly samples: number;
  readonly colours: number;
  readonly ColorSpace: unknown;
}

/** By photometric interpretation, the bits that a sample may have. */
const bitDepths = [
  [1, 2, 4, 8, 16],
  [1, 2, 4, 8, 16],
  [8, 16],
  [1, 2, 4, 8],
];
const maxSamples = 6;

function readSampleFormat(directory: TiffDirectory): SampleFormat {
  const photometric = directory.value("photometric", 0);
  const bits = directory.value("bits", 1);
  const samples = directory.value("samples", 1);
  const colours = photometric === photometrics.rgb ? 3 : 1;
  const hasKnownSamples = samples === colours || (bits >= 8 && samples > colours && samples <= maxSamples);
  if (!bitDepths[photometric]?.includes(bits) || !hasKnownSamples) throw createScanError("encoding");
  if (photometric !== photometrics.palette)
    return { bits, samples, colours, ColorSpace: colours === 1 ? "DeviceGray" : "DeviceRGB" };
  // TIFF lists all reds, then all greens, then all blues, with 16 bits each.
  const map = directory.values("colourMap");
  const count = 2 ** bits;
  if (map.length < 3 * count) throw createScanError("damaged");
  const palette = Buffer.alloc(3 * count).map((_, at) => (map[(at % 3) * count + Math.floor(at / 3)] as number) >> 8);
  return { bits, samples, colours, ColorSpace: ["Indexed", "DeviceRGB", count - 1, palette] };
}

/** One image for the whole page: a reader scales each image by itself, so strips of a few rows would lose thin lines. */
function joinStrips(page: TiffPage): PdfImage {
  const { directory, width, height, strips } = page;
  const format = readSampleFormat(directory);
  const codec = codecs[directory.value("compression", 1)];
  // Only LZW and Deflate have a predictor (TIFF 6.0 section 14).
  const Predictor = codec?.filter === undefined ? 1 : directory.value("predictor", 1);
  if (codec === undefined || !(Predictor === 1 || (Predictor === 2 && format.bits >= 8)))
    throw createScanError("encoding");
  const { colours, ColorSpace } = format;
  const isPlain = format.bits <= 8 && format.samples === colours;
  const BitsPerComponent = Math.min(format.bits, 8);
  const bytesOf = (pixels: number): number => Math.ceil((pixels * colours * BitsPerComponent) / 8);
  const isInverted = directory.value("photometric", 0) === photometrics.whiteIsZero;
  const encoding = { BitsPerComponent, ColorSpace, ...(isInverted && { Decode: [1, 0] }) };

  const pixels = new Uint8Array(bytesOf(width) * height);
  for (const strip of strips) {
    const data = withHighBitFirst(directory, strip.data);
    const rowBytes = Math.ceil((strip.width * format.samples * format.bits) / 8);
    const rows = codec.decompress(data, rowBytes * strip.height);
    const isWhole = rows.length === rowBytes * strip.height;
    if (!isWhole && !page.allowsMissingRows) throw createScanError("damaged");
    if (isWhole && isPlain && codec.filter !== undefined && strip.width === width && strip.height === height) {
      const DecodeParms = { Predictor, Colors: colours, BitsPerComponent, Columns: width };
      return { width, height, encoding: { Filter: codec.filter, DecodeParms, ...encoding }, data };
    }
    const rowCount = Math.min(Math.floor(rows.length / rowBytes), height - strip.top);
    for (let index = 0; index < rowCount; index++) {
      const row = rows.subarray(index * rowBytes, (index + 1) * rowBytes);
      const samples = format.bits === 16 ? toUint16Row(row, directory.isLittleEndian) : row;
      if (Predictor === 2) addDifferences(samples, format.samples);
      const shown = isPlain ? row : toColoursOnWhite(samples, format, isInverted);
      const start = (strip.top + index) * bytesOf(width) + bytesOf(strip.left);
      pixels.set(shown.subarray(0, bytesOf(width) - bytesOf(strip.left)), start);
    }
  }
  return { width, height, encoding: { Filter: "FlateDecode", ...encoding }, data: deflateSync(pixels) };
}

function toUint16Row(row: Uint8Array, isLittleEndian: boolean): Uint16Array {
  const view = new DataView(row.buffer, row.byteOffset, row.length);
  return new Uint16Array(row.length / 2).map((_, index) => view.getUint16(2 * index, isLittleEndian));
}

function addDifferences(row: Uint8Array | Uint16Array, samplesPerPixel: number): void {
  for (let at = samplesPerPixel; at < row.length; at++)
    row[at] = (row[at] as number) + (row[at - samplesPerPixel] as number);
}

/** Gives eight bits for each colour. What is transparent shows the paper. */
function toColoursOnWhite(row: Uint8Array | Uint16Array, format: SampleFormat, isInverted: boolean): Uint8Array {
  const { bits, samples, colours, ColorSpace } = format;
  const isOpaque = samples === colours || Array.isArray(ColorSpace); // a palette's numbers cannot be blended
  const white = isInverted ? 0 : 255;
  const shown = new Uint8Array((row.length / samples) * colours);
  for (let pixel = 0, written = 0; pixel < row.length; pixel += samples) {
    const opacity = isOpaque ? 1 : (row[pixel + colours] as number) / (2 ** bits - 1);
    for (let colour = 0; colour < colours; colour++)
      shown[written++] = white - (white - ((row[pixel + colour] as number) >> (bits - 8))) * opacity;
  }
  return shown;
}

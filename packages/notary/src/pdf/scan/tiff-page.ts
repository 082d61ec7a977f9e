/** What a TIFF's directory says of its picture: the size, the strips, and what the samples mean (TIFF 6.0). */
import { createScanError, maxPagePixels } from "./scan-error.ts";
import type { TiffDirectory } from "./tiff-directories.ts";
import { beginsLikeJpeg } from "./tiff-jpeg.ts";

export const compressions = {
  none: 1,
  huffman: 2,
  group3: 3,
  group4: 4,
  lzw: 5,
  oldJpeg: 6,
  jpeg: 7,
  deflate: 8,
  huffmanInWords: 32771,
  packBits: 32773,
  oldDeflate: 32946,
} as const;

export const photometrics = { whiteIsZero: 0, blackIsZero: 1, rgb: 2, palette: 3, mask: 4, cmyk: 5, yCbCr: 6 } as const;

export interface TiffPage {
  readonly file: Uint8Array;
  readonly directory: TiffDirectory;
  readonly width: number;
  readonly height: number;
  readonly compression: number;
  readonly photometric: number;
  /** Of one sample. */
  readonly bits: number;
  /** Of one pixel: its colors, and then others, such as its opacity. */
  readonly samples: number;
  readonly colors: number;
  /** Whether each sample of a pixel has strips of its own. */
  readonly isPlanar: boolean;
  readonly predictor: number;
  readonly hasTiles: boolean;
  /** The pixels of a strip or tile. The last strip has only the remaining rows, but a tile may reach over the edge. */
  readonly stripWidth: number;
  readonly stripHeight: number;
  /** None for old JPEG, whose parts libtiff finds in the file. */
  readonly strips: readonly Uint8Array[];
}

const { huffman, huffmanInWords, group3, group4, lzw, deflate, oldDeflate, oldJpeg, jpeg } = compressions;

export const isFax = (compression: number): boolean =>
  [huffman, huffmanInWords, group3, group4].some((fax) => fax === compression);
export const isJpeg = (compression: number): boolean => compression === jpeg || compression === oldJpeg;

/** By photometric interpretation. Other models and depths have no agreed look on paper. */
const colorModels: Readonly<Record<number, { readonly colors: number; readonly depths: readonly number[] }>> = {
  [photometrics.whiteIsZero]: { colors: 1, depths: [1, 2, 4, 8, 16] },
  [photometrics.blackIsZero]: { colors: 1, depths: [1, 2, 4, 8, 16] },
  [photometrics.rgb]: { colors: 3, depths: [8, 16] },
  [photometrics.palette]: { colors: 1, depths: [1, 2, 4, 8] },
  [photometrics.cmyk]: { colors: 4, depths: [8, 16] },
  [photometrics.yCbCr]: { colors: 3, depths: [8] },
};
const maxSamples = 6;

/** @throws MALFORMED_REQUEST */
export function parseTiffPage(
  file: Uint8Array,
  directory: TiffDirectory,
  allStrips: readonly (Uint8Array | undefined)[],
): TiffPage {
  const { value, values } = directory;
  const width = value("width", 0);
  const height = value("height", 0);
  const stripWidth = value("tileWidth", width);
  const stripHeight = value("tileHeight", Math.min(height, value("rowsPerStrip", height)));
  if (![width, height, stripWidth, stripHeight].every((pixels) => Number.isInteger(pixels) && pixels > 0))
    throw createScanError("damaged");
  if (Math.max(width * height, stripWidth * stripHeight) > maxPagePixels) throw createScanError("too_large");
  const format = parseFormat(directory, allStrips);
  const planeCount = format.isPlanar ? format.samples : 1;
  const stripCount = Math.ceil(width / stripWidth) * Math.ceil(height / stripHeight) * planeCount;
  const neededCount = format.compression === oldJpeg ? 0 : stripCount;
  const strips = allStrips.slice(0, neededCount).filter((strip): strip is Uint8Array => Boolean(strip?.length));
  if (strips.length < neededCount) throw createScanError("damaged");
  const hasTiles = values("tileHeight").length > 0;
  return { file, directory, width, height, ...format, hasTiles, stripWidth, stripHeight, strips };
}

function parseFormat({ value, values }: TiffDirectory, strips: readonly (Uint8Array | undefined)[]) {
  const statedCompression = value("compression", compressions.none);
  // Some programs say old JPEG, and write a whole JPEG into each strip, as the new kind does.
  const isMislabeled = statedCompression === oldJpeg && strips.length > 0 && strips.every(beginsLikeJpeg);
  const compression = isMislabeled ? jpeg : statedCompression;
  // Some programs leave the number of samples out, even of a JPEG in color.
  const samples = value("samples", isJpeg(compression) && value("photometric", 1) > 1 ? 3 : 1);
  // The old kind holds YCbCr even where its tag says RGB.
  const photometric =
    statedCompression === oldJpeg && samples === 3
      ? photometrics.yCbCr
      : value("photometric", defaultPhotometricOf(compression, samples));
  const bits = value("bits", isJpeg(compression) ? 8 : 1);
  const { colors = 0, depths = [] } = colorModels[photometric] ?? {};
  const isPlanar = value("planes", 1) !== 1 && samples > 1;
  const predictor = [lzw, deflate, oldDeflate].some((known) => known === compression) ? value("predictor", 1) : 1;
  const isKnown =
    Object.values(compressions).some((known) => known === compression) &&
    depths.includes(bits) &&
    values("bits")
      .slice(0, samples)
      .every((other) => other === bits) &&
    (samples === colors || (bits >= 8 && samples > colors && samples <= maxSamples)) &&
    // ImageMagick mistakes the further planes of other models for colors.
    (!isPlanar || samples === colors || (photometric === photometrics.rgb && samples === 4)) &&
    (photometric !== photometrics.palette || samples <= 2) &&
    (!isPlanar || photometric !== photometrics.yCbCr || isJpeg(compression) || value("subsampling", 2) === 1) &&
    (!isFax(compression) || bits === 1) &&
    (!isJpeg(compression) || bits === 8) &&
    (predictor === 1 || (predictor === 2 && bits >= 8)) &&
    value("sampleFormat", 1) === 1 &&
    (photometric !== photometrics.cmyk || value("inkSet", 1) === 1) &&
    // ImageMagick cannot read tiles of JPEG in CMYK.
    !(photometric === photometrics.cmyk && isJpeg(compression) && values("tileHeight").length > 0);
  if (!isKnown) throw createScanError("encoding");
  if (photometric === photometrics.palette && values("colourMap").length < 3 * 2 ** bits)
    throw createScanError("damaged");
  return { compression, photometric, bits, samples, colors, isPlanar, predictor };
}

/** What libtiff takes if the tag is missing. Only JPEG in color differs, which is YCbCr by its own standard. */
function defaultPhotometricOf(compression: number, samples: number): number {
  if (samples === 1) return isFax(compression) ? photometrics.whiteIsZero : photometrics.blackIsZero;
  if (samples !== 3) return Number.NaN;
  return isJpeg(compression) ? photometrics.yCbCr : photometrics.rgb;
}

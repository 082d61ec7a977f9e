/**
 * Writes one page as a TIFF of its own, for libtiff. It has only the tags that make the picture, so libtiff parses no
 * metadata, and whatever it warns of is about pixels.
 */
import { type TagName, type TiffDirectory, tagNumbers } from "./tiff-directories.ts";
import { withJpegEnd } from "./tiff-jpeg.ts";
import { compressions, photometrics, type TiffPage } from "./tiff-page.ts";

type Tags = Partial<Record<TagName, readonly number[]>>;

const fieldTypes = { long: 4, undefined: 7, float: 11 };
const typeByTag: Partial<Record<TagName, number>> = {
  jpegTables: fieldTypes.undefined,
  lumaCoefficients: fieldTypes.float,
  referenceBlackWhite: fieldTypes.float,
};
/** Their values are places in the data. */
const offsetTags: readonly TagName[] = [
  "stripOffsets",
  "tileOffsets",
  "oldJpegOffset",
  "oldJpegQuantization",
  "oldJpegDcTables",
  "oldJpegAcTables",
];

/** By compression, the tags that only it has. */
const codecTags: Readonly<Record<number, readonly TagName[]>> = {
  [compressions.group3]: ["group3Options"],
  [compressions.group4]: ["group4Options"],
  [compressions.jpeg]: ["jpegTables"],
  [compressions.oldJpeg]: [
    ...offsetTags,
    "stripLengths",
    "tileLengths",
    "oldJpegProcess",
    "oldJpegLength",
    "oldJpegRestartInterval",
  ],
};
const yCbCrTags: readonly TagName[] = ["lumaCoefficients", "subsampling", "referenceBlackWhite"];
const unassociatedAlpha = 2;

export function extractPage(page: TiffPage): Uint8Array {
  const { directory, compression, photometric, bits, samples, colors, hasTiles } = page;
  const copiedTags: TagName[] = [
    "fillOrder",
    ...(codecTags[compression] ?? []),
    ...(photometric === photometrics.yCbCr ? yCbCrTags : []),
  ];
  // As in libtiff, the sample after the colors is the opacity if the file does not say what it is.
  // ImageMagick garbles a palette's picture with any other kind of sample.
  const firstExtra =
    photometric === photometrics.palette ? unassociatedAlpha : directory.value("extraSamples", unassociatedAlpha);
  const extraSamples = Array.from({ length: samples - colors }, (_, n) => (n === 0 ? firstExtra : 0));
  const tags: Tags = {
    ...Object.fromEntries(copiedTags.map((tag) => [tag, directory.values(tag)])),
    width: [page.width],
    height: [page.height],
    bits: [bits],
    compression: [compression],
    photometric: [photometric],
    samples: [samples],
    planes: [page.isPlanar ? 2 : 1],
    extraSamples,
    ...(page.predictor !== 1 && { predictor: [page.predictor] }),
    ...(photometric === photometrics.palette && { colourMap: directory.values("colourMap").slice(0, 3 * 2 ** bits) }),
    ...(hasTiles
      ? { tileWidth: [page.stripWidth], tileHeight: [page.stripHeight] }
      : { rowsPerStrip: [page.stripHeight] }),
  };
  // libtiff skips strips of old JPEG in a big-endian file, though the order of bytes means nothing to JPEG.
  if (compression === compressions.oldJpeg)
    return encodeTiff({ ...tags, ...measureOldJpegHeader(directory) }, [page.file], true);
  const strips = page.strips.map((strip) => normalizeStrip(page, strip));
  const lengths = strips.map(({ length }) => length);
  let end = 0;
  const offsets = lengths.map((length) => {
    end += length;
    return end - length;
  });
  const places = hasTiles
    ? { tileOffsets: offsets, tileLengths: lengths }
    : { stripOffsets: offsets, stripLengths: lengths };
  return encodeTiff({ ...tags, ...places }, strips, directory.isLittleEndian);
}

/** Without a length, libtiff would take the strips for a part of the header that stands before them. */
function measureOldJpegHeader({ value }: TiffDirectory): Tags {
  const offset = value("oldJpegOffset", 0);
  const length = value("stripOffsets", 0) - offset;
  return offset > 0 && length > 0 && value("oldJpegLength", 0) === 0 ? { oldJpegLength: [length] } : {};
}

/** Mends what libtiff would warn of, though no pixel is missing: padding, and a JPEG without its last marker. */
function normalizeStrip(page: TiffPage, strip: Uint8Array): Uint8Array {
  if (page.compression === compressions.jpeg) return withJpegEnd(strip);
  if (page.compression !== compressions.none || page.photometric === photometrics.yCbCr) return strip;
  const rowBytes = Math.ceil((page.stripWidth * page.bits * (page.isPlanar ? 1 : page.samples)) / 8);
  return strip.subarray(0, rowBytes * page.stripHeight);
}

/** The data comes last, so that a strip which is too short ends with the file. */
function encodeTiff(tags: Tags, data: readonly Uint8Array[], isLittleEndian: boolean): Uint8Array {
  const fields = (Object.entries(tags) as [TagName, readonly number[]][])
    .filter(([, values]) => values.length > 0)
    .sort(([a], [b]) => tagNumbers[a] - tagNumbers[b]);
  let valuesAt = 8 + 2 + 12 * fields.length + 4;
  const head = Buffer.alloc(fields.reduce((sum, [, values]) => sum + 4 * values.length, valuesAt));
  const view = new DataView(head.buffer, head.byteOffset, head.length);
  head.write(isLittleEndian ? "II*\0" : "MM\0*", "latin1");
  view.setUint32(4, 8, isLittleEndian);
  view.setUint16(8, fields.length, isLittleEndian);
  for (const [index, [tag, values]] of fields.entries()) {
    const entry = 10 + 12 * index;
    const type = typeByTag[tag] ?? fieldTypes.long;
    const size = type === fieldTypes.undefined ? 1 : 4;
    const start = size * values.length <= 4 ? entry + 8 : valuesAt;
    view.setUint16(entry, tagNumbers[tag], isLittleEndian);
    view.setUint16(entry + 2, type, isLittleEndian);
    view.setUint32(entry + 4, values.length, isLittleEndian);
    if (start === valuesAt) view.setUint32(entry + 8, valuesAt, isLittleEndian);
    // In old JPEG the offset 0 means that there is no such part.
    const isShifted = (value: number) =>
      offsetTags.includes(tag) && (value > 0 || tags.compression?.[0] !== compressions.oldJpeg);
    for (const [n, value] of values.entries())
      if (type === fieldTypes.undefined) view.setUint8(start + n, value);
      else if (type === fieldTypes.float) view.setFloat32(start + 4 * n, value, isLittleEndian);
      else view.setUint32(start + 4 * n, isShifted(value) ? value + head.length : value, isLittleEndian);
    valuesAt += 4 * values.length;
  }
  return Buffer.concat([head, ...data]);
}

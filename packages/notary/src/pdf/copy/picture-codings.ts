/** Leaves only the coded pixels in a compressed picture. Each function gives undefined for what it does not know. */

/** The frames that PDF readers decode, their tables and their scans (ITU-T T.81 table B.1). */
const jpegMarkers = new Set([0xc0, 0xc1, 0xc2, 0xc4, 0xdb, 0xdd, 0xda]);
const [adobeMarker, scanMarker, endMarker, commentMarker] = [0xee, 0xda, 0xd9, 0xfe];

/** Without its comments, its application data such as EXIF and thumbnails, and what follows its end. */
export function stripJpeg(jpeg: Buffer): Buffer | undefined {
  if (jpeg[0] !== 0xff || jpeg[1] !== 0xd8) return undefined;
  const kept = [jpeg.subarray(0, 2)];
  for (let start = 2, end = 2; jpeg[start] === 0xff; start = end) {
    const marker = jpeg[start + 1] ?? 0;
    if (marker === endMarker) return Buffer.concat([...kept, jpeg.subarray(start, start + 2)]);

    end = start + 2 + 256 * (jpeg[start + 2] ?? 0) + (jpeg[start + 3] ?? 0);
    if (marker === scanMarker) end = findJpegMarker(jpeg, end);
    // Adobe's segment says how the colors are coded, and a plain JFIF segment has room for nothing else.
    const isPlain = (marker === adobeMarker && end - start === 16) || (marker === 0xe0 && end - start === 18);
    if (jpegMarkers.has(marker) || isPlain) kept.push(jpeg.subarray(start, end));
    else if (marker >> 4 !== 0xe && marker !== commentMarker) return undefined;
  }
  return undefined;
}

/** Within a scan, 0xff is followed by zero or by a restart marker. */
function findJpegMarker(jpeg: Buffer, from: number): number {
  for (let at = jpeg.indexOf(0xff, from); at >= 0; at = jpeg.indexOf(0xff, at + 1)) {
    const next = jpeg[at + 1] ?? 0;
    if (next !== 0 && next !== 0xff && next >> 3 !== 0xd0 >> 3) return at;
  }
  return jpeg.length;
}

/** A JP2 file's boxes, each whole, with its type (ITU-T T.800 §I.4). A length of zero means "to the end". */
function* listBoxes(data: Buffer): Generator<[type: string, box: Buffer]> {
  for (let start = 0, end = 0; start + 8 <= data.length; start = end) {
    end = start + Math.max(8, data.readUInt32BE(start) || data.length);
    yield [data.toString("latin1", start + 4, start + 8), data.subarray(start, end)];
  }
}

/** Without its metadata and comments. Its header may have only a size, a resolution and a color space's number. */
export function stripJpeg2000(file: Buffer): Buffer | undefined {
  const boxes = new Map(listBoxes(file));
  const header = boxes.get("jp2h");
  const isPlain = ([type, box]: [string, Buffer]): boolean => /^(ihdr|colr|res )$/.test(type) && box.length <= 44;
  const pixels = stripCodestream(boxes.get("jp2c")?.subarray(8) ?? Buffer.alloc(0));
  if (header === undefined || pixels === undefined || !listBoxes(header.subarray(8)).every(isPlain)) return undefined;

  const signature = Buffer.from("\0\0\0\x0cjP  \r\n\x87\n\0\0\0\x14ftypjp2 \0\0\0\0jp2 ", "latin1");
  return Buffer.concat([signature, header, Buffer.from("\0\0\0\0jp2c"), pixels]);
}

/** Keeps the coding parameters and the tiles, up to the end marker (ITU-T T.800 table A.2). */
function stripCodestream(data: Buffer): Buffer | undefined {
  const [comment, tile, tileData] = [0x64, 0x90, 0x93];
  const kept = [data.subarray(0, 2)];
  for (let start = 2, end = 2; data[start] === 0xff; start = end) {
    const marker = data[start + 1] ?? 0;
    if (marker === endMarker) return Buffer.concat([...kept, data.subarray(start, start + 2)]);
    if (start + 14 > data.length) return undefined;

    end = start + (marker === tile ? data.readUInt32BE(start + 6) : 2 + data.readUInt16BE(start + 2));
    const isPlainTile = marker === tile && data[start + 13] === tileData && end > start;
    if (isPlainTile || (marker > 0x50 && marker < comment)) kept.push(data.subarray(start, end));
    else if (marker !== comment) return undefined;
  }
  return undefined;
}

/** Symbols, regions, the page and its stripes, and tables (ITU-T T.88 §7.3). Comments are segments of type 62. */
const jbig2Types = new Set([0, 4, 6, 7, 36, 38, 39, 48, 49, 50, 51, 53]);

/** The picture as it is, if each of its segments is one of those (§7.2). */
export function checkJbig2(data: Buffer): Buffer | undefined {
  let at = 0;
  while (at + 11 <= data.length) {
    const [number, flags, referred] = [data.readUInt32BE(at), data.readUInt8(at + 4), data.readUInt8(at + 5) >> 5];
    const numberBytes = number <= 256 ? 1 : 2;
    at += 6 + referred * numberBytes + (flags & 0x40 ? 4 : 1);
    if (!jbig2Types.has(flags & 0x3f) || referred > 4 || number > 65_536 || at + 4 > data.length) return undefined;
    at += 4 + data.readUInt32BE(at);
  }
  return at === data.length ? data : undefined;
}

/** Group 4 data up to its end, which is two codes of eleven zeros and a one (ITU-T T.6 §2.4.1). */
export function cutGroup4(data: Buffer): Buffer {
  for (let at = 0, bits = 0; at < data.length; at++) {
    bits = (bits << 8) | (data[at] as number);
    for (let shift = 0; shift < 8; shift++)
      if (at >= 2 && ((bits >>> shift) & 0xffffff) === 0x001001) return data.subarray(0, at + 1);
  }
  return data;
}

/** The JPEG (ITU-T T.81 annex B) in a strip of a TIFF, which may keep the tables apart (TIFF Technical Note 2). */

export const markers = {
  /** Baseline, extended and progressive. PDF has neither lossless nor arithmetic coding (ISO 32000-1 §7.4.8). */
  frames: [0xc0, 0xc1, 0xc2],
  huffman: 0xc4,
  start: 0xd8,
  end: 0xd9,
  scan: 0xda,
  quantization: 0xdb,
  restart: 0xdd,
} as const;
/** A real header has about ten. */
const maxSegments = 64;

export const beginsLikeJpeg = (bytes: Uint8Array | undefined): boolean =>
  bytes?.[0] === 0xff && bytes[1] === markers.start;

export function withJpegEnd(strip: Uint8Array): Uint8Array {
  const hasEnd = strip.at(-2) === 0xff && strip.at(-1) === markers.end;
  return hasEnd ? strip : Buffer.concat([strip, Uint8Array.of(0xff, markers.end)]);
}

/** The segments before the first scan, each with its marker, and what follows them. */
export function splitHeader(jpeg: Uint8Array): { segments: Uint8Array[]; rest: Uint8Array } {
  const segments: Uint8Array[] = [];
  let rest = jpeg.subarray(2);
  while (rest[0] === 0xff && rest[1] !== markers.scan && rest[1] !== markers.end && segments.length < maxSegments) {
    const length = 2 + 256 * (rest[2] ?? 0) + (rest[3] ?? 0);
    segments.push(rest.subarray(0, length));
    rest = rest.subarray(length);
  }
  return { segments, rest };
}

/**
 * The strip as a JPEG that needs nothing else. Undefined if a PDF reader might not decode it.
 * @param isYCbCr what the TIFF says. libtiff believes that, and PDF readers believe Adobe's segment, so it is written anew.
 */
export function toWholeJpeg(tables: Uint8Array, strip: Uint8Array, isYCbCr: boolean): Uint8Array | undefined {
  const { segments, rest } = splitHeader(strip);
  const isTable = (segment: Uint8Array): boolean =>
    segment[1] === markers.huffman || segment[1] === markers.quantization;
  const isFrame = (segment: Uint8Array): boolean => markers.frames.some((marker) => marker === segment[1]);
  const kept = [
    ...splitHeader(tables).segments.filter(isTable),
    ...segments.filter((segment) => isTable(segment) || isFrame(segment) || segment[1] === markers.restart),
  ];
  const has = (marker: number): boolean => kept.some((segment) => segment[1] === marker);
  if (!kept.some(isFrame) || !has(markers.huffman) || !has(markers.quantization) || rest[1] !== markers.scan)
    return undefined;
  const adobe = Buffer.from(`ffee000e41646f6265006400000000${isYCbCr ? "01" : "00"}`, "hex");
  return Buffer.concat([Uint8Array.of(0xff, markers.start), adobe, ...kept, withJpegEnd(rest)]);
}

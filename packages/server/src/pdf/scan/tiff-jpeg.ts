/** Makes a whole JPEG (ITU-T T.81 annex B) of one strip of a TIFF, which keeps the tables apart from its strips. */
import { createScanError } from "./scan-error.ts";
import type { TiffDirectory, TiffStrip } from "./tiff-directories.ts";

const markers = { frame: 0xc0, huffman: 0xc4, start: 0xd8, end: 0xd9, scan: 0xda, quantization: 0xdb, restart: 0xdd };

type Segment = { readonly marker: number; readonly body: Uint8Array };

const beginsWith = (bytes: Uint8Array, marker: number): boolean => bytes[0] === 0xff && bytes[1] === marker;
const toUint16 = (value: number): number[] => [value >> 8, value & 0xff];

/** Some programs leave the number of samples out, even of a picture in colour. */
export function countJpegSamples(directory: TiffDirectory): number {
  return directory.value("samples", directory.value("photometric", 1) > 1 ? 3 : 1);
}

/** TIFF Technical Note 2. */
export function toJpeg(directory: TiffDirectory, { data }: TiffStrip): Uint8Array {
  const tables = Uint8Array.from(directory.values("jpegTables"));
  return tables.length > 4 ? Buffer.concat([tables.subarray(0, -2), data.subarray(2)]) : data;
}

/**
 * TIFF 6.0 section 22, which old imaging systems wrote. Each strip begins anew, so each can be a picture of its own.
 * @throws MALFORMED_REQUEST
 */
export function oldJpegToJpeg(file: Uint8Array, directory: TiffDirectory, strip: TiffStrip): Uint8Array {
  if (beginsWith(strip.data, markers.start)) return strip.data;
  const header = file.subarray(directory.value("oldJpegOffset", file.length));
  const ownSegments = beginsWith(header, markers.start) ? parseSegments(header) : [];
  const segments = ownSegments.some(({ marker }) => marker === markers.frame)
    ? ownSegments
    : buildSegments(file, directory);
  if (!segments.some(({ marker }) => marker === markers.scan)) segments.push(buildScanSegment(directory));
  const encodedSegments = segments
    .filter(({ marker }) => marker !== markers.scan || !beginsWith(strip.data, markers.scan))
    .map(({ marker, body }) => {
      const encoded = Uint8Array.from([0xff, marker, ...toUint16(body.length + 2), ...body]);
      if (marker === markers.frame) encoded.set([...toUint16(strip.height), ...toUint16(strip.width)], 5);
      return encoded;
    });
  const [start, end] = [Uint8Array.of(0xff, markers.start), Uint8Array.of(0xff, markers.end)];
  return Buffer.concat([start, ...encodedSegments, strip.data, end]);
}

/** A real header has about ten. */
const maxSegments = 32;

/** The segments that a decoder needs, up to the first scan's. */
function parseSegments(header: Uint8Array): Segment[] {
  const segments: Segment[] = [];
  for (let offset = 2; header[offset] === 0xff && segments.at(-1)?.marker !== markers.scan; ) {
    const end = offset + 2 + 256 * (header[offset + 2] ?? 0) + (header[offset + 3] ?? 0);
    if (segments.push({ marker: header[offset + 1] ?? 0, body: header.subarray(offset + 4, end) }) > maxSegments)
      throw createScanError("damaged");
    offset = end;
  }
  return segments.filter(({ marker }) => Object.values(markers).includes(marker));
}

const listComponents = (directory: TiffDirectory): number[] => (countJpegSamples(directory) === 1 ? [0] : [0, 1, 2]);

function buildSegments(file: Uint8Array, directory: TiffDirectory): Segment[] {
  const components = listComponents(directory);
  const tableAt = (tag: "oldJpegQuantization" | "oldJpegDcTables" | "oldJpegAcTables", component: number) => {
    const offset = directory.values(tag)[component] ?? directory.values(tag).at(-1);
    if (offset === undefined) throw createScanError("damaged");
    return file.subarray(offset);
  };
  const toHuffmanSegment = (id: number, table: Uint8Array): Segment => {
    const codeCount = table.subarray(0, 16).reduce((sum, count) => sum + count, 0);
    return { marker: markers.huffman, body: Uint8Array.of(id, ...table.subarray(0, 16 + codeCount)) };
  };
  const [across = 2, down = 2] = components.length === 1 ? [1, 1] : directory.values("subsampling");
  const sampling = components.flatMap((id) => [id, id === 0 ? (across << 4) | down : 0x11, id]);
  return [
    ...components.flatMap((id) => [
      { marker: markers.quantization, body: Uint8Array.of(id, ...tableAt("oldJpegQuantization", id).subarray(0, 64)) },
      toHuffmanSegment(id, tableAt("oldJpegDcTables", id)),
      toHuffmanSegment(0x10 | id, tableAt("oldJpegAcTables", id)),
    ]),
    { marker: markers.restart, body: Uint8Array.from(toUint16(directory.value("oldJpegRestartInterval", 0))) },
    { marker: markers.frame, body: Uint8Array.of(8, 0, 0, 0, 0, components.length, ...sampling) },
  ];
}

function buildScanSegment(directory: TiffDirectory): Segment {
  const components = listComponents(directory);
  const selectors = components.flatMap((id) => [id, id * 0x11]);
  return { marker: markers.scan, body: Uint8Array.of(components.length, ...selectors, 0, 63, 0) };
}

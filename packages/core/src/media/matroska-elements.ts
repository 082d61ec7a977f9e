/** The elements of a Matroska file (RFC 9559), which is written in EBML (RFC 8794). */
import { type MediaTrack, type ReadRange, readUintBE, UnreadableError } from "./media.ts";

export const elementIds = {
  segment: 0x1853_8067,
  info: 0x1549_a966,
  tracks: 0x1654_ae6b,
  cluster: 0x1f43_b675,
  trackEntry: 0xae,
  trackNumber: 0xd7,
  codecId: 0x86,
  codecPrivate: 0x63a2,
  blockGroup: 0xa0,
  block: 0xa1,
  simpleBlock: 0xa3,
} as const;

const codecs = new Map<string, MediaTrack["codec"]>([
  ["V_MPEG4/ISO/AVC", "h264"],
  ["V_MPEGH/ISO/HEVC", "h265"],
  ["A_AAC", "aac"],
]);
const readChunkBytes = 1024 * 1024;
const maxElementBytes = 64 * 1024 * 1024;

export interface EbmlElement {
  readonly id: number;
  readonly body: Uint8Array;
  /** The offset in the file after it. */
  readonly end: number;
}

/**
 * The elements of the file, its segments and their clusters, in batches. Those two are entered, since a recorder may
 * not know their lengths. A batch's bytes are valid until the next is asked for.
 * @throws UnreadableError after the last element that is whole
 */
export async function* readElementBatches(read: ReadRange): AsyncGenerator<readonly EbmlElement[]> {
  for (let [offset, readLength] = [0, readChunkBytes]; ;) {
    const bytes = await read(offset, offset + readLength, true);
    const elements: EbmlElement[] = [];
    let position = 0;
    const isLast = bytes.length < readLength;
    try {
      for (readLength = readChunkBytes; position + (isLast ? 1 : 12) <= bytes.length;) {
        const { id, headerLength, length } = readElementHeader(bytes, position);
        const end = position + headerLength + (id === elementIds.segment || id === elementIds.cluster ? 0 : length);
        if (end > bytes.length) {
          if (isLast || length > maxElementBytes) throw new UnreadableError();
          readLength = Math.max(readChunkBytes, end - position + 12);
          break;
        }
        elements.push({ id, body: bytes.subarray(position + headerLength, end), end: offset + end });
        position = end;
      }
    } catch (error) {
      yield elements;
      throw error;
    }
    yield elements;
    if (isLast) return;
    offset += position;
  }
}

/** `headerLength`: the bytes before its body. `isUnknownSize`: see RFC 8794 §6.2. @throws UnreadableError */
export function readElementHeader(
  bytes: Uint8Array,
  position: number,
): { readonly id: number; readonly headerLength: number; readonly length: number; readonly isUnknownSize: boolean } {
  const idWidth = readVarInt(bytes, position).width;
  if (idWidth > 4) throw new UnreadableError();
  const { value: length, width } = readVarInt(bytes, position + idWidth);
  return {
    id: readUintBE(bytes, position, idWidth),
    headerLength: idWidth + width,
    length,
    isUnknownSize: length >= 2 ** (7 * width) - 1,
  };
}

/** RFC 8794 §4: the leading zeros of a number tell its width in bytes. @throws UnreadableError */
export function readVarInt(bytes: Uint8Array, position: number): { readonly value: number; readonly width: number } {
  const first = readUintBE(bytes, position, 1);
  const width = Math.clz32(first) - 23;
  if (width > 8) throw new UnreadableError();
  return { value: (first & (255 >> width)) * 256 ** (width - 1) + readUintBE(bytes, position + 1, width - 1), width };
}

/** Each child's id and body. @throws UnreadableError */
export function childrenOf(body: Uint8Array): [number, Uint8Array][] {
  const children: [number, Uint8Array][] = [];
  for (let position = 0; position < body.length;) {
    const { id, headerLength, length } = readElementHeader(body, position);
    children.push([id, body.subarray(position + headerLength, position + headerLength + length)]);
    position += headerLength + length;
  }
  return children;
}

export type EbmlFields = ReadonlyMap<number, Uint8Array>;

export function parseFields(body: Uint8Array = new Uint8Array()): EbmlFields {
  return new Map(childrenOf(body));
}

/** The fields of each track in the body of `Tracks`. */
export function parseTrackEntries(tracks: Uint8Array): EbmlFields[] {
  return childrenOf(tracks).flatMap(([id, entry]) => (id === elementIds.trackEntry ? [parseFields(entry)] : []));
}

/** A track's codec, with Matroska's name for it. */
export function codecOf(fields: EbmlFields): { readonly name: string; readonly codec: MediaTrack["codec"] } {
  const name = String.fromCharCode(...(fields.get(elementIds.codecId) ?? []).slice(0, 64)).replace(/\0+$/, "");
  return { name, codec: codecs.get(name) ?? "other" };
}

export interface MatroskaBlock {
  /** The number of its track. */
  readonly track: number;
  /** Ticks since its cluster's time. */
  readonly time: number;
  readonly flags: number;
  readonly frames: Uint8Array;
  /** The fields of its group; none for a simple block. */
  readonly group: EbmlFields;
}

/**
 * §10.1. Undefined for an element that is no block. A group with several blocks is refused, since players treat it
 * differently (§5.1.3.5).
 * @throws UnreadableError
 */
export function blockOf({ id, body }: EbmlElement): MatroskaBlock | undefined {
  const children = id === elementIds.blockGroup ? childrenOf(body) : [];
  const blocks = [[id, body] as const, ...children].filter(
    ([childId]) => childId === elementIds.block || childId === elementIds.simpleBlock,
  );
  if (id === elementIds.blockGroup && blocks.length !== 1) throw new UnreadableError();
  const bytes = blocks[0]?.[1];
  if (bytes === undefined) return undefined;
  const { value: track, width } = readVarInt(bytes, 0);
  const time = (readUintBE(bytes, width, 2) << 16) >> 16;
  const flags = readUintBE(bytes, width + 2, 1);
  return { track, time, flags, frames: bytes.subarray(width + 3), group: new Map(children) };
}

export function decodeUint(bytes: Uint8Array | undefined): number {
  return bytes === undefined ? 0 : readUintBE(bytes, 0, bytes.length);
}

export function decodeFloat(bytes: Uint8Array = new Uint8Array()): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  if (bytes.length === 4) return view.getFloat32(0);
  return bytes.length === 8 ? view.getFloat64(0) : 0;
}

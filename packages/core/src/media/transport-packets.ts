/** The packets of an MPEG transport stream (ISO 13818-1 §2.4.3), and the tables and headers in them. */
import { readUintBE } from "./media.ts";

export const packetLength = 188;
export const syncByte = 0x47;

export interface TransportPacket {
  readonly pid: number;
  /** Whether a table or a PES packet begins in it. */
  readonly isUnitStart: boolean;
  readonly isRandomAccess: boolean;
  readonly payload: Uint8Array;
  readonly offset: number;
}

/** The packet at that offset; undefined if there is none, or if it has no payload. */
export function packetAt(bytes: Uint8Array, offset: number): TransportPacket | undefined {
  const control = bytes[offset + 3] ?? 0;
  if (bytes[offset] !== syncByte || !(control & 0x10)) return undefined;
  const adaptation = control & 0x20 ? 1 + (bytes[offset + 4] ?? 0) : 0;
  return {
    pid: pidAt(bytes, offset + 1),
    isUnitStart: ((bytes[offset + 1] as number) & 0x40) !== 0,
    isRandomAccess: adaptation > 1 && ((bytes[offset + 5] as number) & 0x40) !== 0,
    payload: bytes.subarray(offset + 4 + adaptation, offset + packetLength),
    offset,
  };
}

/** Whether packets follow one another from that offset on. One sync byte alone may be any content. */
export function isPacketBoundary(bytes: Uint8Array, offset: number, stride: number = packetLength): boolean {
  return [0, 1, 2].every((next) => (bytes[offset + next * stride] ?? syncByte) === syncByte);
}

/** The offset of the first packet at or after `from`; the length if there is none. Content that was cut needs this. */
export function findPacketOffset(bytes: Uint8Array, from: number): number {
  let offset = from;
  while (offset < bytes.length && !isPacketBoundary(bytes, offset)) offset += 1;
  return offset;
}

/** The whole packets that have a payload. Other bytes between them are skipped. */
export function* packetsIn(bytes: Uint8Array): Generator<TransportPacket> {
  for (let offset = findPacketOffset(bytes, 0); offset + packetLength <= bytes.length;) {
    const packet = packetAt(bytes, offset);
    if (packet !== undefined) yield packet;
    offset =
      bytes[offset + packetLength] === syncByte
        ? offset + packetLength
        : findPacketOffset(bytes, offset + packetLength);
  }
}

/** A PES packet (§2.4.3.6), or its beginning. */
export interface PesPacket {
  /** Table 2-22. */
  readonly streamId: number;
  /** Its bytes with the header; undefined if it lasts until the next one begins. */
  readonly length: number | undefined;
  /** When it is shown, in ticks of 1/90,000 second. */
  readonly presentationTime: number | undefined;
  /** When it is decoded, if that is another time. */
  readonly decodeTime: number | undefined;
  /** All bytes after the header. */
  readonly body: Uint8Array;
}

/** Undefined unless the bytes begin with such a packet. */
export function parsePes(bytes: Uint8Array): PesPacket | undefined {
  if (bytes.length < 9 || readUintBE(bytes, 0, 3) !== 1) return undefined;
  const declaredLength = readUintBE(bytes, 4, 2);
  const readPart = (offset: number): number => readUintBE(bytes, offset, 2) >> 1;
  const readTimestamp = (offset: number): number =>
    (readPart(offset) & 7) * 2 ** 30 + readPart(offset + 2) * 2 ** 15 + readPart(offset + 4);
  const isTimed = (bytes[7] as number) > 127 && bytes.length >= 14;
  return {
    streamId: bytes[3] as number,
    length: declaredLength === 0 ? undefined : 6 + declaredLength,
    presentationTime: isTimed ? readTimestamp(8) : undefined,
    decodeTime: (bytes[7] as number) > 191 && bytes.length >= 19 ? readTimestamp(13) : undefined,
    body: bytes.subarray(9 + (bytes[8] as number)),
  };
}

/** The bytes of a table's section in the packet where it begins: those after the pointer (§2.4.4.2). */
export function sectionIn(payload: Uint8Array): Uint8Array {
  return payload.subarray(1 + (payload[0] ?? 0));
}

/** The bytes of a section, with its checksum of four. */
export function sectionLength(section: Uint8Array): number {
  return 3 + readTwelveBits(section, 1);
}

/** §2.4.4.3: the programmes, each with the identifier of its map. Number 0 is the network's table. */
export function programmesIn(section: Uint8Array): { readonly number: number; readonly pid: number }[] {
  const count = Math.max(0, Math.floor((Math.min(section.length, sectionLength(section) - 4) - 8) / 4));
  return Array.from({ length: count }, (_, index) => ({
    number: readUintBE(section, 8 + 4 * index, 2),
    pid: pidAt(section, 10 + 4 * index),
  }));
}

export interface ListedStream {
  readonly pid: number;
  /** Table 2-34. */
  readonly streamType: number;
  readonly descriptors: Uint8Array;
}

/** §2.4.4.8: the streams in a programme's map. */
export function* streamsIn(fullSection: Uint8Array): Generator<ListedStream> {
  const section = fullSection.subarray(0, Math.max(0, sectionLength(fullSection) - 4));
  for (
    let offset = 12 + readTwelveBits(section, 10);
    offset + 5 <= section.length;
    offset += 5 + readTwelveBits(section, offset + 3)
  ) {
    const descriptors = section.slice(offset + 5, offset + 5 + readTwelveBits(section, offset + 3));
    yield { pid: pidAt(section, offset + 1), streamType: section[offset] as number, descriptors };
  }
}

function pidAt(bytes: Uint8Array, offset: number): number {
  return (((bytes[offset] ?? 0) & 31) << 8) | (bytes[offset + 1] ?? 0);
}

function readTwelveBits(bytes: Uint8Array, offset: number): number {
  return pidAt(bytes, offset) & 0xfff;
}

/** Reads positions from the KLV metadata (MISB ST 1402) in a drone's MPEG-TS video (ISO 13818-1). */
import { readKlv } from "./klv.ts";
import type { Sighting } from "./position.ts";

const [packetLength, syncByte] = [188, 0x47];
/** Kinds of stream that hold KLV: private data, and metadata (§2.4.3.7). */
const dataStreams: readonly number[] = [0xbd, 0xfc];

interface Unit {
  /** The offset of its first packet. */
  readonly offset: number;
  readonly parts: Uint8Array[];
}

export function* readMpegTs(content: Uint8Array): Generator<Sighting> {
  const open = new Map<number, Unit>();
  for (
    let at = findPacket(content, 0);
    at + packetLength <= content.length;
    at = findPacket(content, at + packetLength)
  ) {
    const packet = content.subarray(at, at + packetLength);
    const [, high = 0, low = 0, flags = 0, adaptation = 0] = packet;
    if ((flags & 0x10) === 0) continue; // no payload
    const payload = packet.subarray((flags & 0x20) === 0 ? 4 : 5 + adaptation);
    const stream = (high & 0x1f) * 256 + low;
    if ((high & 0x40) === 0) {
      open.get(stream)?.parts.push(payload);
      continue;
    }
    yield* sightingsIn(open.get(stream));
    open.delete(stream);
    const isData = payload[0] === 0 && payload[1] === 0 && payload[2] === 1 && dataStreams.includes(payload[3] ?? 0);
    if (isData) open.set(stream, { offset: at, parts: [payload.subarray(9 + (payload[8] ?? 0))] });
  }
  for (const unit of open.values()) yield* sightingsIn(unit);
}

/**
 * The offset of the first packet at or after `from`; the content's length if there is none. A search is needed because
 * content that was cut may begin in the middle of a packet.
 */
export function findPacket(content: Uint8Array, from: number): number {
  const isSync = (at: number): boolean => (content[at] ?? syncByte) === syncByte;
  let at = from;
  while (at < content.length && !(isSync(at) && isSync(at + packetLength) && isSync(at + 2 * packetLength))) at += 1;
  return at;
}

function* sightingsIn(unit: Unit | undefined): Generator<Sighting> {
  if (unit === undefined) return;
  const content = new Uint8Array(unit.parts.reduce((sum, { length }) => sum + length, 0));
  let length = 0;
  for (const part of unit.parts) {
    content.set(part, length);
    length += part.length;
  }
  for (const sighting of readKlv(content)) yield { ...sighting, offset: unit.offset };
}

/** The presentation time stamp (§2.4.3.7), in seconds, of the first picture that begins in the content. */
export function firstPictureTime(content: Uint8Array): number | undefined {
  for (
    let at = findPacket(content, 0);
    at + packetLength <= content.length;
    at = findPacket(content, at + packetLength)
  ) {
    const [, high = 0, , flags = 0, adaptation = 0] = content.subarray(at);
    const payload = content.subarray(at + ((flags & 0x20) === 0 ? 4 : 5 + adaptation), at + packetLength);
    if ((high & 0x40) === 0 || payload.length < 14) continue;
    const view = new DataView(payload.buffer, payload.byteOffset);
    if (view.getUint32(0) >> 4 !== 0x1e || view.getUint8(7) < 0x80) continue;
    const ticks =
      ((view.getUint8(9) >> 1) & 7) * 2 ** 30 + (view.getUint16(10) >> 1) * 2 ** 15 + (view.getUint16(12) >> 1);
    return ticks / 90_000;
  }
  return undefined;
}

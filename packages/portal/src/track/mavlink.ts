/**
 * Reads positions from MAVLink 1 and 2 (mavlink.io/en/guide/serialization.html) as ground stations log it: each packet
 * is preceded by its time in microseconds, as 8 big-endian bytes.
 */
import type { Sighting } from "./position.ts";

/** The message types that have a position, with the latitude's offset in the payload and the type's CRC_EXTRA byte. */
const told: ReadonlyMap<number, { readonly latitude: number; readonly extra: number }> = new Map([
  [33, { latitude: 4, extra: 104 }], // GLOBAL_POSITION_INT
  [24, { latitude: 8, extra: 24 }], // GPS_RAW_INT
]);

export function readMavlink(content: Uint8Array): Iterable<Sighting> {
  const found = new Map<number, Sighting[]>([...told.keys()].map((kind) => [kind, []]));
  const view = new DataView(content.buffer, content.byteOffset, content.byteLength);
  for (let at = 0; at + 20 <= content.length; ) {
    const packet = packetAt(content, at + 8);
    if (packet === undefined) {
      at += 1; // bytes were lost, so the next packet may begin anywhere
      continue;
    }
    const { kind, system, payload } = packet;
    const position = told.get(kind);
    if (position !== undefined && isWhole(content.subarray(at + 9, packet.end - 2), position.extra, packet.sum)) {
      const full = new Uint8Array(position.latitude + 8); // MAVLink 2 omits trailing zeros
      full.set(payload.subarray(0, full.length));
      const degrees = (field: number): number => new DataView(full.buffer).getInt32(field, true) / 1e7;
      const time = Number(view.getBigUint64(at) / 1000n);
      const [latitude, longitude] = [degrees(position.latitude), degrees(position.latitude + 4)];
      found.get(kind)?.push({ name: String(system), latitude, longitude, offset: at, time });
    }
    at = packet.next;
  }
  return [...found.values()].find((sightings) => sightings.length > 0) ?? [];
}

interface Packet {
  readonly kind: number;
  readonly system: number;
  readonly payload: Uint8Array;
  /** The offset after the checksum. */
  readonly end: number;
  readonly sum: number;
  /** The offset after the signature. */
  readonly next: number;
}

function packetAt(content: Uint8Array, at: number): Packet | undefined {
  const byte = (field: number): number => content[at + field] ?? 0;
  const isSecond = byte(0) === 0xfd;
  if (!isSecond && byte(0) !== 0xfe) return undefined;
  const head = isSecond ? 10 : 6;
  const end = at + head + byte(1) + 2;
  if (end > content.length) return undefined;
  return {
    kind: isSecond ? byte(7) + byte(8) * 256 + byte(9) * 65_536 : byte(5),
    system: byte(isSecond ? 5 : 3),
    payload: content.subarray(at + head, end - 2),
    end,
    sum: (content[end - 2] ?? 0) + (content[end - 1] ?? 0) * 256,
    next: end + (isSecond && (byte(2) & 1) === 1 ? 13 : 0),
  };
}

/** Checks the checksum: CRC-16/MCRF4XX over the packet after its first byte, plus the message type's `extra` byte. */
function isWhole(bytes: Uint8Array, extra: number, expected: number): boolean {
  let sum = 0xffff;
  for (const byte of [...bytes, extra]) {
    let part = (byte ^ sum) & 0xff;
    part = (part ^ (part << 4)) & 0xff;
    sum = ((sum >> 8) ^ (part << 8) ^ (part << 3) ^ (part >> 4)) & 0xffff;
  }
  return sum === expected;
}

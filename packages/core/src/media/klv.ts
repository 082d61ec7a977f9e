/**
 * The metadata of drone videos (MISB ST 0601). A packet has a 16-byte key, a length, and items of tag, length and value.
 * Tags and lengths are encoded in BER (ITU-T X.690 §8.1.3, §8.19.2).
 */
import { decodeHex } from "../bytes.ts";
import type { PacketFormat } from "./packet-format.ts";

const universalKey = decodeHex("060e2b34020b01010e01030101000000");
/** The item with the time, in microseconds since 1970. */
const timeTag = 2;
/** The longest value of a packet, in bytes. A packet that declares more is damaged. */
const maxValueBytes = 65_536;

export const klvFormat: PacketFormat = {
  extension: ".klv",
  packetLength(bytes) {
    if (!universalKey.every((byte, index) => (bytes[index] ?? byte) === byte)) return 0;
    const lengthField = readLength(bytes, universalKey.length);
    return lengthField && (lengthField.length <= maxValueBytes ? lengthField.start + lengthField.length : 0);
  },
  timeOf(packet) {
    const [, time] = klvItemsOf(packet).find(([tag, value]) => tag === timeTag && value.byteLength === 8) ?? [];
    return time && Number(time.getBigUint64(0) / 1000n);
  },
};

/** A packet's tags and values, up to the first that does not fit into it. */
export function* klvItemsOf(packet: Uint8Array): Generator<readonly [tag: number, value: DataView]> {
  for (let offset = readLength(packet, universalKey.length)?.start ?? packet.length; offset < packet.length;) {
    let tag = 0;
    do tag = tag * 128 + ((packet[offset] ?? 0) & 127);
    while ((packet[offset++] ?? 0) > 127);
    const item = readLength(packet, offset);
    if (item === undefined || item.start + item.length > packet.length) return;
    yield [tag, new DataView(packet.buffer, packet.byteOffset + item.start, item.length)];
    offset = item.start + item.length;
  }
}

/** Returns a length with the offset at which the value begins, or undefined if more bytes are needed. */
function readLength(
  bytes: Uint8Array,
  offset: number,
): { readonly length: number; readonly start: number } | undefined {
  const first = bytes[offset];
  if (first === undefined) return undefined;
  if (first < 0x80) return { length: first, start: offset + 1 };
  const start = offset + 1 + (first & 0x7f);
  if (start > bytes.length) return undefined;
  return { length: bytes.subarray(offset + 1, start).reduce((sum, byte) => sum * 256 + byte, 0), start };
}

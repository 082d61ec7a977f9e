/**
 * Position data in drone videos (MISB ST 0601). A packet has a 16-byte key, a length, and items of tag, length and
 * value. Item 2 is the time in microseconds since 1970. Lengths are BER-encoded (ITU-T X.690 §8.1.3).
 */
import type { PacketFormat } from "./packet-format.ts";

const key = Buffer.from("060e2b34020b01010e01030101000000", "hex");
const timeItem = 2;
/** The longest value of a packet, in bytes. A packet that declares more is damaged. */
const longest = 65_536;

/** Reads a BER length. Returns it with the offset at which the value begins, or undefined if more bytes are needed. */
function readLength(bytes: Uint8Array, at: number): { readonly length: number; readonly start: number } | undefined {
  const first = bytes[at];
  if (first === undefined) return undefined;
  if (first < 0x80) return { length: first, start: at + 1 };
  const start = at + 1 + (first & 0x7f);
  if (start > bytes.length) return undefined;
  return { length: bytes.subarray(at + 1, start).reduce((sum, byte) => sum * 256 + byte, 0), start };
}

export const klv: PacketFormat = {
  extension: ".klv",
  packetLength(bytes) {
    const known = Math.min(key.length, bytes.length);
    if (key.compare(bytes, 0, known, 0, known) !== 0) return 0;
    const found = bytes.length <= key.length ? undefined : readLength(bytes, key.length);
    return found && (found.length <= longest ? found.start + found.length : 0);
  },
  timeOf(packet) {
    const whole = readLength(packet, key.length);
    for (let at = whole?.start ?? packet.length; at < packet.length; ) {
      const item = readLength(packet, at + 1);
      if (item === undefined) break;
      if (packet[at] === timeItem && item.length === 8 && item.start + 8 <= packet.length)
        return Number(new DataView(packet.buffer, packet.byteOffset + item.start, 8).getBigUint64(0) / 1000n);
      at = item.start + item.length;
    }
    return undefined;
  },
};

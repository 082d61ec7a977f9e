/**
 * MAVLink flight logs (`.tlog`). Each packet is preceded by its time in microseconds, as an 8-byte big-endian number.
 * Packets begin with 0xFE (version 1) or 0xFD (version 2) and contain their length
 * (https://mavlink.io/en/guide/serialization.html).
 */
import type { PacketFormat } from "./packet-format.ts";

const timeLength = 8;
/** Bytes needed to read a packet's length. */
const headLength = 3;

export const mavlink: PacketFormat = {
  extension: ".tlog",
  packetLength(bytes) {
    if (bytes.length < timeLength + headLength) return undefined;
    const [magic, payload, flags] = [bytes[timeLength], bytes[timeLength + 1] ?? 0, bytes[timeLength + 2] ?? 0];
    if (magic === 0xfe) return timeLength + 8 + payload;
    return magic === 0xfd ? timeLength + 12 + payload + (flags & 1 ? 13 : 0) : 0; // a packet's signature has 13 bytes
  },
  timeOf: (packet) => Number(new DataView(packet.buffer, packet.byteOffset, packet.length).getBigUint64(0) / 1000n),
};

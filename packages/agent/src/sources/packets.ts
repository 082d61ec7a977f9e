/**
 * Existing logs of timestamped packets: flight logs (MAVLink) and position data of drone videos (KLV). Segments consist
 * of whole packets, and positions are given in seconds.
 */
import type { Piece } from "../cutter.ts";
import { klv } from "./klv.ts";
import { mavlink } from "./mavlink.ts";
import type { PacketFormat } from "./packet-format.ts";

/**
 * The longest time jump between packets, in milliseconds. Without a limit, a logger whose clock is set during the
 * flight could produce a recording of fifty years.
 */
const longestStep = 24 * 3600 * 1000;
/** Packets within this many milliseconds are yielded together. */
const together = 100;

/** Detects the format from the file's name or its first two packets. @param name the file's name */
export function packetFormatOf(head: Uint8Array, name: string): PacketFormat | undefined {
  return [mavlink, klv].find(({ packetLength, extension }) => {
    const first = packetLength(head) ?? 0;
    if (first === 0 || first > head.length) return false;
    return name.toLowerCase().endsWith(extension) || (packetLength(head.subarray(first)) ?? 0) > 0;
  });
}

/** Yields the packets with their timestamps. Other data passes through unchanged. */
export async function* splitPackets(
  pieces: AsyncIterable<Piece>,
  { packetLength, timeOf }: PacketFormat,
): AsyncGenerator<Piece> {
  let held: Uint8Array = new Uint8Array();
  let [before, last] = [undefined as number | undefined, 0];
  for await (const { bytes } of pieces) {
    held = held.length === 0 ? bytes : Buffer.concat([held, bytes]);
    let [given, end, at] = [0, 0, last];
    for (;;) {
      const rest = held.subarray(end);
      let length = packetLength(rest);
      if (length === undefined || length > rest.length) break;
      if (length === 0) {
        // An interrupted logger restarts in the middle of a packet: skip to the next valid one.
        for (length = 1; packetLength(rest.subarray(length)) === 0; ) length += 1;
      } else {
        const time = timeOf(rest.subarray(0, length));
        if (time !== undefined && before !== undefined) last += Math.min(Math.max(0, time - before), longestStep);
        before = time ?? before;
      }
      if (last - at >= together) {
        if (end > given) yield { bytes: held.subarray(given, end), at };
        [given, at] = [end, last];
      }
      end += length;
    }
    if (end > given) yield { bytes: held.subarray(given, end), at };
    held = held.subarray(end);
  }
  if (held.length > 0) yield { bytes: held, at: last };
}

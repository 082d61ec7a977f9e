/**
 * Logs of packets that tell their own time, made before: flight logs (MAVLink), and the positions of drones' videos (KLV). Their segments are made
 * of whole packets, and positions in them are told in seconds.
 */
import type { Piece } from "../cutter.ts";
import { klv } from "./klv.ts";
import { mavlink } from "./mavlink.ts";
import type { PacketFormat } from "./packet-format.ts";

/** Milliseconds: a clock that is set in between does not make a recording of fifty years. */
const longestStep = 24 * 3600 * 1000;
/** Milliseconds that are given together. */
const together = 100;

/** What content begins with, by its name or by its first two packets. @param name of the file */
export function packetFormatOf(head: Uint8Array, name: string): PacketFormat | undefined {
  return [mavlink, klv].find(({ packetLength, extension }) => {
    const first = packetLength(head) ?? 0;
    if (first === 0 || first > head.length) return false;
    return name.toLowerCase().endsWith(extension) || (packetLength(head.subarray(first)) ?? 0) > 0;
  });
}

/** Gives the packets with the times that they say. What is no packet goes through as it is. */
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
        // A logger that was cut off begins anew in the middle of a packet: the next that makes sense goes on.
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

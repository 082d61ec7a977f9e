/**
 * Reads the playing time of an MPEG transport stream (ISO 13818-1). The arrival time is not enough, because ffmpeg
 * delivers the first seconds faster than they play.
 */
import type { Piece } from "../cutter.ts";
import { kindOf } from "./pieces.ts";

const packetLength = 188;
/** Milliseconds. A time stamp that is further than this from the latest one is wrong, or the clock has restarted. */
const longestStep = 10_000;

/** Stamps each piece of a transport stream with the playing time reached so far. Other content passes through. */
export async function* timeTransport(pieces: AsyncIterable<Piece>): AsyncGenerator<Piece> {
  let isTransport: boolean | undefined;
  let rest: Uint8Array = new Uint8Array();
  let [latest, elapsed] = [Number.NaN, 0];
  for await (const piece of pieces) {
    isTransport ??= kindOf(piece.bytes).extension === ".ts";
    if (!isTransport) {
      yield piece;
      continue;
    }
    const bytes = Buffer.concat([rest, piece.bytes]);
    let at = 0;
    for (; at + packetLength <= bytes.length; at += packetLength) {
      const time = timeOf(bytes.subarray(at, at + packetLength));
      if (time === undefined) continue;
      const isNear = Math.abs(time - latest) <= longestStep;
      if (isNear) elapsed += Math.max(0, time - latest);
      latest = isNear ? Math.max(latest, time) : time;
    }
    rest = bytes.subarray(at);
    yield { ...piece, notBefore: elapsed };
  }
}

/**
 * The time stamp, in milliseconds, of the video or audio data that begins in this packet; undefined if there is none
 * (§2.4.3.2, §2.4.3.6).
 */
function timeOf(packet: Buffer): number | undefined {
  if (packet[0] !== 0x47 || !(packet.readUInt8(1) & 0x40)) return undefined;
  const header = packet.subarray(packet.readUInt8(3) & 0x20 ? 5 + packet.readUInt8(4) : 4);
  if (header.length < 14 || header.readUInt32BE(0) >> 6 !== 7 || header.readUInt8(7) < 128) return undefined;
  const high = (header.readUInt8(9) >> 1) & 7;
  return (high * 2 ** 30 + (header.readUInt16BE(10) >> 1) * 2 ** 15 + (header.readUInt16BE(12) >> 1)) / 90;
}

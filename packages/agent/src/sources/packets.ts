/**
 * Existing logs of timestamped packets: flight logs (MAVLink) and position data of drone videos (KLV, subtitles).
 * Segments consist of whole packets, and are measured in seconds.
 */
import {
  klvFormat,
  mavlinkFormat,
  type PacketFormat,
  splitLoggedPackets,
  subripFormat,
} from "@attestry/core/internal/media";
import type { SourceChunk } from "../segmenter.ts";
import { createLogClock, lookaheadStamps } from "./log-clock.ts";

/** Packets within this many milliseconds are yielded together. */
const batchWindowMs = 100;
/** After a jump in the time stamps, at most this many bytes are read ahead for stamps that confirm it. */
const maxLookaheadBytes = 256 * 1024;

/** Detects the format from the file's name or its first two packets. @param name the file's name */
export function packetFormatOf(head: Uint8Array, name: string): PacketFormat | undefined {
  return [mavlinkFormat, klvFormat, subripFormat].find(({ packetLength, extension }) => {
    const firstPacketLength = packetLength(head) ?? 0;
    if (firstPacketLength === 0 || firstPacketLength > head.length) return false;
    return name.toLowerCase().endsWith(extension) || (packetLength(head.subarray(firstPacketLength)) ?? 0) > 0;
  });
}

/** Yields the packets with their timestamps. Other data passes through unchanged. */
export async function* splitPackets(
  chunks: AsyncIterable<SourceChunk>,
  format: PacketFormat,
): AsyncGenerator<SourceChunk> {
  const clock = createLogClock();
  let buffer: Uint8Array = new Uint8Array();

  /** Yields the buffered packets whose time is known. */
  function* flush(isEnd: boolean): Generator<SourceChunk> {
    let start = 0;
    let end = 0;
    let startMs = clock.elapsedMs;
    for (const { length, stamp } of packetsIn(buffer, format)) {
      if (stamp !== undefined) {
        const needsLookahead = clock.needsLookahead(stamp);
        const following = needsLookahead
          ? readFirstStamps(buffer.subarray(end + length, end + length + maxLookaheadBytes), format)
          : [];
        if (needsLookahead && following.length < lookaheadStamps && !isEnd && buffer.length - end < maxLookaheadBytes)
          break;
        clock.advance(stamp, following);
      }
      if (clock.elapsedMs - startMs >= batchWindowMs) {
        if (end > start) yield { bytes: buffer.subarray(start, end), at: startMs };
        [start, startMs] = [end, clock.elapsedMs];
      }
      end += length;
    }
    if (end > start) yield { bytes: buffer.subarray(start, end), at: startMs };
    buffer = buffer.subarray(end);
  }

  for await (const { bytes } of chunks) {
    buffer = buffer.length === 0 ? bytes : Buffer.concat([buffer, bytes]);
    yield* flush(false);
  }
  yield* flush(true);
  if (buffer.length > 0) yield { bytes: buffer, at: clock.elapsedMs };
}

/** Yields the whole packets, and the data between them, which has no time stamp. */
function* packetsIn(
  bytes: Uint8Array,
  format: PacketFormat,
): Generator<{ readonly length: number; readonly stamp: number | undefined }> {
  for (const { bytes: packet, isPacket } of splitLoggedPackets(bytes, format))
    yield { length: packet.length, stamp: isPacket ? format.timeOf(packet) : undefined };
}

function readFirstStamps(bytes: Uint8Array, format: PacketFormat): number[] {
  const stamps = packetsIn(bytes, format).flatMap(({ stamp }) => (stamp === undefined ? [] : [stamp]));
  return stamps.take(lookaheadStamps).toArray();
}

/** Video with a start code before each unit (H.264 and H.265, annex B): by itself, or in MPEG-TS (ISO 13818-1). */
import { concatBytes } from "../../../bytes.ts";
import type { Content } from "../../content.ts";
import { onvifLength, readOnvifMessage } from "../onvif-message.ts";
import { mostBytes, type Video } from "./video.ts";

const startCode = Uint8Array.of(0, 0, 1);
const packetSize = 188;
/** Bytes that are read at once. The first block must have the stream's table of programs. */
const block = 5000 * packetSize;
const streamTypes = new Map<number | undefined, Video["codec"]>([
  [0x1b, "H.264"],
  [0x24, "H.265"],
]);

/** @param head the file's first bytes, which begin with a start code */
export function readElementary(content: Content, head: Uint8Array): Video {
  // H.265 begins with a delimiter, a parameter set or a message. No H.264 stream begins with the same header bytes.
  const [type = 0, layer] = head.subarray(head.indexOf(1) + 1);
  const codec = [0x40, 0x42, 0x46, 0x4e].includes(type) && layer === 1 ? "H.265" : "H.264";
  return { codec, units: unitsOf(blocksOf(content), codec) };
}

/** Undefined when the stream's first program has no H.264 or H.265 video. */
export async function readTransportStream(content: Content): Promise<Video | undefined> {
  const packets = [...packetsIn(await content.read(0, Math.min(block, content.size)))];
  const section = (id: number | undefined): Uint8Array => {
    const payload = packets.find((one) => one.id === id && one.isStart)?.payload ?? new Uint8Array();
    const table = payload.subarray(1 + (payload[0] ?? 0));
    return table.subarray(8, 3 + (pair(table, 1) & 0xfff) - 4); // without its header and checksum
  };
  const programs = section(0); // §2.4.4.3; program 0 is the network's table
  const streams = section(pair(programs, pair(programs, 0) === 0 ? 6 : 2) & 0x1fff); // §2.4.4.8
  for (let at = 4 + (pair(streams, 2) & 0xfff); at + 5 <= streams.length; at += 5 + (pair(streams, at + 3) & 0xfff)) {
    const codec = streamTypes.get(streams[at]);
    if (codec !== undefined)
      return { codec, units: unitsOf(payloadsOf(content, pair(streams, at + 1) & 0x1fff), codec) };
  }
  return undefined;
}

async function* blocksOf(content: Content): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < content.size; at += block) yield await content.read(at, Math.min(at + block, content.size));
}

/** §2.4.3.2 */
function* packetsIn(bytes: Uint8Array): Generator<{ id: number; isStart: boolean; payload: Uint8Array }> {
  for (let at = 0; at + packetSize <= bytes.length; at += packetSize) {
    const [sync, high = 0, , control = 0, adaptation = 0] = bytes.subarray(at, at + 5);
    if (sync !== 0x47 || (control & 0x10) === 0) continue;
    const payload = bytes.subarray(at + (control & 0x20 ? 5 + adaptation : 4), at + packetSize);
    yield { id: pair(bytes, at + 1) & 0x1fff, isStart: (high & 0x40) !== 0, payload };
  }
}

/** One stream's bytes, without the header at the start of each frame (§2.4.3.6). */
async function* payloadsOf(content: Content, stream: number): AsyncGenerator<Uint8Array> {
  for await (const bytes of blocksOf(content)) {
    const own = [...packetsIn(bytes)].filter(({ id }) => id === stream);
    yield concatBytes(...own.map(({ isStart, payload }) => payload.subarray(isStart ? 9 + (payload[8] ?? 0) : 0)));
  }
}

/**
 * ONVIF's own signer writes messages without escapes, so they can contain what looks like a start code. The pieces of
 * such a message are joined again, but only if it is signed: otherwise it could hide frames that a player shows.
 */
async function* unitsOf(blocks: AsyncIterable<Uint8Array>, codec: Video["codec"]): AsyncGenerator<Uint8Array> {
  const header = codec === "H.264" ? 1 : 2;
  let pieces: Uint8Array[] = [];
  let lacking = 0;
  for await (const piece of piecesOf(blocks)) {
    lacking = (pieces.length === 0 ? onvifLength(piece, header) : lacking - startCode.length) - piece.length;
    pieces.push(piece);
    if (lacking > 0) continue;
    const whole = pieces.length > 1 && concatBytes(...pieces.flatMap((one) => [startCode, one]).slice(1));
    yield* whole && readOnvifMessage(whole, header)?.signature ? [whole] : pieces;
    pieces = [];
  }
  yield* pieces;
}

/** The bytes between start codes, with the zeros that may precede the next one. */
async function* piecesOf(blocks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let rest: Uint8Array = new Uint8Array();
  let isInUnit = false;
  for await (const more of blocks) {
    const bytes = concatBytes(rest, more);
    let from = 0;
    for (let at = bytes.indexOf(1, rest.length); at >= 0; at = bytes.indexOf(1, at + 1)) {
      if (at - 2 < from || bytes[at - 1] !== 0 || bytes[at - 2] !== 0) continue;
      if (isInUnit) yield bytes.subarray(from, at - 2);
      [from, isInUnit] = [at + 1, true];
    }
    rest = bytes.subarray(from);
    if (rest.length > mostBytes) {
      yield rest; // an oversized unit is cut off here, so its hash is wrong and it counts as changed
      [rest, isInUnit] = [new Uint8Array(), false];
    }
  }
  if (isInUnit) yield rest;
}

function pair(bytes: Uint8Array, at: number): number {
  return (bytes[at] ?? 0) * 256 + (bytes[at + 1] ?? 0);
}

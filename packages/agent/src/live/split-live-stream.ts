/** Splits a live byte stream into what is written or dropped whole: a video's units, lines, or a log's packets. */
import { splitLoggedPackets } from "@attestry/core/internal/media";
import type { SourceChunk } from "../segmenter.ts";
import { type ByteReader, createByteReader } from "../sources/byte-reader.ts";
import { packetFormatOf } from "../sources/packets.ts";
import { detectContentKind } from "../sources/peek-stream.ts";
import type { ParsedUnit, StreamUnit } from "../timeline/stream-unit.ts";
import { createPictureFollower } from "./follow-picture.ts";
import { readMatroskaUnits } from "./matroska-units.ts";
import { type Mp4UnitOptions, readMp4Units } from "./mp4-units.ts";
import { readTransportUnits } from "./transport-units.ts";

export interface LiveStreamOptions extends Mp4UnitOptions {
  /** Aborted when the input is cut off. */
  readonly stop?: AbortSignal | undefined;
  /** Called with true when the picture stops while other tracks go on, and with false when it is back. */
  onPictureOutage?(isOutage: boolean): void;
}

/** A line or packet that is longer than this many bytes is written in pieces. */
const maxHeldBytes = 1024 * 1024;

export async function* splitLiveStream(
  chunks: AsyncIterable<SourceChunk>,
  options: LiveStreamOptions = {},
): AsyncGenerator<SourceChunk> {
  const reader = createByteReader(chunks);
  const follower = createPictureFollower(options.onPictureOutage);
  const toChunk = (unit: StreamUnit): SourceChunk => ({ bytes: new Uint8Array(), unit });
  for await (const piece of readPieces(reader, await reader.peek(1), options)) {
    if (piece instanceof Uint8Array) yield* [...follower.end().map(toChunk), { bytes: piece }];
    else yield* follower.add(piece).map(toChunk);
  }
  yield* follower.end().map(toChunk);
}

function readPieces(
  reader: ByteReader,
  head: Uint8Array,
  options: LiveStreamOptions,
): AsyncIterable<ParsedUnit | Uint8Array> {
  const { extension } = detectContentKind(head);
  const isCut = (): boolean => options.stop?.aborted === true;
  if (extension === ".mp4") return readMp4Units(reader, options);
  if (extension !== "" && options.separateTracks) options.onInseparable?.();
  if (extension === ".ts") return readTransportUnits(reader, isCut);
  if (extension === ".mkv") return readMatroskaUnits(reader);
  const format = packetFormatOf(head, "");
  if (format !== undefined)
    return readWhole(reader, isCut, (bytes) =>
      [...splitLoggedPackets(bytes, format)].reduce((sum, piece) => sum + piece.bytes.length, 0),
    );
  // Half a line can still be read, unlike half a packet, so it is kept when the input is cut off.
  const dropsRest = (): boolean => false;
  return isText(head) ? readWhole(reader, dropsRest, (bytes) => bytes.lastIndexOf(10) + 1) : reader.rest();
}

/** Whether the bytes have no control characters, except those of white space and of a terminal's colors. */
export function isText(head: Uint8Array): boolean {
  return head.subarray(0, 4096).every((byte) => byte >= 32 || (byte >= 9 && byte <= 13) || byte === 27);
}

/**
 * Nothing is held back before the first line or packet has ended, since the content may have none.
 * @param wholeLengthOf the length of the whole lines or packets with which the bytes begin
 */
async function* readWhole(
  reader: ByteReader,
  dropsRest: () => boolean,
  wholeLengthOf: (bytes: Uint8Array) => number,
): AsyncGenerator<Uint8Array> {
  for (let [heldLength, isDivided] = [0, false]; ;) {
    const bytes = await reader.peek(heldLength + 1);
    if (bytes.length === heldLength) return dropsRest() ? undefined : yield* reader.rest();
    const wholeLength = wholeLengthOf(bytes);
    isDivided ||= wholeLength > 0;
    const length = wholeLength || (isDivided && bytes.length <= maxHeldBytes ? 0 : bytes.length);
    heldLength = bytes.length - length;
    if (length > 0) yield reader.take(length);
  }
}

/** Most cameras write an MP4's index after its frames, where a program that reads from a pipe finds it too late. */
import { AttestryError, type Content } from "@attestry/core";
import {
  boundedReaderOf,
  boxAt,
  boxesIn,
  encodeBox,
  ifReadableAsync,
  readBoxBody,
  readTopLevelBoxes,
} from "@attestry/core/internal/media";
import { bytesOf } from "./scratch-file.ts";

/** Returns a function that yields the file with its index before its frames. @throws USAGE_FILE */
export async function withIndexFirst(content: Content): Promise<() => AsyncGenerator<Uint8Array>> {
  const read = boundedReaderOf(content);
  const slice = (from: number, to: number) =>
    bytesOf({ size: to - from, read: (start, end) => content.read(from + start, from + end) });
  let framesStart: number | undefined;
  for await (const box of readTopLevelBoxes(read, 0)) {
    if (box.type === "mdat") framesStart ??= box.start;
    if (box.type !== "moov") continue;
    const start = framesStart;
    const body = start === undefined ? undefined : await ifReadableAsync(() => readBoxBody(read, box));
    if (start === undefined || body === undefined) break;
    const index = encodeBox("moov", body);
    shiftChunkOffsets(index.subarray(8), (offset) => (offset < box.start ? offset + index.length : offset));
    return async function* () {
      yield* slice(0, start);
      yield index;
      yield* slice(start, box.start);
      yield* slice(box.end, content.size);
    };
  }
  return () => bytesOf(content);
}

/** ISO 14496-12 §8.7.5 */
function shiftChunkOffsets(movie: Uint8Array, shift: (offset: number) => number): void {
  for (const track of boxesIn(movie).filter(({ type }) => type === "trak"))
    for (const { type, body } of boxesIn(boxAt(track.body, "mdia/minf/stbl") ?? new Uint8Array())) {
      const table = Buffer.from(body.buffer, body.byteOffset, body.length);
      for (let at = 8; type === "co64" && at + 8 <= table.length; at += 8)
        table.writeBigUInt64BE(BigInt.asUintN(64, BigInt(shift(Number(table.readBigUInt64BE(at))))), at);
      for (let at = 8; type === "stco" && at + 4 <= table.length; at += 4) {
        const offset = shift(table.readUInt32BE(at));
        if (offset >= 2 ** 32)
          throw new AttestryError("USAGE_FILE", "It is too near to 4 GB to be converted.", {
            data: { problem: "too_large" },
          });
        table.writeUInt32BE(offset, at);
      }
    }
}

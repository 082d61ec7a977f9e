/**
 * The interface shared by the writers of MP4 and of transport streams.
 *
 * A writer's output must never change, since verifiers rebuild existing clips with it (matches-writer-output.ts).
 */
import { concatBytes } from "../bytes.ts";
import type { Frame } from "./media.ts";

/**
 * Writes a video in two passes over the same frames, since a frame's decoding time depends on later ones. Times are in
 * the ticks of the frame's track, may have fractions, and start at 0.
 */
export interface VideoWriter {
  /** The first pass. */
  planFrame(frame: Frame): void;
  /** Ends the first pass, and returns the bytes before the first frame. Call it once: it frees the plan. */
  encodeHeader(): readonly Uint8Array[];
  /** The second pass. */
  write(frame: Frame): readonly Uint8Array[];
  /** The file's own time, in milliseconds, at which it shows time 0. */
  readonly startMs: number;
}

/** Yields the file in pieces of about a mebibyte. @param writer has planned the same frames */
export async function* writeFrames(writer: VideoWriter, frames: AsyncIterable<Frame>): AsyncGenerator<Uint8Array> {
  const chunks = [concatBytes(...writer.encodeHeader())];
  let length = 0;
  for await (const frame of frames) {
    const bytes = concatBytes(...writer.write(frame));
    chunks.push(bytes);
    length += bytes.length;
    if (length < 2 ** 20 && chunks.length < 4096) continue;
    yield takeAll(chunks);
    length = 0;
  }
  yield takeAll(chunks);
}

/** Joins the chunks and empties the list, so that they are not held while a slow reader has the piece. */
const takeAll = (chunks: Uint8Array[]): Uint8Array => concatBytes(...chunks.splice(0));

/**
 * When to decode each frame of a track: at the display times in ascending order, all moved just early enough that no
 * frame is decoded after it is due.
 * @param displayTimes the frames' times, in decoding order
 */
export function computeDecodingTimes(displayTimes: readonly number[]): number[] {
  const sorted = displayTimes.toSorted((a, b) => a - b);
  const lead = sorted.reduce((max, time, index) => Math.max(max, time - (displayTimes[index] as number)), 0);
  return sorted.map((time) => time - lead);
}

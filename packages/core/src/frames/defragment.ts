/**
 * Writes a fragmented MP4 again as an ordinary one, with its index first. Unlike a clip, it neither hashes the frames nor
 * groups them into runs, so it keeps nothing of a frame but its entry in the new index.
 */

import { boundedReaderOf, type Frame } from "../media/media.ts";
import type { Mp4 } from "../media/mp4.ts";
import { parseVideo } from "../media/open-video.ts";
import { type VideoWriter, writeFrames } from "../media/video-writer.ts";
import { createMp4Writer } from "../media/write-mp4.ts";
import type { Content } from "../recording/random-access-content.ts";

/**
 * Returns a function that yields the file, which begins at its first picture. Undefined if it is damaged or empty.
 * @param content from our own encoder, which does not reorder pictures
 */
export async function defragment(content: Content): Promise<(() => AsyncGenerator<Uint8Array>) | undefined> {
  const video = await parseVideo(boundedReaderOf(content));
  if (video?.container !== "mp4") return undefined;
  const originMs = await findOriginMs(video);
  if (originMs === undefined) return undefined;
  const plan = async (): Promise<VideoWriter> => {
    const writer = createMp4Writer(video, false);
    for await (const frame of readFramesFrom(video, originMs)) writer.planFrame(frame);
    return writer;
  };
  let plannedWriter: VideoWriter | undefined = await plan();
  if (video.flaws.isDamaged) return undefined;
  return async function* () {
    const writer = plannedWriter ?? (await plan());
    plannedWriter = undefined;
    yield* writeFrames(writer, readFramesFrom(video, originMs));
  };
}

/** When the first picture is shown, or without pictures the first sound. Undefined if there is no frame. */
async function findOriginMs({ tracks, frames }: Mp4): Promise<number | undefined> {
  let soundMs: number | undefined;
  for await (const batch of frames())
    for (const { track, time } of batch) {
      const { kind, timescale = 1 } = tracks[track] ?? {};
      const timeMs = Math.max(0, (1000 * time) / timescale);
      if (kind === "picture") return timeMs;
      soundMs ??= timeMs;
    }
  return soundMs;
}

async function* readFramesFrom({ tracks, frames }: Mp4, originMs: number): AsyncGenerator<Frame> {
  for await (const batch of frames())
    for (const frame of batch)
      yield { ...frame, time: frame.time - (originMs * (tracks[frame.track]?.timescale ?? 0)) / 1000 };
}

/** Reads a camera as a video that plays as it was filmed. Only times are changed, and no picture or sound. */

import { readHeaderTracks } from "../live/retime-mp4.ts";
import type { SourceChunk } from "../segmenter.ts";
import { createByteReader } from "../sources/byte-reader.ts";
import { type FfmpegStream, isRtspAddress, isTransportStreamAddress, openStream } from "../sources/ffmpeg.ts";
import { type PeekedStream, peekStream } from "../sources/peek-stream.ts";
import { createArrivalClock } from "./arrival-clock.ts";
import { createCameraClock, type FrameClock, toleranceMs } from "./camera-clock.ts";
import { canPassTimeStamps, type Frame, openFrames, readFrames, readHeader } from "./read-frames.ts";
import { createFragmentWriter, type FragmentLayout, type FragmentWriter } from "./write-fragments.ts";

export interface CameraStream extends PeekedStream, Pick<FfmpegStream, "ended" | "hasDuration"> {
  /** True for live MJPEG, and for RTSP with ffmpeg 4.4 or later. */
  readonly hasCheckedTimes: boolean;
}

/** Each frame waits this long, because the frames after it show whether it was late, and whether B-frames follow. */
const lookaheadMs = 1000;
const maxWaitingFrames = 4096;
/** ffmpeg's names for MJPEG, which has no time stamps. ffmpeg makes up 25 pictures a second. */
const formatsWithoutStamps: ReadonlySet<string | undefined> = new Set(["mpjpeg", "mjpeg", "jpeg_pipe"]);

/** Resolves when the first bytes have arrived, or ffmpeg has ended. @throws USAGE when there is no ffmpeg */
export async function openCamera(address: string, layout: FragmentLayout, stop: AbortSignal): Promise<CameraStream> {
  const elapsed = (): number => performance.now();
  const { timeOf, ...stream } = await connectCamera(address, layout, stop, elapsed);
  if (timeOf === undefined) return { ...stream, hasCheckedTimes: false };

  async function* retime(clock: FrameClock): AsyncGenerator<SourceChunk> {
    const reader = createByteReader(stream.pieces);
    const header = await readHeader(reader);
    yield { bytes: header };
    const tracks = readHeaderTracks(header);
    yield* retimeFrames(readFrames(reader, tracks, elapsed), clock, createFragmentWriter(tracks, layout), elapsed);
  }
  return { ...stream, pieces: retime(timeOf), hasCheckedTimes: true };
}

/**
 * Starts ffmpeg, and chooses the clock for its frames. RTSP's time stamps follow the camera's time of day, and MJPEG has
 * none. Other formats count the time since their start, so they need no clock.
 * @param elapsed the monotonic clock, in milliseconds
 */
export async function connectCamera(
  address: string,
  { fragmentMs, separateTracks }: FragmentLayout,
  stop: AbortSignal,
  elapsed: () => number,
): Promise<FfmpegStream & PeekedStream & { readonly timeOf: FrameClock | undefined }> {
  const passesStamps = isRtspAddress(address) && (await canPassTimeStamps());
  const openedAtMs = elapsed();
  const opening = passesStamps
    ? openFrames(address, stop)
    : openStream(address, fragmentMs / 1000, stop, separateTracks);
  const ffmpeg = await opening;
  const stream = { ...ffmpeg, ...(await peekStream(ffmpeg.output, stop)) };

  const format = await stream.format;
  if (passesStamps) return { ...stream, timeOf: createCameraClock(stream.hasDuration() ? undefined : openedAtMs) };

  // Each picture of MJPEG is a key frame, so it has a fragment of its own.
  const isLiveMjpeg =
    formatsWithoutStamps.has(format) && !isTransportStreamAddress(address) && !/^file:/i.test(address);
  return { ...stream, timeOf: isLiveMjpeg ? createArrivalClock() : undefined };
}

/**
 * Packs the frames into fragments, at the times that `timeOf` gives them.
 * @param elapsed the monotonic clock, in milliseconds
 */
export async function* retimeFrames(
  frames: AsyncIterable<Frame>,
  timeOf: FrameClock,
  writer: FragmentWriter,
  elapsed: () => number,
): AsyncGenerator<SourceChunk> {
  const waiting: Frame[] = [];

  function* writeWhile(isReady: (frame: Frame) => boolean): Generator<SourceChunk> {
    while (waiting[0] !== undefined && isReady(waiting[0])) {
      const [frame] = waiting.splice(indexOfNext(waiting), 1) as [Frame];
      const timeMs = timeOf(frame, () => waiting.filter(({ track }) => track === frame.track));
      for (const bytes of writer.add({ ...frame, timeMs })) yield { bytes };
    }
  }

  for await (const frame of frames) {
    waiting.push(frame);
    yield* writeWhile(({ arrivedMs }) => elapsed() - arrivedMs >= lookaheadMs || waiting.length > maxWaitingFrames);
  }
  yield* writeWhile(() => true);
  for (const bytes of writer.end()) yield { bytes };
}

/** After an outage, ffmpeg may deliver one track's last frames when another track has already resumed. They go first. */
function indexOfNext(waiting: readonly Frame[]): number {
  const hasJumped = (frame: Frame | undefined): boolean => frame !== undefined && frame.stepMs > toleranceMs;
  if (!hasJumped(waiting[0])) return 0;

  const otherJump = waiting.find((frame) => hasJumped(frame) && frame.track !== waiting[0]?.track);
  const index = waiting.findIndex(({ track }) => track === otherJump?.track);
  return index < 0 || hasJumped(waiting[index]) ? 0 : index;
}

/** Has ffmpeg pass on a camera's frames one by one, each with the camera's own time stamp, and reads them. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { AttestryError } from "@attestry/core";
import { boxAt, fragmentBoxTypes, parseTrackFragments, type TrackFragment } from "@attestry/core/internal/media";
import type { HeaderTrack } from "../live/retime-mp4.ts";
import { type ByteReader, peekBoxHeader } from "../sources/byte-reader.ts";
import { type FfmpegStream, missingFfmpegError, mp4Args, quickStartArgs, runFfmpeg } from "../sources/ffmpeg.ts";

/** A picture, or a packet of sound. */
export interface Frame {
  readonly track: HeaderTrack;
  /** When it is shown. */
  readonly timeMs: number;
  /** When it reached the recorder, by the monotonic clock. */
  readonly arrivedMs: number;
  /** How far its time stamp is from the previous one of its track. */
  readonly stepMs: number;
  readonly isKey: boolean;
  readonly bytes: Uint8Array;
}

/** A time stamp must fit into the 31 bits of a composition offset, so it starts again from zero after this time. */
const periodMs = 10_000_000;

/** Whether ffmpeg has the filter `setts`, which came with version 4.4. @throws USAGE when there is no ffmpeg */
export async function canPassTimeStamps(): Promise<boolean> {
  const { stdout } = await promisify(execFile)("ffmpeg", ["-bsfs"]).catch((cause: unknown) => {
    throw missingFfmpegError(cause);
  });
  return /^setts\s*$/m.test(stdout);
}

/**
 * Starts an MP4 whose fragments have at most one frame of each track.
 *
 * ffmpeg overwrites time stamps that go back. So the camera's stamps travel in the frames' composition offsets, and the
 * decoding times only count the frames. The step between two decoding times must exceed any frame's duration. The step
 * is larger for sound, so that ffmpeg never holds a picture back until more sound has arrived.
 *
 * Use it only for RTSP, whose pictures have 90,000 ticks a second like this MP4. For other rates, ffmpeg 5.1 may give the
 * filter the input's `TB` together with stamps in the output's ticks.
 */
export function openFrames(address: string, stop: AbortSignal): Promise<FfmpegStream> {
  // ffmpeg 4.4 allows no comma here, so there is no `if` and no `mod`. A missing PTS is -2^63.
  const [stamp, period] = ["(PTS*sgn(PTS+2^63)+DTS*not(PTS+2^63))", `(${periodMs / 1000}/TB)`];
  const remainder = `${stamp}-${period}*floor(${stamp}/${period})`;
  const filter = (seconds: number): string => `setts=dts=N*ceil(${seconds}/TB):pts=N*ceil(${seconds}/TB)+${remainder}`;
  const inputArgs = ["-copyts", "-correct_ts_overflow", "0", ...quickStartArgs];
  const timeArgs = ["-bsf:v", filter(30), "-bsf:a", filter(3000), "-video_track_timescale", "90000"];
  const fragmentArgs = ["-frag_duration", "1", "-movflags", "+empty_moov+default_base_moof+skip_trailer"];
  return runFfmpeg(address, inputArgs, [...mp4Args, ...timeArgs, ...fragmentArgs], stop);
}

/** Takes the boxes before the first fragment. */
export async function readHeader(reader: ByteReader): Promise<Uint8Array> {
  const boxes: Uint8Array[] = [];
  for (let box = await peekBox(reader); box && !fragmentBoxTypes.has(box.type); box = await peekBox(reader))
    boxes.push(reader.take(box.length));
  return Buffer.concat(boxes);
}

/** Yields the frames after the header, in the order of decoding. A torn last frame is dropped. */
export async function* readFrames(
  reader: ByteReader,
  tracks: readonly HeaderTrack[],
  elapsed: () => number,
): AsyncGenerator<Frame> {
  const latestByTrack = new Map<HeaderTrack, number>();
  let movieFragment: Uint8Array = new Uint8Array();
  let writtenAtMs = elapsed();
  for (let box = await peekBox(reader); box !== undefined; box = await peekBox(reader)) {
    const bytes = reader.take(box.length);
    if (box.type === "moof") movieFragment = bytes;
    if (box.type !== "mdat") continue;

    // ffmpeg writes a fragment when the next frame arrives. So a single track's frame arrived one fragment earlier.
    const arrivedMs = tracks.length === 1 ? writtenAtMs : elapsed();
    writtenAtMs = elapsed();
    for (const { track, sample } of samplesOf(movieFragment, tracks)) {
      const previousMs = latestByTrack.get(track) ?? latestByTrack.values().next().value ?? 0;
      const timeMs = unwrap((1000 * sample.compositionOffset) / track.timescale, previousMs);
      latestByTrack.set(track, timeMs);

      const start = sample.offset - movieFragment.length;
      const data = bytes.subarray(start, start + sample.size);
      yield { track, timeMs, arrivedMs, stepMs: Math.abs(timeMs - previousMs), isKey: sample.isSync, bytes: data };
    }
  }
}

/** Waits until the next box has arrived whole; undefined at the stream's end. */
async function peekBox(reader: ByteReader): Promise<{ readonly type: string; readonly length: number } | undefined> {
  const box = await peekBoxHeader(reader);
  return box !== undefined && (await reader.peek(box.length)).length >= box.length ? box : undefined;
}

function samplesOf(movieFragment: Uint8Array, tracks: readonly HeaderTrack[]): TrackSample[] {
  const fragments = parseTrackFragments(boxAt(movieFragment, "moof") ?? new Uint8Array(), tracks);
  if (fragments === undefined) throw new AttestryError("FATAL_INTERNAL", "ffmpeg wrote a fragment that is malformed.");
  return tracks.flatMap((track) =>
    fragments.flatMap(({ id, runs }) => (id === track.id ? runs.flat().map((sample) => ({ track, sample })) : [])),
  );
}

interface TrackSample {
  readonly track: HeaderTrack;
  readonly sample: TrackFragment["runs"][number][number];
}

/** A time stamp starts again from zero after each period. The result is the time nearest to the previous one. */
function unwrap(stampMs: number, previousMs: number): number {
  return stampMs + periodMs * Math.round((previousMs - stampMs) / periodMs);
}

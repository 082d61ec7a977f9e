/** Packs timed frames into the fragments of an MP4 (ISO 14496-12 §8.8). */
import { encodeBox, encodeUintsBE } from "@attestry/core/internal/media";
import type { HeaderTrack } from "../live/retime-mp4.ts";
import { minGapMs } from "../timeline/stream-unit.ts";
import type { Frame } from "./read-frames.ts";
import { paceAfter, type TrackPace } from "./track-pace.ts";

export interface FragmentLayout {
  /** A fragment's length, unless a key frame ends it sooner. */
  readonly fragmentMs: number;
  /** Whether each track has fragments of its own. */
  readonly separateTracks: boolean;
}

export interface FragmentWriter {
  /** Returns the fragments that end before this frame. */
  add(frame: Frame): Uint8Array[];
  end(): Uint8Array[];
}

interface TrackQueue {
  frames: Frame[];
  /** The latest time at which one of its frames is shown, in milliseconds. */
  latestMs: number;
  pace?: TrackPace;
  /** When its last frame is decoded, in ticks. */
  decodedAt: number;
  /** How many ticks before its turn a picture is decoded, so that B-frames are ready in time. */
  delay: number;
}

/** One track's part of a fragment. */
interface Run {
  readonly track: HeaderTrack;
  readonly decodeTime: number;
  /** Four numbers for each frame: duration, size, flags and composition offset (§8.8.8). */
  readonly table: readonly number[];
  readonly data: Uint8Array;
}

/** Sound ends a fragment once it is this many milliseconds ahead of the picture, which has then stopped. */
const maxSoundLeadMs = 1000;
/** §8.8.3.1 */
const sampleFlags = { key: 0x0200_0000, other: 0x0101_0000 };

export function createFragmentWriter(
  tracks: readonly HeaderTrack[],
  { fragmentMs, separateTracks }: FragmentLayout,
): FragmentWriter {
  const queues = new Map<HeaderTrack, TrackQueue>(
    tracks.map((track) => [track, { frames: [], latestMs: 0, decodedAt: -1, delay: 0 }]),
  );
  const pictureTrack = tracks.find(({ handler }) => handler === "vide");
  let fragmentCount = 0;

  function beginsFragment({ track, timeMs, isKey }: Frame, { frames: [first], latestMs }: TrackQueue): boolean {
    if (first === undefined) return false;
    if (timeMs - latestMs >= minGapMs) return true;
    const isDue = timeMs - first.timeMs >= fragmentMs;
    // B-frames stay with the later picture that was sent before them.
    if (track.handler === "vide") return isKey || (isDue && timeMs > latestMs);
    return isDue && timeMs - ((pictureTrack && queues.get(pictureTrack)?.latestMs) ?? 0) > maxSoundLeadMs;
  }

  function flush(next?: Frame): Uint8Array[] {
    const runs = [...queues].flatMap(([track, queue]) =>
      queue.frames.length === 0 ? [] : takeRun(track, queue, next?.track === track ? next.timeMs : undefined),
    );
    const groups = separateTracks ? runs.map((run) => [run]) : [runs];
    return groups.flatMap((group) => (group.length === 0 ? [] : encodeFragment(++fragmentCount, group)));
  }

  return {
    add(frame) {
      const queue = queues.get(frame.track) as TrackQueue;
      queue.pace = paceAfter(queue.pace, frame.timeMs);
      const fragments = beginsFragment(frame, queue) ? flush(frame) : [];
      queue.frames.push(frame);
      queue.latestMs = Math.max(queue.latestMs, frame.timeMs);
      return fragments;
    },
    end: flush,
  };
}

/** Empties the queue. Pictures are decoded at the times at which they are shown, but in ascending order and earlier. */
function takeRun(track: HeaderTrack, queue: TrackQueue, nextMs: number | undefined): Run {
  const frames = queue.frames.splice(0);
  const toTicks = (timeMs: number): number => Math.round((timeMs * track.timescale) / 1000);
  const shownTimes = frames.map(({ timeMs }) => toTicks(timeMs));
  const turns = track.handler === "vide" ? shownTimes.toSorted((a, b) => a - b) : shownTimes;
  queue.delay = Math.max(queue.delay, ...turns.map((turn, index) => turn - (shownTimes[index] as number)));

  const decodeTimes = turns.map((turn) => {
    queue.decodedAt = Math.max(queue.decodedAt + 1, turn - queue.delay);
    return queue.decodedAt;
  });

  // With B-frames, the next frame that is sent is not the next that is shown.
  const isNextShown = nextMs !== undefined && queue.delay === 0 && nextMs - queue.latestMs < minGapMs;
  const endTime = isNextShown ? toTicks(nextMs) : queue.decodedAt + toTicks(queue.pace?.usualMs ?? 0);
  const table = frames.flatMap(({ bytes, isKey }, index) => {
    const decodeTime = decodeTimes[index] as number;
    const duration = Math.max(1, (decodeTimes[index + 1] ?? endTime) - decodeTime);
    const compositionOffset = Math.max(0, (shownTimes[index] as number) - decodeTime);
    return [duration, bytes.length, isKey ? sampleFlags.key : sampleFlags.other, compositionOffset];
  });
  const data = Buffer.concat(frames.map(({ bytes }) => bytes));
  return { track, decodeTime: decodeTimes[0] as number, table, data };
}

function encodeFragment(number: number, runs: readonly Run[]): Uint8Array {
  const words = (...values: readonly number[]): Uint8Array => encodeUintsBE(4, values);

  function encodeMovieFragment(firstDataOffset: number): Uint8Array {
    let nextDataOffset = firstDataOffset;
    const trackFragments = runs.map(({ track, decodeTime, table, data }) => {
      const dataOffset = nextDataOffset;
      nextDataOffset += data.length;
      return encodeBox(
        "traf",
        encodeBox("tfhd", words(0x2_0000, track.id)), // offsets count from the fragment's start
        encodeBox("tfdt", words(0x100_0000), encodeUintsBE(8, [decodeTime])), // version 1: 64 bits
        encodeBox("trun", words(0xf01, table.length / 4, dataOffset), encodeUintsBE(4, table)),
      );
    });
    return encodeBox("moof", encodeBox("mfhd", words(0, number)), ...trackFragments);
  }

  const mediaData = encodeBox("mdat", ...runs.map(({ data }) => data));
  return Buffer.concat([encodeMovieFragment(encodeMovieFragment(0).length + 8), mediaData]);
}

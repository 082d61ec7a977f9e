/** Reads the frames of an MP4 or QuickTime file, ordinary or fragmented (ISO 14496-12). */
import { concatBytes } from "../bytes.ts";
import {
  boxAt,
  boxesIn,
  findSingleBox,
  maxBoxBytes,
  readBoxBody,
  readTopLevelBoxes,
  requireSingleBox,
} from "./boxes.ts";
import {
  type Frame,
  type FramePayload,
  type Interval,
  type Media,
  type MediaFlaws,
  maxFrames,
  maxTracks,
  type ReadRange,
  readUntilDamage,
  UnreadableError,
} from "./media.ts";
import { matrixOf } from "./mp4-playback.ts";
import { createFragmentReader, mergeInFileOrder, readTableSamples, type Sample } from "./mp4-samples.ts";
import { type Mp4Options, type Mp4Track, parseTrack } from "./mp4-track.ts";
import { createNalReader, splitByLength } from "./nal.ts";
import { createOverlapFinder, type OverlapFinder } from "./overlap-finder.ts";

export interface Mp4 extends Media<Mp4Track> {
  readonly container: "mp4";
  /** The body of `ftyp`, which old QuickTime files lack. */
  readonly brands: Uint8Array | undefined;
  readonly matrix: Uint8Array;
}

const mebibyte = 1024 * 1024;
/** A frame's objects take far more memory than a small frame's bytes. */
const maxBatchSamples = 256;

/** @throws Unreadable */
export async function openMp4(read: ReadRange, options: Mp4Options = {}): Promise<Mp4> {
  const flaws: MediaFlaws = { isDamaged: false, hasAttachment: false };
  let brands: Uint8Array | undefined;
  for await (const box of readTopLevelBoxes(read, 0)) {
    if (box.type === "ftyp") brands = await readBoxBody(read, box);
    if (box.type !== "moov") continue;
    const movie = await readBoxBody(read, box);
    const header = requireSingleBox(movie, "mvhd");
    const movieExtends = findSingleBox(movie, "mvex");
    const tracks = boxesIn(movie).flatMap(({ type, body }) =>
      type === "trak" ? [parseTrack(body, header, { ...options, isFragmented: movieExtends !== undefined })] : [],
    );
    if (tracks.length > maxTracks || new Set(tracks.map(({ id }) => id)).size < tracks.length) break;
    flaws.hasAttachment = boxAt(boxAt(movie, "udta/meta")?.subarray(4) ?? new Uint8Array(), "ilst/covr") !== undefined;
    async function* readBatches(interval: Interval | undefined): AsyncGenerator<readonly Frame[]> {
      const usedRanges = createOverlapFinder();
      usedRanges.add(box.start, box.end);
      const readFrames = createFrameReader(read, tracks, { flaws, usedRanges }, interval);
      try {
        yield* readFrames(mergeInFileOrder(tracks.map(readTableSamples)));
        const samplesOf = createFragmentReader(tracks, movie);
        for await (const next of readTopLevelBoxes(read, box.end)) {
          if (next.type === "moov") throw new UnreadableError();
          if (next.type !== "moof") continue;
          usedRanges.add(next.start, next.end);
          yield* readFrames(samplesOf(await readBoxBody(read, next), next.start));
        }
      } finally {
        if (usedRanges.hasOverlap() || tracks.some((track) => track.hasDoubtfulSize)) flaws.isInconsistent = true;
      }
    }
    const frames: Media["frames"] = (interval) => readUntilDamage(readBatches(interval), flaws);
    return { container: "mp4", brands, matrix: matrixOf(header), tracks, flaws, frames };
  }
  throw new UnreadableError();
}

/** Returns a function that reads samples, up to a mebibyte at a time. All are added to `usedRanges`, read or not. */
function createFrameReader(
  read: ReadRange,
  tracks: readonly Mp4Track[],
  { flaws, usedRanges }: { readonly flaws: MediaFlaws; readonly usedRanges: OverlapFinder },
  interval: Interval | undefined,
): (samples: Iterable<Sample>) => AsyncGenerator<readonly Frame[]> {
  const decoders = tracks.map(createDecoder);
  let sampleCount = 0;
  let totalBytesRead = 0;
  let furthestOffset = 0;
  const isInInterval = ({ track, time }: Sample): boolean => {
    const { timescale, edit } = tracks[track] as Mp4Track;
    const timeMs = ((time + edit.shift) * 1000) / timescale;
    return interval === undefined || (timeMs >= interval.from && timeMs <= interval.to);
  };
  async function readFrames(batch: readonly Sample[]): Promise<Frame[]> {
    const first = batch[0];
    const last = batch.at(-1);
    if (first === undefined || last === undefined) return [];
    const bytes = await read(first.offset, last.offset + last.size, true);
    if (bytes.length > 0) furthestOffset = Math.max(furthestOffset, first.offset + bytes.length);
    totalBytesRead += Math.max(bytes.length, 4096);
    // Limits the total bytes read, since a crafted index could name the same bytes again and again.
    if (totalBytesRead > 64 * (furthestOffset + mebibyte)) throw new UnreadableError();
    const frames: Frame[] = [];
    for (const sample of batch) {
      const offset = sample.offset - first.offset;
      if (offset + sample.size > bytes.length) flaws.isDamaged = true;
      else decoders[sample.track]?.add(sample, bytes.subarray(offset, offset + sample.size), frames);
    }
    return frames;
  }
  return async function* (samples) {
    let batch: Sample[] = [];
    let start = 0;
    let end = 0;
    for (const sample of samples) {
      sampleCount += 1;
      if (sampleCount > maxFrames || sample.size > maxBoxBytes || sample.offset < 0) throw new UnreadableError();
      usedRanges.add(sample.offset, sample.offset + sample.size);
      if (!isInInterval(sample)) continue;
      const fits = batch.length < maxBatchSamples && sample.offset + sample.size <= start + mebibyte;
      if (batch.length > 0 && (sample.offset < end || !fits)) {
        yield await readFrames(batch);
        batch = [];
      }
      if (batch.length === 0) start = sample.offset;
      batch.push(sample);
      end = sample.offset + sample.size;
    }
    const frames = await readFrames(batch);
    for (const decoder of decoders) decoder.end(frames);
    yield frames;
  };
}

interface Decoder {
  add(sample: Sample, bytes: Uint8Array, frames: Frame[]): void;
  end(frames: Frame[]): void;
}

function createDecoder(
  { kind, codec, settings, lengthSize, edit, pcm, declaredExtent }: Mp4Track,
  track: number,
): Decoder {
  const readUnits = codec === "h264" || codec === "h265" ? createNalReader(codec, settings) : undefined;
  const payloadOf = ({ isSync }: Sample, bytes: Uint8Array): FramePayload =>
    readUnits?.(bytes, splitByLength(bytes, lengthSize)) ?? {
      entryPoint: isSync || kind !== "picture" ? "clean" : "none",
      settings,
      units: [bytes],
    };
  const frameOf = (sample: Sample, bytes: Uint8Array): Frame => {
    const { duration } = sample;
    const time = sample.time + edit.shift;
    // An audio frame that begins before the edit list's range but reaches into it is partly heard, so it is not hidden.
    const isOutside = time + (kind === "picture" ? 0 : Math.max(0, duration - 1)) < edit.from || time >= edit.to;
    const isHidden = isOutside || !sample.hasKnownDescription;
    const { entryPoint, settings: activeSettings, units } = payloadOf(sample, bytes);
    return {
      track,
      time,
      duration,
      entryPoint,
      isHidden,
      settings: activeSettings,
      units,
      endOffset: sample.offset + sample.size,
    };
  };
  if (pcm === undefined) return { add: (sample, bytes, frames) => void frames.push(frameOf(sample, bytes)), end() {} };
  let pending: { readonly sample: Sample; readonly bytes: Uint8Array } | undefined;
  const end = (frames: Frame[]): void => {
    if (pending !== undefined) frames.push(frameOf(pending.sample, pending.bytes));
    pending = undefined;
  };
  return {
    add(piece, bytes, frames) {
      const { time = piece.time, duration = 0 } = pending?.sample ?? {};
      const sample = { ...piece, time, duration: duration + piece.duration };
      pending = { sample, bytes: concatBytes(pending?.bytes ?? new Uint8Array(), bytes) };
      const count = piece.time + piece.duration;
      if (count % pcm.samplesPerFrame === 0 || count === declaredExtent.samples) end(frames);
    },
    end,
  };
}

/** Where an MP4's samples are, and their times: from its tables (ISO 14496-12 §8.6, §8.7) and its fragments (§8.8). */
import { findSingleBox, requireSingleBox } from "./boxes.ts";
import { maxFrames, readUintBE, UnreadableError } from "./media.ts";
import { parseTrackFragments, tracksIn } from "./mp4-fragments.ts";
import type { Mp4Track } from "./mp4-track.ts";

export interface Extent {
  readonly offset: number;
  readonly size: number;
}

export interface Sample extends Extent {
  readonly track: number;
  /** When the sample is shown, in ticks, before the edit list is applied. */
  readonly time: number;
  readonly duration: number;
  readonly isSync: boolean;
  /** Whether it refers to the track's only description (§8.7.4). Players skip a sample that refers to another. */
  readonly hasKnownDescription: boolean;
}

/** The samples of a track's tables. Uncompressed sound comes in pieces that never cross a frame's end. */
export function* readTableSamples(
  { sampleTables, pcm, blocks }: Mp4Track,
  track: number,
): Generator<Sample, undefined> {
  const sizes = requireSingleBox(sampleTables, "stsz");
  const size = readUintBE(sizes, 4, 4);
  const count = readUintBE(sizes, 8, 4);
  const nextDuration = createRunLengthReader(requireSingleBox(sampleTables, "stts"));
  const nextDelay = createRunLengthReader(findSingleBox(sampleTables, "ctts"));
  const syncs = findSingleBox(sampleTables, "stss");
  let sampleIndex = 0;
  let time = 0;
  let syncIndex = 0;
  for (const chunk of chunksOf(sampleTables)) {
    for (let [offset, remaining] = [chunk.offset, chunk.count]; remaining > 0;) {
      if (sampleIndex >= count) throw new UnreadableError();
      const sampleCount = pcm
        ? Math.min(remaining, pcm.samplesPerFrame - (sampleIndex % pcm.samplesPerFrame))
        : (blocks?.samples ?? 1);
      if (sampleCount > remaining) throw new UnreadableError();
      const length = pcm
        ? sampleCount * pcm.bytesPerSample
        : (blocks?.bytes ?? (size || readUintBE(sizes, 12 + 4 * sampleIndex, 4)));
      const duration = pcm || blocks ? sampleCount : nextDuration();
      const isListed =
        syncs && syncIndex < readUintBE(syncs, 4, 4) && readUintBE(syncs, 8 + 4 * syncIndex, 4) === sampleIndex + 1;
      if (isListed) syncIndex += 1;
      const flags = { isSync: isListed ?? true, hasKnownDescription: chunk.description <= 1 };
      yield { track, offset, size: length, time: time + nextDelay(), duration, ...flags };
      offset += length;
      time += duration;
      sampleIndex += sampleCount;
      remaining -= sampleCount;
    }
  }
  if (sampleIndex < count) throw new UnreadableError();
}

/** Only where the samples lie, as the body of `stbl` counts them. @throws UnreadableError */
export function* readTableExtents(tables: Uint8Array): Generator<Extent> {
  const sizes = requireSingleBox(tables, "stsz");
  const fixedSize = readUintBE(sizes, 4, 4);
  const count = Math.min(readUintBE(sizes, 8, 4), 2 * maxFrames);
  let sampleIndex = 0;
  for (const chunk of chunksOf(tables)) {
    for (
      let [offset, remaining] = [chunk.offset, chunk.count];
      remaining > 0 && sampleIndex < count;
      remaining--, sampleIndex++
    ) {
      const size = fixedSize || readUintBE(sizes, 12 + 4 * sampleIndex, 4);
      yield { offset, size };
      offset += size;
    }
  }
}

/**
 * Returns a function that yields the next value of a run-length table (pairs of a count and a signed value). Without a
 * table, that function always returns 0.
 */
function createRunLengthReader(table: Uint8Array | undefined): () => number {
  if (table === undefined) return () => 0;
  let offset = 8;
  let remaining = 0;
  let value = 0;
  return () => {
    for (; remaining === 0; offset += 8) {
      if ((offset - 8) / 8 >= readUintBE(table, 4, 4)) throw new UnreadableError();
      const runLength = readUintBE(table, offset, 4);
      value = readUintBE(table, offset + 4, 4) | 0;
      remaining = runLength;
    }
    remaining -= 1;
    return value;
  };
}

function* chunksOf(tables: Uint8Array): Generator<Record<"offset" | "count" | "description", number>> {
  const offsets32 = findSingleBox(tables, "stco");
  const offsets64 = findSingleBox(tables, "co64");
  const runs = requireSingleBox(tables, "stsc");
  const offsets = offsets32 ?? offsets64;
  const size = offsets32 ? 4 : 8;
  if (offsets === undefined || (offsets32 && offsets64)) throw new UnreadableError();
  let run = 0;
  let count = 0;
  let description = 1;
  for (let chunk = 0; chunk < readUintBE(offsets, 4, 4); chunk++) {
    if (run < readUintBE(runs, 4, 4) && readUintBE(runs, 8 + 12 * run, 4) === chunk + 1) {
      count = readUintBE(runs, 12 + 12 * run, 4);
      description = readUintBE(runs, 16 + 12 * run, 4);
      run++;
    }
    yield { offset: readUintBE(offsets, 8 + size * chunk, size), count, description };
  }
}

/** Merges the samples of several tracks in the order of the file. Each track keeps its own order. */
export function* mergeInFileOrder(tracks: readonly Iterator<Sample, undefined>[]): Generator<Sample> {
  const heads = tracks.map((samples) => samples.next().value);
  for (;;) {
    let first: Sample | undefined;
    for (const head of heads)
      if (head !== undefined && (first === undefined || (head.offset - first.offset || head.size - first.size) < 0))
        first = head;
    if (first === undefined) return;
    yield first;
    const trackIndex = heads.indexOf(first);
    heads[trackIndex] = tracks[trackIndex]?.next().value;
  }
}

/**
 * Returns a function that lists the samples of each `moof` box, given its body and its offset in the file.
 * @param movie the body of `moov`
 */
export function createFragmentReader(
  tracks: readonly Mp4Track[],
  movie: Uint8Array,
): (body: Uint8Array, start: number) => Generator<Sample> {
  const fragmentedTracks = tracksIn(movie).filter(({ defaults }) => defaults.length > 0);
  const ends = tracks.map(({ sampleTables }) => totalTicksOf(requireSingleBox(sampleTables, "stts")));
  return (body, start) => {
    const samples = tracks.map((): Sample[] => []);
    const fragments = parseTrackFragments(body, fragmentedTracks, start);
    if (fragments === undefined) throw new UnreadableError();
    for (const { id, startTime, descriptionIndex, runs } of fragments) {
      if (!fragmentedTracks.some((candidate) => candidate.id === id)) throw new UnreadableError();
      const track = tracks.findIndex((candidate) => candidate.id === id);
      let time = startTime ?? (ends[track] as number);
      for (const { compositionOffset, ...sample } of runs.flat()) {
        samples[track]?.push({
          ...sample,
          track,
          time: time + compositionOffset,
          hasKnownDescription: descriptionIndex <= 1,
        });
        time += sample.duration;
      }
      ends[track] = time;
    }
    return mergeInFileOrder(samples.map((list) => list.values()));
  };
}

function totalTicksOf(durations: Uint8Array): number {
  let ticks = 0;
  for (let offset = 8; offset < 8 + 8 * readUintBE(durations, 4, 4); offset += 8)
    ticks += readUintBE(durations, offset, 4) * readUintBE(durations, offset + 4, 4);
  return ticks;
}

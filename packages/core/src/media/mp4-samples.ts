/** Where an MP4's samples are, and their times: from its tables (ISO 14496-12 §8.6, §8.7) and its fragments (§8.8). */
import { boxesIn } from "./boxes.ts";
import { numberAt, Unreadable } from "./media.ts";
import { type Mp4Track, onlyBox, optionalBox } from "./mp4-track.ts";

export interface Sample {
  readonly track: number;
  readonly offset: number;
  readonly size: number;
  /** When the sample is shown, in ticks, before the edit list is applied. */
  readonly time: number;
  readonly duration: number;
  readonly isSync: boolean;
  /** Whether it refers to the track's only description (§8.7.4). Players skip a sample that refers to another. */
  readonly isDescribed: boolean;
}

/** The samples of a track's tables. Uncompressed sound comes in pieces that never cross a frame's end. */
export function* tableSamples({ tables, pcm, blocks }: Mp4Track, track: number): Generator<Sample, undefined> {
  const sizes = onlyBox(tables, "stsz");
  const [size, count] = [numberAt(sizes, 4, 4), numberAt(sizes, 8, 4)];
  const [nextDuration, nextDelay] = [runsOf(onlyBox(tables, "stts")), runsOf(optionalBox(tables, "ctts"))];
  const syncs = optionalBox(tables, "stss");
  let [number, time, sync] = [0, 0, 0];
  for (const chunk of chunksOf(tables)) {
    for (let [offset, left] = [chunk.offset, chunk.count]; left > 0; ) {
      if (number >= count) throw new Unreadable();
      const taken = pcm ? Math.min(left, pcm.samplesPerFrame - (number % pcm.samplesPerFrame)) : (blocks?.samples ?? 1);
      if (taken > left) throw new Unreadable();
      const length = pcm
        ? taken * pcm.bytesPerSample
        : (blocks?.bytes ?? (size || numberAt(sizes, 12 + 4 * number, 4)));
      const duration = pcm || blocks ? taken : nextDuration();
      const isListed = syncs && sync < numberAt(syncs, 4, 4) && numberAt(syncs, 8 + 4 * sync, 4) === number + 1;
      if (isListed) sync += 1;
      const marks = { isSync: isListed ?? true, isDescribed: chunk.description <= 1 };
      yield { track, offset, size: length, time: time + nextDelay(), duration, ...marks };
      offset += length;
      time += duration;
      number += taken;
      left -= taken;
    }
  }
  if (number < count) throw new Unreadable();
}

/**
 * Returns a function that yields the next value of a run-length table (pairs of a count and a signed value). Without a
 * table, that function always returns 0.
 */
function runsOf(table: Uint8Array | undefined): () => number {
  if (table === undefined) return () => 0;
  let [at, left, value] = [8, 0, 0];
  return () => {
    for (; left === 0; at += 8) {
      if ((at - 8) / 8 >= numberAt(table, 4, 4)) throw new Unreadable();
      [left, value] = [numberAt(table, at, 4), numberAt(table, at + 4, 4) | 0];
    }
    left -= 1;
    return value;
  };
}

function* chunksOf(tables: Uint8Array): Generator<Record<"offset" | "count" | "description", number>> {
  const [short, long, runs] = [optionalBox(tables, "stco"), optionalBox(tables, "co64"), onlyBox(tables, "stsc")];
  const [offsets, size] = [short ?? long, short ? 4 : 8];
  if (offsets === undefined || (short && long)) throw new Unreadable();
  let [run, count, description] = [0, 0, 1];
  for (let chunk = 0; chunk < numberAt(offsets, 4, 4); chunk++) {
    if (run < numberAt(runs, 4, 4) && numberAt(runs, 8 + 12 * run, 4) === chunk + 1)
      [count, description] = [numberAt(runs, 12 + 12 * run, 4), numberAt(runs, 16 + 12 * run++, 4)];
    yield { offset: numberAt(offsets, 8 + size * chunk, size), count, description };
  }
}

/** Merges the samples of several tracks in the order of the file. Each track keeps its own order. */
export function* inFileOrder(tracks: readonly Iterator<Sample, undefined>[]): Generator<Sample> {
  const heads = tracks.map((samples) => samples.next().value);
  for (;;) {
    let first: Sample | undefined;
    for (const head of heads)
      if (head !== undefined && (first === undefined || (head.offset - first.offset || head.size - first.size) < 0))
        first = head;
    if (first === undefined) return;
    yield first;
    const at = heads.indexOf(first);
    heads[at] = tracks[at]?.next().value;
  }
}

const maxFragmentSamples = 1_000_000;

/**
 * Returns a function that lists the samples of each `moof` box, given its body and its offset in the file.
 * @param extension the body of `mvex`
 */
export function createFragmentReader(
  tracks: readonly Mp4Track[],
  extension: Uint8Array,
): (body: Uint8Array, start: number) => Generator<Sample> {
  const usuals = boxesIn(extension).filter(({ type }) => type === "trex");
  const ends = tracks.map(({ tables }) => lengthOf(onlyBox(tables, "stts")));
  return (body, start) => {
    const samples = tracks.map((): Sample[] => []);
    let [offset, total] = [start, 0];
    for (const { type, body: fragment } of boxesIn(body)) {
      if (type !== "traf") continue;
      const header = fieldsOf(onlyBox(fragment, "tfhd"));
      const id = header.next();
      const track = tracks.findIndex((one) => one.id === id);
      const usual = usuals.find((box) => numberAt(box.body, 4, 4) === id)?.body;
      if (track < 0 || usual === undefined) throw new Unreadable();
      // §8.8.7.1: an offset in the file, the start of this box, or the end of the previous track's data.
      const base = header.optional(1, 8) ?? (header.flags & 0x2_0000 ? start : offset);
      const isDescribed = (header.optional(2) ?? numberAt(usual, 8, 4)) <= 1;
      const [duration, size, flags] = [8, 16, 32].map(
        (flag, at) => header.optional(flag) ?? numberAt(usual, 12 + 4 * at, 4),
      );
      const begins = optionalBox(fragment, "tfdt");
      let time = begins === undefined ? (ends[track] as number) : numberAt(begins, 4, begins[0] === 1 ? 8 : 4);
      offset = base;
      for (const run of boxesIn(fragment).flatMap((box) => (box.type === "trun" ? [fieldsOf(box.body)] : []))) {
        const [count, distance, firstFlags] = [run.next(), run.optional(1), run.optional(4)];
        total += count;
        if (total > maxFragmentSamples) throw new Unreadable();
        if (distance !== undefined) offset = base + (distance | 0);
        for (let at = 0; at < count; at++) {
          const own = { duration: run.optional(0x100) ?? duration ?? 0, size: run.optional(0x200) ?? size ?? 0 };
          const isSync = !((run.optional(0x400) ?? (at === 0 ? firstFlags : undefined) ?? flags ?? 0) & 0x1_0000);
          const shown = time + ((run.optional(0x800) ?? 0) | 0);
          samples[track]?.push({ track, offset, ...own, time: shown, isSync, isDescribed });
          offset += own.size;
          time += own.duration;
        }
      }
      ends[track] = time;
    }
    return inFileOrder(samples.map((list) => list.values()));
  };
}

function lengthOf(durations: Uint8Array): number {
  let ticks = 0;
  for (let at = 8; at < 8 + 8 * numberAt(durations, 4, 4); at += 8)
    ticks += numberAt(durations, at, 4) * numberAt(durations, at + 4, 4);
  return ticks;
}

interface Fields {
  readonly flags: number;
  next(length?: number): number;
  /** The next field, if the box's flags say that it is there. */
  optional(flag: number, length?: number): number | undefined;
}

function fieldsOf(body: Uint8Array): Fields {
  const flags = numberAt(body, 1, 3);
  let at = 4;
  const next = (length = 4): number => {
    at += length;
    return numberAt(body, at - length, length);
  };
  return { flags, next, optional: (flag, length) => (flags & flag ? next(length) : undefined) };
}

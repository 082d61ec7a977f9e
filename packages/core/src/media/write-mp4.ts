/** Writes frames as an ordinary MP4 or QuickTime file, with the index first and each track described as in its source. */

import { concatBytes } from "../bytes.ts";
import { encodeBox } from "./boxes.ts";
import { encodeUintsBE, type Frame } from "./media.ts";
import type { Mp4 } from "./mp4.ts";
import type { Mp4Track } from "./mp4-track.ts";
import { isSameSettings } from "./nal.ts";
import { computeDecodingTimes, type VideoWriter } from "./video-writer.ts";

/** The frames of one track. Each frame is written as an MP4 chunk of its own. */
interface TrackTable {
  readonly source: Mp4Track;
  /** The factor by which a coarse timescale is multiplied, so that times can be moved by milliseconds. */
  readonly timescaleFactor: number;
  readonly times: number[];
  readonly sizes: number[];
  /** Each frame's offset in bytes, counted from the first frame of the file. */
  readonly offsets: number[];
  /** Numbers of the key frames, from 1. */
  readonly keyFrameNumbers: number[];
  lastDuration: number;
  /** Ticks, if they are not to be computed from the frames. */
  readonly durationTicks: number | undefined;
}

export const movieTimescale = 90_000;

/**
 * @param repeatsSettings whether each key frame gets its parameter sets, which is needed if a track mixes frames from
 *   several encoders
 * @param lengths the ticks to declare for each track. Uncompressed sound that is written again needs this, since its
 *   file no longer has the frames' own times
 */
export function createMp4Writer(
  source: Mp4,
  repeatsSettings: boolean,
  lengths: readonly (number | undefined)[] = [],
): VideoWriter {
  const tables = source.tracks.map((track, index): TrackTable => {
    const timescaleFactor = track.kind === "sound" || track.timescale >= 1000 ? 1 : Math.ceil(1000 / track.timescale);
    return {
      source: track,
      timescaleFactor,
      times: [],
      sizes: [],
      offsets: [],
      keyFrameNumbers: [],
      lastDuration: 0,
      durationTicks: lengths[index],
    };
  });
  const measure = createEncoder(source, repeatsSettings);
  const write = createEncoder(source, repeatsSettings);
  let length = 0;
  return {
    startMs: 0,
    planFrame(frame) {
      const table = tables[frame.track] as TrackTable;
      const size = measure(frame).reduce((sum, bytes) => sum + bytes.length, 0);
      table.times.push(Math.round(frame.time * table.timescaleFactor));
      table.sizes.push(size);
      table.offsets.push(length);
      if (frame.entryPoint !== "none") table.keyFrameNumbers.push(table.times.length);
      table.lastDuration = Math.max(1, Math.round(frame.duration * table.timescaleFactor));
      length += size;
    },
    encodeHeader() {
      const brands = source.brands === undefined ? [] : [encodeBox("ftyp", source.brands)];
      const usedTables = tables.splice(0).filter(({ times }) => times.length > 0);
      const mdatHeader = concatBytes(u32(1), encodeFourCc("mdat"), u64(16 + length));
      const headerBytes = concatBytes(...brands, encodeMovie(source, usedTables, 0), mdatHeader).length;
      return [...brands, encodeMovie(source, usedTables, headerBytes), mdatHeader];
    },
    write,
  };
}

function createEncoder({ tracks }: Mp4, repeatsSettings: boolean): (frame: Frame) => readonly Uint8Array[] {
  const activeSettings = tracks.map(({ settings }) => settings);
  return ({ track, entryPoint, settings, units }) => {
    const { lengthSize, settings: headerSettings } = tracks[track] as Mp4Track;
    if (lengthSize === 0) return units;
    const isNeededToSeek = entryPoint !== "none" && (repeatsSettings || !isSameSettings(settings, headerSettings));
    const parameterSets = isNeededToSeek || !isSameSettings(settings, activeSettings[track] ?? []) ? settings : [];
    activeSettings[track] = settings;
    return [...parameterSets, ...units].flatMap((unit) => [encodeUintsBE(lengthSize, [unit.length]), unit]);
  };
}

/** @param headerBytes bytes of the file before its first frame */
function encodeMovie({ matrix }: Mp4, tables: readonly TrackTable[], headerBytes: number): Uint8Array {
  const tracks = tables.map((table, index) => encodeTrack(table, index + 1, headerBytes));
  const length = Math.max(...tracks.map((track) => track.length));
  const fields = [u64(0, 0), u32(movieTimescale), u64(length), u32(0x1_0000, 0x100_0000, 0, 0), matrix, u64(0, 0, 0)];
  return encodeBox(
    "moov",
    encodeBox("mvhd", encodeVersionAndFlags(1), ...fields, u32(tables.length + 1)),
    ...tracks.map(({ bytes }) => bytes),
  );
}

function encodeTrack(
  table: TrackTable,
  id: number,
  headerBytes: number,
): { readonly bytes: Uint8Array; readonly length: number } {
  const { source, timescaleFactor, times, lastDuration } = table;
  const { flags, layoutFields, language, handler, mediaHeader } = source.header;
  const timescale = source.timescale * timescaleFactor;
  const decodeTimes = computeDecodingTimes(times);
  const durations = decodeTimes.map((time, index) => (decodeTimes[index + 1] ?? time + lastDuration) - time);
  const ticks = table.durationTicks ?? durations.reduce((sum, duration) => sum + duration, 0);
  const firstTime = times.reduce((min, time) => Math.min(min, time));
  const toMovieTicks = (value: number): number => Math.ceil((value * movieTimescale) / timescale);
  // Frames before time 0 were hidden in the source too: an encoder needs them to get started.
  const firstShownTime = Math.max(0, firstTime);
  const edits = [
    ...(firstShownTime > 0 ? [concatBytes(u64(toMovieTicks(firstShownTime)), u32(-1, -1, 0x1_0000))] : []),
    concatBytes(
      u64(toMovieTicks(Math.max(0, firstTime + ticks - firstShownTime)), firstShownTime - (decodeTimes[0] as number)),
      u32(0x1_0000),
    ),
  ];
  const length = toMovieTicks(Math.max(0, firstTime + ticks));
  const delays = times.map((time, index) => time - (decodeTimes[index] as number));
  const bytes = encodeBox(
    "trak",
    encodeBox("tkhd", encodeVersionAndFlags(1, flags), u64(0, 0), u32(id, 0), u64(length, 0), layoutFields),
    encodeBox("edts", encodeBox("elst", encodeVersionAndFlags(1), u32(edits.length), ...edits)),
    encodeBox(
      "mdia",
      encodeBox(
        "mdhd",
        encodeVersionAndFlags(1),
        u64(0, 0),
        u32(timescale),
        u64(ticks),
        encodeUintsBE(2, [language, 0]),
      ),
      encodeBox("hdlr", handler),
      encodeBox(
        "minf",
        ...mediaHeader.map(({ type, body }) => encodeBox(type, body)),
        encodeBox("dinf", encodeBox("dref", u32(0, 1), encodeBox("url ", u32(1)))),
        encodeBox("stbl", ...encodeTables(table, durations, delays, headerBytes)),
      ),
    ),
  );
  return { bytes, length };
}

function encodeTables(
  { source, sizes, offsets, keyFrameNumbers }: TrackTable,
  durations: readonly number[],
  delays: readonly number[],
  headerBytes: number,
): Uint8Array[] {
  const { pcm, header } = source;
  const encodeTableBox = (type: string, width: number, values: readonly number[]): Uint8Array =>
    encodeBox(type, u32(0, values.length / width), encodeUintsBE(4, values));
  const counts = sizes.map((size) => (pcm === undefined ? 1 : Math.floor(size / pcm.bytesPerSample)));
  const total = counts.reduce((sum, count) => sum + count, 0);
  const chunks = counts.flatMap((count, index) => (count === counts[index - 1] ? [] : [index + 1, count, 1]));
  const fileOffsets = offsets.map((offset) => headerBytes + offset);
  return [
    encodeBox("stsd", header.description),
    encodeTableBox("stts", 2, pcm === undefined ? encodeRuns(durations) : [total, 1]),
    ...(delays.some((delay) => delay !== 0) ? [encodeTableBox("ctts", 2, encodeRuns(delays))] : []),
    ...(keyFrameNumbers.length < sizes.length ? [encodeTableBox("stss", 1, keyFrameNumbers)] : []),
    encodeTableBox("stsc", 3, chunks),
    encodeBox("stsz", u32(0, pcm?.bytesPerSample ?? 0, total), encodeUintsBE(4, pcm === undefined ? sizes : [])),
    encodeBox("co64", u32(0, fileOffsets.length), encodeUintsBE(8, fileOffsets)),
  ];
}

/** Run-length encodes the values as count, value, count, value, and so on. */
function encodeRuns(values: readonly number[]): number[] {
  const runs: number[] = [];
  for (const value of values) {
    if (runs.at(-1) === value) runs[runs.length - 2] = (runs.at(-2) as number) + 1;
    else runs.push(1, value);
  }
  return runs;
}

const encodeFourCc = (type: string): Uint8Array => Uint8Array.from(type, (letter) => letter.charCodeAt(0));
const u32 = (...values: readonly number[]): Uint8Array => encodeUintsBE(4, values);
const u64 = (...values: readonly number[]): Uint8Array => encodeUintsBE(8, values);
const encodeVersionAndFlags = (number: number, flags = 0): Uint8Array => u32(number * 2 ** 24 + flags);

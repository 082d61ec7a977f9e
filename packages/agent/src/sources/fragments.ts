/**
 * Fragmented MP4, as cameras and ffmpeg stream it. Segments consist of whole fragments, and the header is a segment of
 * its own, so that an excerpt plays. Other content passes through unchanged.
 */
import {
  boxAt,
  fragmentBoxTypes,
  maxBoxHeaderLength,
  parseTrackFragments,
  readBoxHeader,
  type TrackFragment,
  ticksOf,
  tracksIn,
} from "@attestry/core/internal/media";
import type { SourceChunk } from "../segmenter.ts";
import { type ByteReader, createByteReader, peekBoxHeader } from "./byte-reader.ts";

/**
 * The largest header that is accepted. A stream's header has a few kilobytes, so content with a larger header is not
 * treated as a stream.
 */
const maxHeaderLength = 1024 * 1024;

/** The latest fragment. Times are milliseconds since the first fragment began. */
interface FragmentPlace {
  readonly channel: number | undefined;
  readonly startMs: number;
  /** As far as the fragment itself states it. */
  readonly durationMs: number;
  /** The time between its start and the previous start. */
  readonly intervalMs: number;
  /** The first fragment's timestamp. It need not be 0: timestamps may continue from the camera's previous file. */
  readonly originMs: number | undefined;
}

const noFragment: FragmentPlace = { channel: undefined, startMs: 0, durationMs: 0, intervalMs: 0, originMs: undefined };

/**
 * @param isTimed use the fragments' timestamps, for an existing file. Otherwise the arrival time counts, unless the
 * fragments arrive faster than they play
 * @param separateTracks whether tracks with separate fragments are signed separately, as channels
 * @param onInseparable called once if `separateTracks` is set but the tracks cannot be separated
 */
export async function* splitFragments(
  chunks: AsyncIterable<SourceChunk>,
  isTimed: boolean,
  separateTracks = false,
  onInseparable: () => void = () => {},
): AsyncGenerator<SourceChunk> {
  const reader = createByteReader(chunks);
  let mustNotify = separateTracks;
  const notifyInseparable = (): void => {
    if (mustNotify) onInseparable();
    mustNotify = false;
  };

  const length = await peekHeaderLength(reader);
  if (length === 0) notifyInseparable();
  if (!length) return yield* passThrough(reader);
  const header = reader.take(length);
  const timescaleByTrack = readTimescales(header);
  yield { bytes: header, isHeader: true };

  let place = noFragment;
  for (let box = await peekNextBox(reader); box !== undefined; box = await peekNextBox(reader)) {
    if (box.fragment !== undefined) {
      place = placeFragment(box.fragment, place, timescaleByTrack, separateTracks);
      if (place.channel === undefined && timescaleByTrack.size > 1) notifyInseparable();
      if (isTimed) yield { bytes: new Uint8Array(), at: place.startMs };
    }
    yield* copyBox(reader, box, place, isTimed);
  }

  // What is left is torn, or is no box. Any content is recorded.
  yield* passThrough(reader, isTimed ? { at: place.startMs } : {});
  if (isTimed) yield { bytes: new Uint8Array(), at: place.startMs + place.intervalMs };
}

async function* passThrough(reader: ByteReader, time: Pick<SourceChunk, "at"> = {}): AsyncGenerator<SourceChunk> {
  for await (const bytes of reader.rest()) yield { bytes, ...time };
}

/** Waits until `headerLength` can tell; undefined if the content ends before that. */
async function peekHeaderLength(reader: ByteReader): Promise<number | undefined> {
  for (let knownLength = 0; ;) {
    const bytes = await reader.peek(knownLength + 1);
    const length = headerLength(bytes);
    if (length !== undefined || bytes.length === knownLength) return length;
    knownLength = bytes.length;
  }
}

interface NextBox {
  readonly type: string;
  readonly length: number;
  /** What a `moof` box says about its tracks; empty if it is malformed. */
  readonly fragment?: readonly TrackFragment[];
}

/** Undefined unless a box follows. A `moof` box must have arrived whole. */
async function peekNextBox(reader: ByteReader): Promise<NextBox | undefined> {
  const box = await peekBoxHeader(reader);
  if (box?.type !== "moof") return box;
  if (box.length > maxHeaderLength) return { ...box, fragment: [] };

  const bytes = await reader.peek(box.length);
  if (bytes.length < box.length) return undefined;
  return { ...box, fragment: parseTrackFragments(bytes.subarray(box.header, box.length), []) ?? [] };
}

function placeFragment(
  fragment: readonly TrackFragment[],
  previous: FragmentPlace,
  timescaleByTrack: ReadonlyMap<number, number>,
  separateTracks: boolean,
): FragmentPlace {
  const stampMs = startMsOf(fragment, timescaleByTrack);
  const originMs = previous.originMs ?? stampMs;
  const startMs = Math.max(previous.startMs, (stampMs ?? 0) - (originMs ?? 0));
  return {
    channel: separateTracks ? channelOf(fragment, [...timescaleByTrack.keys()]) : undefined,
    startMs,
    durationMs: durationMsOf(fragment, timescaleByTrack),
    intervalMs: startMs - previous.startMs || previous.intervalMs,
    originMs,
  };
}

/** Yields the box as it arrives, since a fragment's samples may not fit in memory. */
async function* copyBox(
  reader: ByteReader,
  { type, length }: NextBox,
  { channel, startMs, durationMs }: FragmentPlace,
  isTimed: boolean,
): AsyncGenerator<SourceChunk> {
  // In a file, a fragment with all tracks lasts until the next one begins.
  const endMs = isTimed && channel === undefined ? startMs : startMs + durationMs;
  for (let remaining = length; remaining > 0 && (await reader.peek(1)).length > 0;) {
    const bytes = reader.take(remaining);
    remaining -= bytes.length;
    const endsFragment = remaining === 0 && type === "mdat";
    const timeMs = endsFragment ? endMs : startMs;
    yield { bytes, ...(isTimed ? { at: timeMs } : { notBefore: timeMs }), isPartial: !endsFragment, channel };
  }
}

/**
 * Length of the header before the first fragment; 0 when it is not fragmented MP4, undefined when more bytes are
 * needed.
 */
export function headerLength(bytes: Uint8Array): number | undefined {
  let hasMovie = false;
  for (let offset = 0; offset <= maxHeaderLength;) {
    const box = readBoxHeader(bytes.subarray(offset));
    if (box === undefined) return bytes.length - offset < maxBoxHeaderLength ? undefined : 0;
    if (offset === 0 && box.type !== "ftyp") return 0;
    if (hasMovie && fragmentBoxTypes.has(box.type)) return offset;
    if (box.type === "mdat" || box.length === 0) return 0;
    hasMovie ||= box.type === "moov";
    offset += box.length;
  }
  return 0;
}

/** Each track's ticks per second, by track ID. */
function readTimescales(header: Uint8Array): ReadonlyMap<number, number> {
  return new Map(tracksIn(boxAt(header, "moov") ?? new Uint8Array()).map(({ id, timescale }) => [id, timescale]));
}

/** A fragment's start in milliseconds, from its first track that has one. */
function startMsOf(
  fragment: readonly TrackFragment[],
  timescaleByTrack: ReadonlyMap<number, number>,
): number | undefined {
  for (const { id, startTime } of fragment) {
    const timescale = timescaleByTrack.get(id);
    if (startTime !== undefined && timescale) return Math.round((startTime * 1000) / timescale);
  }
  return undefined;
}

/** The number of a fragment's track, from 1; undefined if the fragment has several tracks, or the video only one. */
function channelOf(
  [firstTrack, secondTrack]: readonly TrackFragment[],
  trackIds: readonly number[],
): number | undefined {
  const position = firstTrack === undefined || secondTrack !== undefined ? -1 : trackIds.indexOf(firstTrack.id);
  return trackIds.length < 2 || position < 0 ? undefined : position + 1;
}

/** The duration in milliseconds of a fragment's first run of samples, as far as the fragment itself states it. */
function durationMsOf([firstTrack]: readonly TrackFragment[], timescaleByTrack: ReadonlyMap<number, number>): number {
  const timescale = firstTrack && timescaleByTrack.get(firstTrack.id);
  return firstTrack && timescale ? Math.round((ticksOf(firstTrack.runs[0] ?? []) * 1000) / timescale) : 0;
}

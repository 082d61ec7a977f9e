/**
 * Fragmented MP4, as cameras and ffmpeg stream it. Segments consist of whole fragments, and the header is a segment of
 * its own, so that an excerpt plays. Other content passes through unchanged.
 */
import { boxAt, boxesIn, boxHeader, readHeader } from "@attestry/core/camera";
import type { Piece } from "../cutter.ts";

/**
 * The largest header that is accepted. A stream's header has a few kilobytes, so content with a larger header is not
 * treated as a stream.
 */
const maxHeaderLength = 1024 * 1024;
const fragmentBoxes = new Set(["moof", "styp", "sidx", "emsg", "prft"]);

/**
 * @param isTimed use the fragments' timestamps, for an existing file. Otherwise the arrival time counts, unless the
 * fragments arrive faster than they play
 * @param isApart whether tracks with separate fragments are signed separately, as channels
 * @param onTogether called once if `isApart` is set but the tracks cannot be separated
 */
export async function* splitFragments(
  pieces: AsyncIterable<Piece>,
  isTimed: boolean,
  isApart = false,
  onTogether: () => void = () => {},
): AsyncGenerator<Piece> {
  let held = new Uint8Array();
  const header = { isRead: false, isPlain: false };
  let tracks: ReadonlyMap<number, number> = new Map();
  let [channel, end] = [undefined as number | undefined, 0];
  let box: { type: string; left: number } | undefined;
  let first: number | undefined;
  let [last, duration] = [0, 0];
  let isTold = !isApart;
  const tellTogether = (): void => {
    if (!isTold) onTogether();
    isTold = true;
  };
  for await (const { bytes } of pieces) {
    if (header.isPlain) {
      yield { bytes };
      continue;
    }
    held = held.length === 0 ? new Uint8Array(bytes) : new Uint8Array(Buffer.concat([held, bytes]));
    if (!header.isRead) {
      const length = headerLength(held);
      if (length === undefined) continue;
      if (length === 0) {
        header.isPlain = true;
        tellTogether();
        yield { bytes: held };
        held = new Uint8Array();
        continue;
      }
      header.isRead = true;
      tracks = timescales(held.subarray(0, length));
      yield { bytes: held.subarray(0, length), isHeader: true };
      held = held.subarray(length);
    }
    while (held.length > 0) {
      if (box === undefined) {
        const found = readHeader(held);
        if (found === undefined && held.length < boxHeader) break;
        // Data that is not a box passes through: any content is recorded.
        if (found === undefined || found.length === 0) {
          header.isPlain = true;
          yield { bytes: held };
          held = new Uint8Array();
          break;
        }
        if (found.type === "moof") {
          if (held.length < found.length && found.length <= maxHeaderLength) break;
          const fragment = held.subarray(found.header, found.length);
          if (isApart) channel = channelOf(fragment, [...tracks.keys()]);
          if (channel === undefined && tracks.size > 1) tellTogether();
          const time = startOf(fragment, tracks);
          first ??= time; // timestamps need not start at 0: they may continue from the camera's previous file
          const at = Math.max(last, (time ?? 0) - (first ?? 0));
          [duration, last] = [at - last || duration, at];
          end = at + (isTimed && channel === undefined ? 0 : lengthOf(fragment, tracks));
          if (isTimed) yield { bytes: new Uint8Array(), at };
        }
        box = { type: found.type, left: found.length };
      }
      const taken = held.subarray(0, box.left);
      held = held.subarray(taken.length);
      box.left -= taken.length;
      const endsFragment = box.left === 0 && box.type === "mdat";
      const at = endsFragment ? Math.max(last, end) : last;
      yield { bytes: taken, ...(isTimed ? { at } : { notBefore: at }), isPartial: !endsFragment, channel };
      if (box.left === 0) box = undefined;
    }
  }
  if (held.length > 0) yield { bytes: held, ...(isTimed && header.isRead && { at: last }) };
  if (isTimed && header.isRead) yield { bytes: new Uint8Array(), at: last + duration };
}

/**
 * Length of the header before the first fragment; 0 when it is not fragmented MP4, undefined when more bytes are
 * needed.
 */
export function headerLength(bytes: Uint8Array): number | undefined {
  let hasMovie = false;
  for (let at = 0; at <= maxHeaderLength; ) {
    const found = readHeader(bytes.subarray(at));
    if (found === undefined) return bytes.length - at < boxHeader ? undefined : 0;
    if (at === 0 && found.type !== "ftyp") return 0;
    if (hasMovie && fragmentBoxes.has(found.type)) return at;
    if (found.type === "mdat" || found.length === 0) return 0;
    hasMovie ||= found.type === "moov";
    at += found.length;
  }
  return 0;
}

/** Each track's ticks per second (§8.4.2), by track ID (§8.3.2). */
function timescales(header: Uint8Array): ReadonlyMap<number, number> {
  const movie = boxAt(header, "moov") ?? new Uint8Array();
  return new Map(
    boxesIn(movie).flatMap(({ type, body }) => {
      const [track, media] = [boxAt(body, "tkhd"), boxAt(body, "mdia/mdhd")];
      if (type !== "trak" || track === undefined || media === undefined) return [];
      return [[number(track, track[0] === 1 ? 20 : 12), number(media, media[0] === 1 ? 20 : 12)] as const];
    }),
  );
}

/** A fragment's start in milliseconds (§8.8.12), from its first track that has one. */
function startOf(fragment: Uint8Array, tracks: ReadonlyMap<number, number>): number | undefined {
  for (const { type, body } of boxesIn(fragment)) {
    const [header, time] = [boxAt(body, "tfhd"), boxAt(body, "tfdt")];
    const scale = header && tracks.get(number(header, 4));
    if (type !== "traf" || time === undefined || !scale) continue;
    const ticks = time[0] === 1 ? number(time, 4) * 2 ** 32 + number(time, 8) : number(time, 4);
    return Math.round((ticks * 1000) / scale);
  }
  return undefined;
}

/** The number of a fragment's track, from 1; undefined if the fragment has several tracks, or the video only one. */
function channelOf(fragment: Uint8Array, tracks: readonly number[]): number | undefined {
  const [own, ...others] = boxesIn(fragment).filter(({ type }) => type === "traf");
  const header = own && boxAt(own.body, "tfhd");
  const position = header === undefined || others.length > 0 ? -1 : tracks.indexOf(number(header, 4));
  return tracks.length < 2 || position < 0 ? undefined : position + 1;
}

/** Duration of a single-track fragment in milliseconds (§8.8.7, §8.8.8), from each sample's duration or the default. */
function lengthOf(fragment: Uint8Array, tracks: ReadonlyMap<number, number>): number {
  const [header, run] = [boxAt(fragment, "traf/tfhd"), boxAt(fragment, "traf/trun")];
  const scale = header && tracks.get(number(header, 4));
  if (header === undefined || run === undefined || !scale) return 0;
  const [has, flags, count] = [number(run, 0), number(header, 0), number(run, 4)];
  const usual = flags & 8 ? number(header, 8 + (flags & 1 ? 8 : 0) + (flags & 2 ? 4 : 0)) : 0;
  if (!(has & 0x100)) return Math.round((count * usual * 1000) / scale);
  const [first, step] = [8 + 4 * bits(has & 5), 4 * bits(has & 0xf00)];
  let ticks = 0;
  for (let at = first; at < first + count * step && at < run.length; at += step) ticks += number(run, at);
  return Math.round((ticks * 1000) / scale);
}

function bits(flags: number): number {
  return flags === 0 ? 0 : (flags & 1) + bits(flags >>> 1);
}

function number(bytes: Uint8Array, at: number): number {
  return at + 4 <= bytes.length ? new DataView(bytes.buffer, bytes.byteOffset).getUint32(at) : 0;
}

/** The video of an MP4 file as its encoder's units (NAL units), in order: from its sample tables (ISO 14496-12 §8), or from its fragments. */

import { type Box, boxAt, boxesIn, boxHeader, readHeader } from "../../../media/boxes.ts";
import type { Content } from "../../content.ts";
import { lengthSizeOf, mostBytes, unitsIn, type Video } from "./video.ts";

export interface Extent {
  readonly offset: number;
  readonly size: number;
}

interface Track {
  readonly id: number;
  readonly codec: Video["codec"];
  /** The size in bytes of the length prefix before each unit. */
  readonly lengthSize: number;
  readonly samples: readonly Extent[];
  readonly defaultSize: number;
}

/** Undefined when the file has no H.264 or H.265 track. */
export async function readMp4(content: Content): Promise<Video | undefined> {
  const top = await topBoxes(content);
  const movie = top.find(({ type }) => type === "moov");
  const track = movie && trackOf(await movie.read());
  if (track === undefined) return undefined;
  async function* samples(): AsyncGenerator<Extent> {
    yield* (track as Track).samples;
    for (const box of top)
      if (box.type === "moof") yield* samplesOfFragment(await box.read(), box.offset, track as Track);
  }
  return { codec: track.codec, units: unitsOf(content, samples(), track.lengthSize) };
}

interface TopBox {
  readonly type: string;
  readonly offset: number;
  /** Reads the box's body; empty if it is too large. */
  read(): Promise<Uint8Array>;
}

async function topBoxes(content: Content): Promise<readonly TopBox[]> {
  const boxes: TopBox[] = [];
  for (let at = 0; at < content.size; ) {
    const found = readHeader(await content.read(at, Math.min(at + boxHeader, content.size)));
    if (found === undefined) break;
    const end = found.length === 0 ? content.size : Math.min(at + found.length, content.size);
    const start = at + found.header;
    const read = async (): Promise<Uint8Array> =>
      end - start > mostBytes ? new Uint8Array() : content.read(Math.min(start, end), end);
    boxes.push({ type: found.type, offset: at, read });
    at = end;
  }
  return boxes;
}

function trackOf(movie: Uint8Array): Track | undefined {
  for (const { type, body } of boxesIn(movie)) {
    const [header, table] = [boxAt(body, "tkhd"), boxAt(body, "mdia/minf/stbl")];
    if (type !== "trak" || header === undefined || table === undefined) continue;
    const entry = boxesIn((boxAt(table, "stsd") ?? new Uint8Array()).subarray(8))[0];
    const codec = entry && codecOf(entry);
    if (codec === undefined) continue;
    const id = number(header, header[0] === 1 ? 20 : 12);
    return { id, ...codec, samples: samplesOf(table), defaultSize: defaultSizeOf(movie, id) };
  }
  return undefined;
}

/** §12.1.3: a picture's description has 78 bytes before its boxes. */
function codecOf({ type, body }: Box): Pick<Track, "codec" | "lengthSize"> | undefined {
  const codec = /^avc[13]$/.test(type) ? "H.264" : /^(hvc|hev)1$/.test(type) ? "H.265" : undefined;
  return (
    codec && { codec, lengthSize: lengthSizeOf(codec, boxAt(body.subarray(78), codec === "H.264" ? "avcC" : "hvcC")) }
  );
}

/** Where the samples of each track lie, by the tables in the body of `moov`. */
export function samplesOfTracks(movie: Uint8Array): (readonly Extent[])[] {
  const tracks = boxesIn(movie).filter(({ type }) => type === "trak");
  return tracks.map(({ body }) => samplesOf(boxAt(body, "mdia/minf/stbl") ?? new Uint8Array()));
}

/** §8.7: how long each sample is, how many are in each chunk, and where the chunks begin. */
function samplesOf(table: Uint8Array): readonly Extent[] {
  const [sizes, chunks] = [boxAt(table, "stsz"), boxAt(table, "stsc")];
  const [short, long] = [boxAt(table, "stco"), boxAt(table, "co64")];
  const offsets = short ?? long;
  if (sizes === undefined || chunks === undefined || offsets === undefined) return [];
  const [same, count] = [number(sizes, 4), Math.min(number(sizes, 8), mostBytes / 4)];
  const extents: Extent[] = [];
  let row = 0;
  for (let chunk = 0; chunk < number(offsets, 4) && extents.length < count; chunk++) {
    if (row + 1 < number(chunks, 4) && number(chunks, 8 + 12 * (row + 1)) <= chunk + 1) row += 1;
    let offset = short === undefined ? wide(offsets, 8 + 8 * chunk) : number(offsets, 8 + 4 * chunk);
    for (let left = number(chunks, 12 + 12 * row); left > 0 && extents.length < count; left--) {
      const size = same || number(sizes, 12 + 4 * extents.length);
      extents.push({ offset, size });
      offset += size;
    }
  }
  return extents;
}

function defaultSizeOf(movie: Uint8Array, track: number): number {
  const extending = boxesIn(boxAt(movie, "mvex") ?? new Uint8Array());
  const own = extending.find(({ type, body }) => type === "trex" && number(body, 4) === track);
  return own === undefined ? 0 : number(own.body, 16);
}

/** Yields a fragment's samples. Each box's flags say which of its optional fields are present (§8.8.7, §8.8.8). */
function* samplesOfFragment(fragment: Uint8Array, start: number, track: Track): Generator<Extent> {
  for (const { type, body } of boxesIn(fragment)) {
    const header = type === "traf" ? boxAt(body, "tfhd") : undefined;
    if (header === undefined || number(header, 4) !== track.id) continue;
    const flags = number(header, 0);
    let at = 8;
    const base = flags & 1 ? wide(header, at) : start;
    at += (flags & 1 ? 8 : 0) + (flags & 2 ? 4 : 0) + (flags & 8 ? 4 : 0);
    const defaultSize = flags & 0x10 ? number(header, at) : track.defaultSize;
    let offset = base;
    for (const { type: inner, body: run } of boxesIn(body)) {
      if (inner !== "trun") continue;
      const has = number(run, 0);
      if (has & 1) offset = base + (number(run, 8) | 0);
      let cursor = 8 + (has & 1 ? 4 : 0) + (has & 4 ? 4 : 0);
      for (let left = number(run, 4); left > 0 && cursor <= run.length; left--) {
        const size = has & 0x200 ? number(run, cursor + (has & 0x100 ? 4 : 0)) : defaultSize;
        yield { offset, size };
        offset += size;
        cursor += [0x100, 0x200, 0x400, 0x800].filter((flag) => has & flag).length * 4;
        if (size === 0) return;
      }
    }
  }
}

async function* unitsOf(
  content: Content,
  samples: AsyncIterable<Extent>,
  lengthSize: number,
): AsyncGenerator<Uint8Array> {
  for await (const { offset, size } of samples) {
    if (offset < 0 || offset + size > content.size || size > mostBytes) return; // cut short
    yield* unitsIn(await content.read(offset, offset + size), lengthSize);
  }
}

function number(bytes: Uint8Array, at: number): number {
  return at + 4 <= bytes.length ? new DataView(bytes.buffer, bytes.byteOffset).getUint32(at) : 0;
}

function wide(bytes: Uint8Array, at: number): number {
  return number(bytes, at) * 2 ** 32 + number(bytes, at + 4);
}

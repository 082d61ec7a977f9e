/** Reads the tracks from the header of a fragmented MP4 and from its fragments (ISO 14496-12 §8). */
import { concatBytes, equalBytes } from "../bytes.ts";
import { type Box, boxAt, boxesIn } from "../media/boxes.ts";

export interface Track {
  /** Ticks a second (§8.4.2). */
  readonly timescale: number;
  /** The default duration of a sample in ticks, used if its fragment gives none (§8.8.3). */
  readonly usual: number;
  /** The track's whole description in the header. */
  readonly description: Uint8Array;
}

export interface Movie {
  /** The tracks by track id (§8.3.2), in the order of the header. */
  readonly tracks: ReadonlyMap<number, Track>;
  /** The header fields that apply to all tracks, such as the picture's rotation. */
  readonly common: Uint8Array;
}

export interface Fragment {
  readonly track: number;
  /** The start time. It and `duration` are in ticks of the track's timescale. */
  readonly from: number;
  readonly duration: number;
}

/**
 * Returns undefined if two tracks have the same id, or if a track has samples outside the fragments.
 * @param body of the `moov` box
 */
export function parseMovie(body: Uint8Array | undefined): Movie | undefined {
  if (body === undefined) return undefined;
  const boxes = boxesIn(body);
  const usuals = boxes.flatMap((box) => (box.type === "mvex" ? boxesIn(box.body) : []));
  const tracks = new Map<number, Track>();
  for (const { type, body: track } of boxes) {
    if (type !== "trak") continue;
    const [header, media] = [boxAt(track, "tkhd"), boxAt(track, "mdia/mdhd")];
    const samples = boxAt(track, "mdia/minf/stbl/stsc");
    if (header === undefined || media === undefined || samples === undefined || number(samples, 4) > 0)
      return undefined;
    const id = number(header, header[0] === 1 ? 20 : 12);
    if (tracks.has(id)) return undefined;
    const own = usuals.filter((box) => box.type === "trex" && number(box.body, 4) === id).map((box) => box.body);
    const timescale = number(media, media[0] === 1 ? 20 : 12);
    tracks.set(id, { timescale, usual: number(own[0], 12), description: concatBytes(track, ...own) });
  }
  const common = boxes.filter(({ type }) => type !== "trak" && type !== "mvex");
  return { tracks, common: concatBytes(...common.map((box) => box.body)) };
}

/** Whether a player reads that track the same way from both headers. */
export function isSameTrack(a: Movie, b: Movie, id: number): boolean {
  const [one, other] = [a.tracks.get(id), b.tracks.get(id)];
  if (one === undefined || other === undefined) return false;
  return equalBytes(one.description, other.description) && equalBytes(a.common, b.common);
}

/**
 * Undefined when the fragment has several tracks, or locates its samples by absolute offsets in the file.
 * @param body of the `moof` box
 */
export function parseFragment(body: Uint8Array | undefined, { tracks }: Movie): Fragment | undefined {
  const [own, ...others] = boxesIn(body ?? new Uint8Array()).filter(({ type }) => type === "traf");
  const header = own && boxAt(own.body, "tfhd");
  if (header === undefined || others.length > 0 || number(header, 0) & 1) return undefined;
  const id = number(header, 4);
  const track = tracks.get(id);
  if (track === undefined) return undefined;
  const usual = number(header, 0) & 8 ? number(header, 8 + (number(header, 0) & 2 ? 4 : 0)) : track.usual;
  const runs = boxesIn(own?.body ?? new Uint8Array()).filter(({ type }) => type === "trun");
  const time = boxAt(own?.body ?? new Uint8Array(), "tfdt");
  const from = time?.[0] === 1 ? number(time, 4) * 2 ** 32 + number(time, 8) : number(time, 4);
  return { track: id, from, duration: runs.reduce((sum, run) => sum + durationOf(run, usual), 0) };
}

/** §8.8.8: either each sample has its own duration, or all have the default duration `usual`. */
function durationOf({ body }: Box, usual: number): number {
  const [flags, count] = [number(body, 0), number(body, 4)];
  if (!(flags & 0x100)) return count * usual;
  const fields = (mask: number): number => [...(flags & mask).toString(2)].filter((bit) => bit === "1").length;
  const [first, step] = [8 + 4 * fields(0x5), 4 * fields(0xf00)];
  let ticks = 0;
  for (let at = first; at < first + count * step && at < body.length; at += step) ticks += number(body, at);
  return ticks;
}

function number(bytes: Uint8Array | undefined, at: number): number {
  if (bytes === undefined || at + 4 > bytes.length) return 0;
  return new DataView(bytes.buffer, bytes.byteOffset).getUint32(at);
}

/** The units of a fragmented MP4 (ISO 14496-12 §8.8): one fragment, or one of each track if they come separately. */
import {
  boxAt,
  fragmentBoxTypes,
  maxBoxHeaderLength,
  parseTrackFragments,
  readBoxHeader,
  type TrackFragment,
  ticksOf,
} from "@attestry/core/internal/media";
import type { ByteReader } from "../sources/byte-reader.ts";
import { type EntryKind, maxUnitBytes, minGapMs, type ParsedUnit, spanOfTimes } from "../timeline/stream-unit.ts";
import { findOrigin, type HeaderTrack, moveFragment, readHeaderTracks, type TrackStart } from "./retime-mp4.ts";

export interface Mp4UnitOptions {
  /** Whether tracks with separate fragments are signed separately, as channels. */
  readonly separateTracks?: boolean | undefined;
  /** Whether `openCamera` has timed the samples, so that none needs to be moved. */
  readonly hasCheckedTimes?: boolean | undefined;
  /** Called for each fragment that has several tracks although `separateTracks` is set. */
  onInseparable?(): void;
  /** Changes a header, but not its length. */
  editHeader?(header: Uint8Array): Uint8Array;
}

interface Movie {
  readonly header: Uint8Array;
  readonly number: number;
  /** The header's offset in the stream. */
  readonly offset: number;
  readonly tracks: readonly HeaderTrack[];
  /** Where each track has ended so far, in ticks, for fragments that do not give their time. */
  readonly ends: Map<number, number>;
  /** The duration of each track's latest sample, in ticks. */
  readonly paces: Map<number, number>;
}

interface TrackRun {
  readonly track: HeaderTrack;
  readonly ticks: number;
  /** The duration of the sample before it. */
  readonly paceTicks: number;
  readonly samples: TrackFragment["runs"][number];
}

interface Fragment {
  readonly bytes: Uint8Array;
  /** Its offset from the header's start. */
  readonly offset: number;
  readonly runs: readonly TrackRun[];
}

/** Yields the units. From the first bytes on that are not such a video, it yields plain bytes. A torn last fragment is dropped. */
export async function* readMp4Units(
  reader: ByteReader,
  options: Mp4UnitOptions,
): AsyncGenerator<ParsedUnit | Uint8Array> {
  let movie: Movie | undefined;
  let headerCount = 0;
  let boxes: Uint8Array[] = [];
  let group: Fragment[] = [];
  const has = (type: string): boolean => boxes.some((box) => readBoxHeader(box)?.type === type);
  const takeBoxes = (): Uint8Array => Buffer.concat(boxes.splice(0));
  function* flush(): Generator<ParsedUnit> {
    if (movie !== undefined && group.length > 0) yield toUnit(movie, group, options);
    group = [];
  }
  /** An index at the end gives offsets, so it is right only in a file that is the whole stream. */
  function* flushWithIndex(): Generator<ParsedUnit> {
    yield* flush();
    if (movie !== undefined && boxes.length > 0 && !has("moof")) yield toIndex(movie, takeBoxes(), reader.offset);
    boxes = [];
  }

  for (;;) {
    let head = await reader.peek(8);
    if (readBoxHeader(head) === undefined) head = await reader.peek(maxBoxHeaderLength);
    const box = readBoxHeader(head);
    if (box === undefined && head.length < maxBoxHeaderLength) break;
    if (box === undefined || box.length === 0 || box.length > maxUnitBytes) return yield* passThrough();
    if (box.type === "ftyp" && movie !== undefined) {
      yield* flushWithIndex();
      movie = undefined;
    }
    if (movie === undefined && has("moov") && fragmentBoxTypes.has(box.type)) {
      const bytes = takeBoxes();
      const header = options.editHeader?.(bytes) ?? bytes;
      const tracks = readHeaderTracks(header).filter(({ timescale }) => timescale > 0);
      movie = {
        header,
        number: ++headerCount,
        offset: reader.offset - header.length,
        tracks,
        ends: new Map(),
        paces: new Map(),
      };
    }
    if (movie === undefined && box.type === "mdat") return yield* passThrough();
    if ((await reader.peek(box.length)).length < box.length) break;
    boxes.push(reader.take(box.length));
    if (movie === undefined || box.type !== "mdat") continue;
    const bytes = takeBoxes();
    const runs = readRuns(bytes, movie);
    if (runs === undefined) {
      boxes = [bytes];
      return yield* passThrough();
    }
    const isInGroup = ({ track }: TrackRun): boolean =>
      group.some((fragment) => fragment.runs.some((run) => run.track === track));
    if (runs.some(isInGroup)) yield* flush();
    group.push({ bytes, offset: reader.offset - bytes.length - movie.offset, runs });
    if (runs.length > 1 && options.separateTracks) options.onInseparable?.();
    if (runs.length > 1 || group.length >= movie.tracks.length) yield* flush();
  }
  // A stream's header alone has nothing to play. Any other MP4 that ends here is kept as it came.
  if (headerCount === 0 && boxAt(Buffer.concat(boxes), "moov/mvex") === undefined) return yield* passThrough();
  yield* flushWithIndex();

  async function* passThrough(): AsyncGenerator<ParsedUnit | Uint8Array> {
    const isHeaderUnwritten = group.length === 0 && movie?.ends.size === 0;
    yield* flush();
    if (isHeaderUnwritten && movie !== undefined) yield movie.header;
    if (boxes.length > 0) yield takeBoxes();
    yield* reader.rest();
  }
}

/** Undefined if the fragment is malformed, or has no samples of the header's tracks. */
function readRuns(fragment: Uint8Array, { tracks, ends, paces }: Movie): TrackRun[] | undefined {
  const body = boxAt(fragment, "moof");
  const trackFragments = body && parseTrackFragments(body, tracks);
  if (!trackFragments?.every(({ id }) => tracks.some((track) => track.id === id))) return undefined;
  return trackFragments.flatMap(({ id, startTime, runs }) => {
    const samples = runs.flat();
    const ticks = startTime ?? ends.get(id) ?? 0;
    ends.set(id, ticks + ticksOf(samples));
    const paceTicks = paces.get(id) ?? samples.at(-1)?.duration ?? 0;
    paces.set(id, samples.at(-1)?.duration ?? paceTicks);
    const track = tracks.find((candidate) => candidate.id === id) as HeaderTrack;
    return samples.length === 0 ? [] : [{ track, ticks, paceTicks, samples }];
  });
}

const msOf = ({ track }: TrackRun, ticks: number): number => (1000 * ticks) / track.timescale;
const endMsOf = (run: TrackRun): number => msOf(run, run.ticks + ticksOf(run.samples));

function toUnit(movie: Movie, fragments: readonly Fragment[], options: Mp4UnitOptions): ParsedUnit {
  const { separateTracks, hasCheckedTimes } = options;
  const { header, tracks } = movie;
  const runs = fragments.flatMap((fragment) => fragment.runs);
  const delays = hasCheckedTimes ? new Map<number, number>() : findDelays(runs);
  const leadingHandler = ["vide", "soun"].find((handler) => tracks.some((track) => track.handler === handler));
  const leadingRuns = runs.filter(({ track }) => track.handler === (leadingHandler ?? track.handler));
  const [leadingRun] = leadingRuns;
  const channelOf = ({ runs: [run, secondRun] }: Fragment): number | undefined =>
    separateTracks && tracks.length > 1 && run && !secondRun ? tracks.indexOf(run.track) + 1 : undefined;
  const startOf = ({ track: { id }, ticks, samples }: TrackRun): TrackStart => {
    const decodeTicks = ticks + (delays.get(id) ?? 0);
    return { id, decodeTicks, shownTicks: decodeTicks + (samples[0]?.compositionOffset ?? 0) };
  };
  const timesOf = (run: TrackRun): number[] =>
    shownTicksOf(run).map((ticks, index) => msOf(run, index === 0 ? startOf(run).shownTicks : ticks));
  const frameTimes = leadingRun === undefined ? [] : timesOf(leadingRun).sort((a, b) => a - b);
  const endOf = (run: TrackRun): number =>
    Math.max(
      endMsOf(run),
      (frameTimes.at(-1) ?? 0) + msOf(run, Math.min(run.paceTicks, run.samples.at(-1)?.duration ?? 0)),
    );
  return {
    headerNumber: movie.number,
    frameTimes,
    endMs: leadingRun === undefined ? Math.max(0, ...runs.map(endMsOf)) : endOf(leadingRun),
    others: spanOfTimes(runs.filter((run) => !leadingRuns.includes(run)).flatMap(timesOf)),
    entry: entryOf(leadingRuns),
    byteLength: fragments.reduce((sum, { bytes }) => sum + bytes.length, 0),
    beginFile: () => findOrigin(header, runs.map(startOf)),
    partsAt({ shifts }, offset) {
      const move = { shifts, delays, distance: offset - (fragments[0]?.offset ?? 0) };
      return fragments.map((fragment) => ({ bytes: moveFragment(fragment.bytes, move), channel: channelOf(fragment) }));
    },
  };
}

function shownTicksOf({ ticks, samples }: TrackRun): number[] {
  let end = ticks;
  return samples.map(({ duration, compositionOffset }) => {
    end += duration;
    return end - duration + compositionOffset;
  });
}

/**
 * When a track resumes after a pause, ffmpeg puts its first sample at the pause's start, and lets it last throughout.
 * Returns the ticks by which such samples must move to last as long as the sample before the pause.
 */
function findDelays(runs: readonly TrackRun[]): ReadonlyMap<number, number> {
  const mediaRuns = runs.filter(({ track }) => track.handler === "vide" || track.handler === "soun");
  const latestMs = Math.max(...mediaRuns.map((run) => msOf(run, run.ticks)));
  return new Map(
    mediaRuns.flatMap((run) => {
      const ticks = (run.samples[0]?.duration ?? 0) - run.paceTicks;
      const isEarly = Math.min(latestMs - msOf(run, run.ticks), msOf(run, ticks)) > minGapMs / 2;
      return isEarly ? [[run.track.id, ticks] as const] : [];
    }),
  );
}

function entryOf(runs: readonly TrackRun[]): EntryKind {
  if (runs.length === 0) return "none";
  const pictureRuns = runs.filter(({ track }) => track.handler === "vide");
  if (!pictureRuns.every(({ samples }) => samples[0]?.isSync)) return "none";
  const hasEarlierPictures = (run: TrackRun): boolean => {
    const shown = shownTicksOf(run);
    return shown.some((ticks) => ticks < (shown[0] as number));
  };
  return pictureRuns.some(hasEarlierPictures) ? "open" : "clean";
}

function toIndex(movie: Movie, bytes: Uint8Array, endOffset: number): ParsedUnit {
  return {
    headerNumber: movie.number,
    frameTimes: [],
    endMs: 0,
    others: undefined,
    entry: "none",
    byteLength: bytes.length,
    beginFile: () => ({ header: movie.header, shifts: new Map() }),
    partsAt: ({ shifts }, offset) =>
      shifts.size === 0 && offset === endOffset - bytes.length - movie.offset ? [{ bytes }] : [],
  };
}

/**
 * A redacted file (docs/format/recording.md): an MP4 in which some tracks are a recording's, byte for byte, and others
 * were replaced by the file's signer. A track is original only if nothing that a player uses for it comes from
 * elsewhere.
 */
import { equalBytes } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { boxAt, maxBoxHeaderLength, readBoxHeader } from "../media/boxes.ts";
import type { MovieTrack } from "../media/mp4-fragments.ts";
import { isSegmentAt, joinSpans, type WorkBudget } from "./compare-segments.ts";
import {
  affectsOnlyItsTrack,
  type Fragment,
  hasOnlyWholeBoxes,
  isSameTrack,
  type Movie,
  parseFragment,
  parseMovie,
} from "./fragmented-mp4.ts";
import type { Content } from "./random-access-content.ts";
import { type Recording, segmentsOf, startOf } from "./recording.ts";
import type { SegmentMark } from "./recording-mark.ts";
import type { RecordingSpan, SegmentsReport } from "./segment-differences.ts";

/** A limit far above real headers of a file or fragment, which have a few kilobytes. */
const maxHeaderBytes = 1024 * 1024;

/** Implements `compareRedacted`: finds which tracks and seconds of a redacted file come from the recording. */
export async function compareTracks(recording: Recording, content: Content): Promise<SegmentsReport> {
  const [header, ...segments] = segmentsOf(recording);
  const isTimed = startOf(recording).unit === "seconds";
  const headers = header && isTimed ? await readHeaders(content, header) : undefined;
  const fragments = headers && (await readFragments(content, headers, segments));
  const trackSpans = headers && fragments ? classifyTracks(headers, fragments) : { parts: [], altered: [], added: [] };
  const noDifferences = { missing: [], moved: [], repeated: [], gaps: [] };
  return { unit: "seconds", total: segments.length, isIntact: false, ...noDifferences, ...trackSpans };
}

interface MovieHeaders {
  /** The header that players read. */
  readonly redacted: Movie;
  readonly original: Movie;
  /** Where the fragments begin. */
  readonly fragmentsOffset: number;
}

/** Reads the file's own header, and the recording's header, which is stored in a box that players skip. */
async function readHeaders(content: Content, { length, digest }: SegmentMark): Promise<MovieHeaders | undefined> {
  const fileTypeBox = await readBox(content, 0, "ftyp");
  const movieBox = fileTypeBox && (await readBox(content, fileTypeBox.end, "moov"));
  const originalBox = movieBox && (await readBox(content, movieBox.end, "free"));
  if (originalBox?.body.length !== length || !equalBytes(sha256(originalBox.body), digest)) return undefined;
  const redacted = parseMovie(movieBox?.body);
  const original = parseMovie(boxAt(originalBox.body, "moov"));
  if (movieBox === undefined || !hasOnlyWholeBoxes(movieBox.body) || redacted === undefined || original === undefined)
    return undefined;
  const isSameType = equalBytes(
    fileTypeBox?.body ?? new Uint8Array(),
    boxAt(originalBox.body, "ftyp") ?? new Uint8Array(),
  );
  const isHarmless = ({ id, body }: MovieTrack): boolean =>
    equalBytes(body, original.tracks.get(id)?.body ?? new Uint8Array()) || affectsOnlyItsTrack({ type: "trak", body });
  return isSameType && redacted.tracks.values().every(isHarmless)
    ? { redacted, original, fragmentsOffset: originalBox.end }
    : undefined;
}

/** Undefined if another box, or an incomplete one, is at that position. */
async function readBox(
  content: Content,
  offset: number,
  type: string,
): Promise<{ readonly body: Uint8Array; readonly end: number } | undefined> {
  const header = await readHeaderAt(content, offset);
  if (header?.type !== type || header.length > maxHeaderBytes || header.end > content.size) return undefined;
  return { body: await content.read(offset + header.header, header.end), end: header.end };
}

type BoxHeader = NonNullable<ReturnType<typeof readBoxHeader>>;

async function readHeaderAt(
  content: Content,
  offset: number,
): Promise<(BoxHeader & { readonly end: number }) | undefined> {
  if (offset >= content.size) return undefined;
  const header = readBoxHeader(await content.read(offset, Math.min(offset + maxBoxHeaderLength, content.size)));
  return header === undefined || header.length === 0 ? undefined : { ...header, end: offset + header.length };
}

interface TrackFragment extends Fragment {
  /** The recording's segment that contains it; undefined if it is not from the recording. */
  readonly segment: SegmentMark | undefined;
}

/** All fragments; undefined when the file holds anything else, since a player might treat that as part of a track. */
async function readFragments(
  content: Content,
  { redacted, fragmentsOffset: start }: MovieHeaders,
  segments: readonly SegmentMark[],
): Promise<readonly TrackFragment[] | undefined> {
  const fragments: TrackFragment[] = [];
  const budget: WorkBudget = { remainingBytes: 4 * content.size };
  for (let [offset, nextSegment] = [start, 0]; offset < content.size;) {
    const expected = segments[nextSegment];
    const segment = expected && (await isSegmentAt(expected, offset, content, budget)) ? expected : undefined;
    if (segment !== undefined) nextSegment += 1;
    const run = await (segment === undefined
      ? readFragment(content, offset, redacted)
      : readSegmentFragments(content, offset, segment, redacted));
    if (run === undefined) return undefined;
    for (const fragment of run.fragments) fragments.push({ ...fragment, segment });
    offset = run.end;
  }
  return fragments;
}

interface FragmentRun {
  readonly fragments: readonly Fragment[];
  readonly end: number;
}

async function readFragment(content: Content, offset: number, movie: Movie): Promise<FragmentRun | undefined> {
  const box = await readBox(content, offset, "moof");
  const fragment =
    box && affectsOnlyItsTrack({ type: "moof", body: box.body }) ? parseFragment(box.body, movie) : undefined;
  const dataHeader = box && (await readHeaderAt(content, box.end));
  if (fragment === undefined || dataHeader?.type !== "mdat" || dataHeader.end > content.size) return undefined;
  return { fragments: [fragment], end: dataHeader.end };
}

/**
 * The fragments in a segment. Other boxes that a device writes around them, such as an index at the end, are skipped.
 */
async function readSegmentFragments(
  content: Content,
  start: number,
  { length }: SegmentMark,
  movie: Movie,
): Promise<FragmentRun | undefined> {
  const fragments: Fragment[] = [];
  const end = start + length;
  for (let offset = start; offset < end;) {
    const header = await readHeaderAt(content, offset);
    if (header === undefined || header.end > end) return undefined;
    if (header.type === "moof") {
      const fragment = parseFragment(await content.read(offset + header.header, header.end), movie);
      if (fragment === undefined) return undefined;
      fragments.push(fragment);
    }
    offset = header.end;
  }
  return { fragments, end };
}

function classifyTracks(
  { redacted, original }: MovieHeaders,
  fragments: readonly TrackFragment[],
): Pick<SegmentsReport, "parts" | "altered" | "added"> {
  const originalIds = [...original.tracks.keys()];
  const addedIds = [...redacted.tracks.keys()].filter((id) => !original.tracks.has(id));
  const channels = new Map([...originalIds, ...addedIds].map((id, index) => [id, index + 1]));
  const changedIds = new Set(
    fragments.flatMap(({ track, segment }) => (segment?.channel === channels.get(track) ? [] : [track])),
  );
  const isOriginal = (id: number): boolean => isSameTrack(redacted, original, id) && !changedIds.has(id);

  const secondsOf = ({ track }: Fragment, ticks: number): number =>
    ticks / (redacted.tracks.get(track)?.timescale || 1);
  // A recording's time starts at 0, whatever the camera's own counter was.
  const firstOriginalFragment = fragments.find(({ segment }) => segment !== undefined);
  const startSeconds =
    firstOriginalFragment === undefined
      ? 0
      : secondsOf(firstOriginalFragment, firstOriginalFragment.from) -
        (firstOriginalFragment.segment?.from ?? 0) / 1000;
  const spans = new Map<number, (RecordingSpan & { readonly channel: number })[]>();
  for (const fragment of fragments) {
    const { track, segment, from, duration } = fragment;
    const start = Math.max(0, secondsOf(fragment, from) - startSeconds);
    const span =
      segment === undefined
        ? { from: roundToMs(start), to: roundToMs(start + secondsOf(fragment, duration)) }
        : { from: segment.from / 1000, to: (segment.from + segment.duration) / 1000 };
    const trackSpans = spans.get(track) ?? [];
    trackSpans.push({ ...span, channel: channels.get(track) ?? 0 });
    spans.set(track, trackSpans);
  }
  const spansOf = (ids: readonly number[]): RecordingSpan[] => ids.flatMap((id) => joinSpans(spans.get(id) ?? []));
  return {
    parts: spansOf(originalIds.filter(isOriginal)),
    altered: spansOf(originalIds.filter((id) => !isOriginal(id))),
    added: spansOf(addedIds),
  };
}

/** Rounds seconds to milliseconds. */
function roundToMs(seconds: number): number {
  return Math.round(seconds * 1000) / 1000;
}

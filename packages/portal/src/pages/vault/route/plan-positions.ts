/** Which positions go with a clip. Only whole signed segments can be proven, so they may be more than were asked for. */
import { type RecordingSpan, segmentsOf } from "@attestry/core";
import type { GeoPosition, Track } from "@attestry/core/internal/track";
import type { RecordingReport } from "../../../verify/describe-recording.ts";
import type { RouteFile } from "./route-sources.ts";

export interface PositionsPlan {
  /** The bytes of the file that go along. */
  readonly bytes: RecordingSpan;
  /** The seconds of the video from the first to the last position in those bytes. */
  readonly seconds: RecordingSpan;
  /** Whether any of them is outside the clip. */
  readonly isWider: boolean;
}

/** Undefined if the file has no position in these seconds of the video. */
export function planPositions(
  {
    object,
    tracks,
    segmentList,
  }: Pick<RouteFile, "tracks" | "segmentList"> & { readonly object: { readonly size: number } },
  clip: RecordingSpan,
): PositionsPlan | undefined {
  const positions = tracks.flatMap((track) => track.positions);
  const secondsOf = ({ shownAtMs = Number.NaN }: GeoPosition): number => shownAtMs / 1000;
  const isInClip = (position: GeoPosition): boolean =>
    secondsOf(position) >= clip.from && secondsOf(position) < clip.to;
  const offsets = positions.filter(isInClip).map(({ offset }) => offset);
  if (offsets.length === 0) return undefined;
  const wanted = spanOf(tracks.some(({ needsHeader }) => needsHeader) ? [0, ...offsets] : offsets);
  const segments = segmentList === undefined ? [{ offset: 0, length: object.size }] : segmentsOf(segmentList.recording);
  const bytes = spanOf(
    segments
      .filter(({ offset, length }) => offset <= wanted.to && offset + length > wanted.from)
      .flatMap(({ offset, length }) => [offset, offset + length]),
  );
  const included = positions.filter(({ offset }) => offset >= bytes.from && offset < bytes.to);
  return {
    bytes,
    seconds: spanOf(included.map(secondsOf).filter(Number.isFinite)),
    isWider: !included.every(isInClip),
  };
}

/** A feed's tracks, cut to the segments that overlap these seconds of its recording. */
export function tracksInClip(
  tracks: readonly Track[],
  { segmentLocations }: Pick<RecordingReport, "segmentLocations">,
  clip: RecordingSpan,
): Track[] {
  const segments = segmentLocations.filter(({ from, to }) => from < clip.to && to > clip.from);
  const bytes = spanOf(segments.flatMap(({ fileOffset, length }) => [fileOffset, fileOffset + length]));
  return tracks
    .map(({ name, positions }) => ({
      name,
      positions: positions.filter(({ offset }) => offset >= bytes.from && offset < bytes.to),
    }))
    .filter(({ positions }) => positions.length > 0);
}

function spanOf(values: readonly number[]): RecordingSpan {
  return {
    from: values.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY),
    to: values.reduce((a, b) => Math.max(a, b), Number.NEGATIVE_INFINITY),
  };
}

/** A recording with geographic positions. Seeking on its strip moves the current position on the map. */

import type { GeoPosition, Track } from "@attestry/core/internal/track";
import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import { breaksOf } from "../../track/track-breaks.ts";
import type { RecordingReport } from "../../verify/describe-recording.ts";
import type { RecordingWords } from "./positions.ts";
import { RecordingSegments } from "./recording-segments.tsx";
import { TrackMap } from "./track-map.tsx";
import { TrackTable } from "./track-table.tsx";

export interface TrackedRecordingProps {
  readonly words: RecordingWords;
  readonly recording: RecordingReport;
  /** At least one. */
  readonly tracks: readonly Track[];
}

export function TrackedRecording({ words, recording, tracks }: TrackedRecordingProps): VNode {
  const [playhead, setPlayhead] = useState(recording.extent.from);
  return (
    <>
      <RecordingSegments
        words={words}
        recording={recording}
        player={recording.isIntact ? { label: words.position, position: playhead, onSeek: setPlayhead } : undefined}
      />
      <TrackViews words={words} recording={recording} tracks={tracks} playhead={playhead} />
    </>
  );
}

interface TrackViewsProps extends Omit<TrackedRecordingProps, "recording"> {
  /** Undefined if the recording's list of segments is not available. */
  readonly recording?: RecordingReport | undefined;
  /** The playback position, in the recording's unit (seconds or bytes); without a recording, in seconds of the video. */
  readonly playhead?: number | undefined;
}

/** The map and the table of positions. */
export function TrackViews({ words, recording, tracks, playhead }: TrackViewsProps): VNode {
  const breaks = useMemo(() => (recording === undefined ? [] : breaksOf(recording)), [recording]);
  const table = useMemo(() => <TrackTable words={words.map} tracks={tracks} />, [words, tracks]);
  const unreadCount = tracks[0]?.unreadCount ?? 0;
  const startTime = tracks[0]?.positions[0]?.time;
  const isPast = (position: GeoPosition): boolean => {
    if (playhead === undefined) return true;
    if (recording === undefined) return (secondsOf(position, startTime) ?? 0) <= playhead;
    // In a changed file, positions cannot be mapped to seconds.
    return !recording.isIntact || positionOf(recording, position, startTime) <= playhead;
  };
  return (
    <>
      <TrackMap words={words.map} tracks={tracks} breaks={breaks} isPast={isPast} />
      {unreadCount > 0 && <p class="verdict__caution">{words.map.unread(unreadCount)}</p>}
      {table}
    </>
  );
}

/**
 * Where in the recording a geographic position occurs, in the recording's unit (seconds or bytes).
 * @param startTime the time of the first geographic position
 */
function positionOf(
  { segmentLocations, unit, extent }: RecordingReport,
  position: GeoPosition,
  startTime?: number,
): number {
  // A video that was signed by its frames has no segments, so the position's own time is used.
  const seconds = secondsOf(position, startTime);
  if (segmentLocations.length < 2 && unit === "seconds" && seconds !== undefined) return extent.from + seconds;
  const { offset } = position;
  const piece = segmentLocations.findLast(({ fileOffset }) => fileOffset <= offset);
  if (piece === undefined) return 0;
  return piece.from + ((piece.to - piece.from) * (offset - piece.fileOffset)) / piece.length;
}

/** Seconds since the video's start, or else since the first position. */
function secondsOf({ shownAtMs, time }: GeoPosition, startTime: number | undefined): number | undefined {
  if (shownAtMs !== undefined) return shownAtMs / 1000;
  return time === undefined || startTime === undefined ? undefined : (time - startTime) / 1000;
}

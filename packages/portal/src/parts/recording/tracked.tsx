/** A recording with geographic positions. Seeking on its strip moves the current position on the map. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { Position, Track } from "../../track/position.ts";
import type { RecordingFound } from "../../verify/recording.ts";
import { RecordingPieces } from "./pieces.tsx";
import type { RecordingWords } from "./positions.ts";
import { TrackMap } from "./track-map.tsx";
import { TrackTable } from "./track-table.tsx";

export interface TrackedRecordingProps {
  readonly words: RecordingWords;
  readonly recording: RecordingFound;
  /** At least one. */
  readonly tracks: readonly Track[];
}

export function TrackedRecording({ words, recording, tracks }: TrackedRecordingProps): VNode {
  const [at, setAt] = useState(recording.extent.from);
  const { isIntact } = recording;
  // In a changed file, positions cannot be mapped to seconds.
  const isPast = ({ offset }: Position): boolean => !isIntact || positionOf(recording, offset) <= at;
  return (
    <>
      <RecordingPieces
        words={words}
        recording={recording}
        player={isIntact ? { label: words.position, at, onSeek: setAt } : undefined}
      />
      <TrackMap words={words.map} tracks={tracks} isPast={isPast} />
      <TrackTable words={words.map} tracks={tracks} />
    </>
  );
}

/** Where a byte of the file is, in the recording's unit. */
function positionOf({ pieces }: RecordingFound, offset: number): number {
  const piece = pieces.findLast(({ start }) => start <= offset);
  if (piece === undefined) return 0;
  return piece.from + ((piece.to - piece.from) * (offset - piece.start)) / piece.length;
}

/** A file that is a recording, or a part of one: piece by piece, and on a map where it has positions. */
import type { VNode } from "preact";
import { RecordingPieces } from "../../parts/recording/pieces.tsx";
import type { RecordingWords } from "../../parts/recording/positions.ts";
import { useRemote } from "../../remote.ts";
import type { RecordingFound } from "../../verify/recording.ts";

export interface FileRecordingProps {
  readonly words: RecordingWords;
  readonly recording: RecordingFound;
  readonly content: Blob;
}

export function FileRecording({ words, recording, content }: FileRecordingProps): VNode {
  // Few files have positions: what draws them is loaded for those alone.
  const { value } = useRemote(async () => {
    const { findTracks } = await import("../../track/track.ts");
    const tracks = await findTracks(content);
    if (tracks.length === 0) return undefined;
    const { TrackedRecording } = await import("../../parts/recording/tracked.tsx");
    return { tracks, TrackedRecording };
  }, recording.name);
  if (value === undefined) return <RecordingPieces words={words} recording={recording} />;
  return <value.TrackedRecording words={words} recording={recording} tracks={value.tracks} />;
}

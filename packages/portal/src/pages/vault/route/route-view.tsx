/** A video's route under its player, with the choice of the file that it comes from. */
import type { VNode } from "preact";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { ChoiceField, TextField } from "../../../parts/field.tsx";
import { TrackViews } from "../../../parts/recording/tracked-recording.tsx";
import type { RecordingReport } from "../../../verify/describe-recording.ts";
import type { VaultWords } from "../vault-context.ts";
import { parseOffsetSeconds, type Route } from "./use-route.ts";

export interface RouteViewProps {
  readonly words: VaultWords;
  readonly route: Route;
  /** The video's signed segments, if they are known. */
  readonly recording?: RecordingReport | undefined;
  /** The playback position, in the recording's unit; without a recording, in seconds. */
  readonly playhead: number;
  /** The playback position, in seconds since the first picture. */
  readonly videoSeconds: number;
}

export function RouteView({ words, route, recording, playhead, videoSeconds }: RouteViewProps): VNode | null {
  const { embeddedTracks, sources, sourceId, file, offsetText, problem } = route;
  const labels = words.route;
  const tracks = sourceId === "" ? embeddedTracks : (file?.tracks ?? []);
  const hasChoice =
    sources.length + Number(embeddedTracks.length > 0) > 1 || sources.some(({ isSidecar }) => !isSidecar);
  if (tracks.length === 0 && !hasChoice && problem === undefined) return null;
  // Only a stream's own metadata lies in the recording's segments. All other positions have their time in the video.
  const isInSegments = sourceId === "" && tracks[0]?.positions[0]?.shownAtMs === undefined;
  const isRecordingClock = isInSegments || offsetText !== undefined;
  return (
    <section aria-labelledby="route">
      <h3 id="route">{labels.heading}</h3>
      {hasChoice && (
        <ChoiceField
          id="route-source"
          label={labels.source}
          options={[
            ["", embeddedTracks.length > 0 ? labels.embedded : labels.noSource],
            ...sources.map(({ object }) => [object.id, object.privateName ?? object.subject] as const),
          ]}
          value={sourceId}
          onChange={route.chooseSource}
        />
      )}
      {problem && <FailureAlert words={words} error={problem} />}
      {file?.tracks.length === 0 && <p role="status">{labels.empty}</p>}
      {offsetText !== undefined && (
        <TextField
          id="route-offset"
          label={labels.offset}
          hint={file?.clockOffsetSeconds === undefined ? labels.offsetUnknown : labels.offsetByClocks}
          error={parseOffsetSeconds(offsetText) === undefined ? labels.invalidOffset : undefined}
          value={offsetText}
          onInput={route.setOffsetText}
        />
      )}
      {tracks.length > 0 && (
        <TrackViews
          words={words.recording}
          tracks={tracks}
          recording={isInSegments ? recording : undefined}
          playhead={isRecordingClock ? playhead : videoSeconds}
        />
      )}
    </section>
  );
}

/** Shows telemetry, which cannot be played: its strip (timeline) and any GPS positions, as a map and a table. */
import { maxTrackBytes, readTracks } from "@attestry/core/internal/track";
import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { TrackViews } from "../../../parts/recording/tracked-recording.tsx";
import { useRemote } from "../../../use-remote.ts";
import { readRange } from "../../../verify/file-content.ts";
import { contentUrlOf } from "../download-content.ts";
import { VehicleField } from "../route/vehicle-field.tsx";
import type { AccessProps } from "../vault-context.ts";
import { TimelineControls } from "./timeline-controls.tsx";
import { useSegmentList } from "./use-segment-list.ts";

export function TelemetryView({ context, object, purpose, onAccessed }: AccessProps): VNode {
  const words = context.words.recording;
  const segmentList = useSegmentList(context, object, purpose);
  const { value, problem } = useRemote(async () => {
    const content = await readRange(contentUrlOf(object, purpose), 0, Math.min(object.size, maxTrackBytes));
    onAccessed();
    return readTracks(content);
  }, object.id);
  const tracks = value ?? [];
  const [chosenVehicle, setChosenVehicle] = useState("");
  const isComplete = object.size <= maxTrackBytes;
  const isOnlyTrack = tracks.length === 1 && (isComplete || tracks[0]?.name === "");
  const vehicle = isOnlyTrack ? tracks[0]?.name : chosenVehicle.trim() || undefined;
  const shownTracks = useMemo(() => tracks.filter(({ name }) => name === (vehicle ?? name)), [value, vehicle]);
  if (problem !== undefined) return <FailureAlert words={context.words} error={problem} />;
  if (value === undefined) return <p role="status">{context.words.loading}</p>;
  return (
    <>
      {tracks.length === 0 && <p>{words.map.none}</p>}
      {tracks.length > 0 && !isOnlyTrack && (
        <VehicleField
          words={context.words.route}
          tracks={tracks}
          isComplete={isComplete}
          value={chosenVehicle}
          onChange={setChosenVehicle}
        />
      )}
      <TimelineControls
        context={context}
        object={object}
        purpose={purpose}
        segmentList={segmentList}
        onAccessed={onAccessed}
        positions={{ tracks, vehicle, isComplete }}
        renderMap={(recording, playhead) =>
          shownTracks.length === 0 ? null : (
            <TrackViews words={words} recording={recording} playhead={playhead} tracks={shownTracks} />
          )
        }
      />
    </>
  );
}

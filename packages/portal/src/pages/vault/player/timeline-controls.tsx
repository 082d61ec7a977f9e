/** The controls under a player: the recording's strip (timeline), the clip export, and a map of its positions. */
import type { RecordingSpan } from "@attestry/core";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { RecordingSegments } from "../../../parts/recording/recording-segments.tsx";
import type { StripPlayer, StripRange } from "../../../parts/recording/recording-strip.tsx";
import type { RecordingReport } from "../../../verify/describe-recording.ts";
import { RouteView } from "../route/route-view.tsx";
import { useRoute } from "../route/use-route.ts";
import type { AccessProps } from "../vault-context.ts";
import { ClipForm, type ClipPositions } from "./clip-form.tsx";
import { SegmentCheck } from "./segment-check.tsx";
import type { SegmentListState } from "./use-segment-list.ts";

export interface TimelineControlsProps extends AccessProps {
  readonly segmentList: SegmentListState;
  readonly positions: ClipPositions;
  /** Returns the handlers that keep the strip in step with a player, given the recording's span. */
  readonly syncWithPlayer?: ((extent: RecordingSpan) => Pick<StripPlayer, "position" | "onSeek">) | undefined;
  /** Called without arguments if the recording's list of segments is not available. */
  renderMap(recording?: RecordingReport, playhead?: number): VNode | null;
}

interface PlayerControlsProps extends Omit<TimelineControlsProps, "positions" | "renderMap"> {
  /** The player's position, in seconds since the first picture. */
  readonly videoSeconds: number;
}

/** The controls of a video or a sound recording, with its route. */
export function PlayerControls({ videoSeconds, ...props }: PlayerControlsProps): VNode {
  const route = useRoute(props.context, props.object, props.purpose);
  const renderMap: TimelineControlsProps["renderMap"] = (recording, stripPosition = videoSeconds) => {
    const playhead = recording?.unit === "bytes" && route.file ? videoSeconds : stripPosition;
    // Without a player, only the strip moves the mark.
    const seconds = props.syncWithPlayer ? videoSeconds : playhead;
    return (
      <RouteView
        words={props.context.words}
        route={route}
        recording={recording}
        playhead={playhead}
        videoSeconds={seconds}
      />
    );
  };
  return <TimelineControls {...props} positions={{ route }} renderMap={renderMap} />;
}

export function TimelineControls(props: TimelineControlsProps): VNode {
  const { context, object, purpose, segmentList, renderMap } = props;
  return (
    <>
      <SegmentCheck context={context} object={object} purpose={purpose} segmentList={segmentList}>
        {(recording) => <VerifiedTimeline {...props} recording={recording} />}
      </SegmentCheck>
      {segmentList.isLoaded && segmentList.value === undefined && renderMap()}
    </>
  );
}

function VerifiedTimeline(props: TimelineControlsProps & { readonly recording: RecordingReport }): VNode {
  const { context, object, purpose, segmentList, recording, positions, syncWithPlayer, renderMap, onAccessed } = props;
  const words = context.words.recording;
  const [selectedPosition, setSelectedPosition] = useState(recording.extent.from);
  const { position, onSeek } = syncWithPlayer?.(recording.extent) ?? {
    position: selectedPosition,
    onSeek: setSelectedPosition,
  };
  const [span, setSpan] = useState(recording.extent);
  const range: StripRange = {
    ...span,
    labels: context.words.clip.handles,
    onMove(end, to) {
      setSpan((previous) => ({ ...previous, [end]: to }));
      onSeek(to); // so that the user sees where the clip begins or ends
    },
  };
  const mayClip = context.hasPermission("object:export") && recording.isIntact && recording.unit === "seconds";
  const proof = mayClip ? segmentList.value?.proof : undefined;
  return (
    <>
      <RecordingSegments
        words={words}
        recording={recording}
        // In a changed file, player time cannot be mapped to the recording's seconds.
        player={recording.isIntact ? { label: words.position, position, onSeek, range: proof && range } : undefined}
      />
      {renderMap(recording, position)}
      {proof && (
        <ClipForm
          context={context}
          object={object}
          purpose={purpose}
          proof={proof}
          recording={recording}
          range={range}
          positions={positions}
          onAccessed={onAccessed}
          playbackSeconds={position}
        />
      )}
    </>
  );
}

/**
 * Plays a recording. If its segment list is in the vault or the user supplies it, a timeline of the segments (the
 * strip) is shown under the player.
 */
import { type AttestryError, isAttestryError } from "@attestry/core";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { recordName } from "../describe-object.ts";
import { contentUrlOf } from "../download-content.ts";
import type { AccessProps } from "../vault-context.ts";
import { createFeeder, type Feeder } from "./create-feeder.ts";
import { isRedactedCopyName } from "./redacted-copy-name.ts";
import { mapTime } from "./time-map.ts";
import { PlayerControls, type TimelineControlsProps } from "./timeline-controls.tsx";
import { useSegmentList } from "./use-segment-list.ts";

export interface RecordingPlayerProps extends AccessProps {
  readonly kind: "video" | "audio";
  /** Played in place of the object. `leadSeconds` of it come before the recording's first picture. */
  readonly workingCopy?: { readonly url: string; readonly leadSeconds: number } | undefined;
  /** True if this browser cannot play the recording. Its strip is still shown, and clips can be exported. */
  readonly isUnplayable: boolean;
  onError(error?: AttestryError): void;
}

export function RecordingPlayer(props: RecordingPlayerProps): VNode {
  const { context, object, purpose } = props;
  const segmentList = useSegmentList(context, object, purpose);
  const [source, setSource] = useState<Feeder | "address" | undefined>(props.workingCopy && "address");
  const unmountController = useRef(new AbortController());
  useEffect(() => () => unmountController.current.abort(), []);
  useEffect(() => {
    if (!segmentList.isLoaded || source !== undefined) return; // a segment list that arrives later must not restart the player
    const recording = segmentList.value?.matchesContent ? segmentList.value.recording : undefined;
    createFeeder(object, contentUrlOf(object, purpose), recording, unmountController.current.signal).then(
      (feeder) => setSource(feeder ?? "address"),
      () => setSource("address"), // harmless: optional
    );
  }, [segmentList.isLoaded]);
  if (source === undefined) return <p role="status">{context.words.loading}</p>;
  const fail = (error?: AttestryError): void => {
    // If feeding segments fails, the browser may still be able to play the content from its URL.
    if (source === "address" || error !== undefined) props.onError(error);
    else setSource("address");
  };
  return <Player key={source === "address"} {...props} source={source} segmentList={segmentList} onError={fail} />;
}

interface PlayerProps extends RecordingPlayerProps {
  readonly source: Feeder | "address";
  readonly segmentList: ReturnType<typeof useSegmentList>;
}

function Player(props: PlayerProps): VNode {
  const { context, object, purpose, kind, source, segmentList, isUnplayable, workingCopy, onAccessed, onError } = props;
  const leadSeconds = workingCopy?.leadSeconds ?? 0;
  const words = context.words.access;
  const element = useRef<HTMLMediaElement>(null);
  const [time, setTime] = useState({ position: 0, length: 0 });
  const [lacksPicture, setLacksPicture] = useState(false);
  const trackTime = ({
    currentTarget: { currentTime, duration },
  }: {
    readonly currentTarget: HTMLMediaElement;
  }): void => setTime({ position: currentTime, length: Number.isFinite(duration) ? duration : 0 });
  useEffect(() => {
    const player = element.current;
    if (player === null) return;
    player.focus(); // so that the user can control the player by keyboard at once
    if (source === "address") return;
    const stopController = new AbortController();
    source.play(player, stopController.signal).catch((error: unknown) => {
      if (!stopController.signal.aborted) onError(isAttestryError(error) ? error : undefined);
    });
    return () => stopController.abort();
  }, []);
  const syncWithPlayer: TimelineControlsProps["syncWithPlayer"] = ({ from, to }) => {
    const sourceAnchors = source === "address" ? [] : source.anchors;
    const duration = sourceAnchors === undefined || time.length === 0 ? to - from : time.length;
    const innerAnchors = sourceAnchors?.filter(({ player }) => player > 0 && player < duration) ?? [];
    const anchors = [{ player: leadSeconds, recording: from }, ...innerAnchors, { player: duration, recording: to }];
    const onSeek = (position: number): void => {
      if (element.current !== null) element.current.currentTime = mapTime(anchors, "recording", position);
    };
    return { position: mapTime(anchors, "player", time.position), onSeek };
  };
  const mediaProps = {
    ...(source === "address" && { src: workingCopy?.url ?? contentUrlOf(object, purpose) }),
    "aria-label": words.player(recordName(object, context.words)),
    onError: () => onError(),
    onLoadedMetadata(): void {
      // A browser that cannot decode the picture, as often with H.265, plays the sound alone and reports no error.
      setLacksPicture(element.current instanceof HTMLVideoElement && element.current.videoWidth === 0);
      onAccessed();
    },
    onTimeUpdate: trackTime,
    onSeeking: trackTime,
    onDurationChange: trackTime,
    controls: true,
    autoPlay: true,
  } as const;
  // The player has no caption track, because evidence is shown unchanged.
  return (
    <>
      {!isUnplayable && kind === "video" && (
        <video {...mediaProps} ref={element as { current: HTMLVideoElement | null }} playsInline />
      )}
      {!isUnplayable && kind !== "video" && (
        <audio {...mediaProps} ref={element as { current: HTMLAudioElement | null }} />
      )}
      {lacksPicture && !isUnplayable && <p role="status">{words.noPicture}</p>}
      {source !== "address" && source.lacksSound && <p role="status">{words.noSound}</p>}
      {!isRedactedCopyName(object.subject) && (
        <PlayerControls
          context={context}
          object={object}
          purpose={purpose}
          segmentList={segmentList}
          onAccessed={onAccessed}
          videoSeconds={time.position - leadSeconds}
          syncWithPlayer={isUnplayable ? undefined : syncWithPlayer}
        />
      )}
    </>
  );
}

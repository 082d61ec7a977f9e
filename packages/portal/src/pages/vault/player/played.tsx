/**
 * Plays a recording. If the vault or the user has its segment list, the strip of its segments is shown under the
 * player.
 */
import { type AttestryError, isAttestryError } from "@attestry/core";
import type { VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { RecordingPieces } from "../../../parts/recording/pieces.tsx";
import type { VaultContext } from "../context.ts";
import { addressOf } from "../receive.ts";
import { recordName } from "../state.tsx";
import { type FeedSource, feed } from "./feed.ts";
import { Pieces } from "./pieces.tsx";
import { findSource } from "./source.ts";
import { useList } from "./use-list.ts";

export interface PlayedProps {
  readonly context: VaultContext;
  readonly object: VaultObject;
  readonly purpose: string;
  readonly kind: "video" | "audio";
  /** Called when the access is recorded. */
  onUsed(): void;
  onError(error?: AttestryError): void;
}

export function Played(props: PlayedProps): VNode {
  const { context, object, purpose } = props;
  const list = useList(context, object, purpose);
  const [source, setSource] = useState<FeedSource | "address">();
  useEffect(() => {
    if (!list.isKnown || source !== undefined) return; // a segment list that arrives later must not restart the player
    const finding = list.value?.isSame ? findSource(list.value.recording, addressOf(object, purpose)) : undefined;
    Promise.resolve(finding).then(
      (found) => setSource(found ?? "address"),
      () => setSource("address"),
    );
  }, [list.isKnown]);
  if (source === undefined) return <p role="status">{context.words.loading}</p>;
  const fail = (error?: AttestryError): void => {
    // If feeding segments fails, the browser may still be able to play the content from its URL.
    if (source === "address" || error !== undefined) props.onError(error);
    else setSource("address");
  };
  return <Player key={source === "address"} {...props} source={source} list={list} onError={fail} />;
}

interface PlayerProps extends PlayedProps {
  readonly source: FeedSource | "address";
  readonly list: ReturnType<typeof useList>;
}

function Player({ context, object, purpose, kind, source, list, onUsed, onError }: PlayerProps): VNode {
  const words = context.words.use;
  const element = useRef<HTMLMediaElement>(null);
  const [time, setTime] = useState({ at: 0, length: 0 });
  const note = ({ currentTarget: { currentTime, duration } }: { readonly currentTarget: HTMLMediaElement }): void =>
    setTime({ at: currentTime, length: Number.isFinite(duration) ? duration : 0 });
  useEffect(() => {
    const player = element.current;
    if (player === null) return;
    player.focus(); // so that the keyboard controls the player at once
    if (source === "address") return;
    const stop = new AbortController();
    feed(player, source, stop.signal).catch((error: unknown) => {
      if (!stop.signal.aborted) onError(isAttestryError(error) ? error : undefined);
    });
    return () => stop.abort();
  }, []);
  const playing = {
    ...(source === "address" && { src: addressOf(object, purpose) }),
    "aria-label": words.player(recordName(object, context.words)),
    onError: () => onError(),
    onLoadedMetadata: onUsed,
    onTimeUpdate: note,
    onSeeking: note,
    onDurationChange: note,
    controls: true,
    autoPlay: true,
  } as const;
  // Evidence is shown as it is: it has no captions.
  return (
    <>
      {kind === "video" ? (
        <video {...playing} ref={element as { current: HTMLVideoElement | null }} playsInline />
      ) : (
        <audio {...playing} ref={element as { current: HTMLAudioElement | null }} />
      )}
      <Pieces {...{ context, object, purpose, list }}>
        {(recording) => {
          const { from, to } = recording.extent;
          // If the player's time is not the recording's, the two are assumed to be proportional.
          const scale = source === "address" && time.length > 0 ? (to - from) / time.length : 1;
          const onSeek = (position: number): void => {
            if (element.current !== null) element.current.currentTime = (position - from) / scale;
          };
          const player = { label: context.words.recording.position, at: Math.min(to, from + time.at * scale), onSeek };
          return (
            <RecordingPieces
              words={context.words.recording}
              recording={recording}
              // In a changed file, player time cannot be mapped to the recording's seconds.
              player={recording.isIntact ? player : undefined}
            />
          );
        }}
      </Pieces>
    </>
  );
}

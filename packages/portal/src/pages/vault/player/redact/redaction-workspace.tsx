/** The working copy with its boxes, the timeline and the tools, and the keys that work them. */
import type { MediaDescription, OpenWorkingCopy, WorkingCopyIndex } from "@attestry/core/internal/redaction";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Button } from "../../../../parts/button.tsx";
import { Checkbox } from "../../../../parts/checkbox.tsx";
import { useShell } from "../../../../shell.ts";
import { BoxOverlay } from "./box-overlay.tsx";
import { createDraftActions } from "./draft-actions.ts";
import { PlaybackControls, playbackKeysOf } from "./playback-controls.tsx";
import { isDuring, recipeOf } from "./redaction-draft.ts";
import { RedactionForm } from "./redaction-form.tsx";
import type { ItemRef, RedactWords } from "./redaction-props.ts";
import type { JobState } from "./redaction-result.tsx";
import { RedactionTimeline } from "./redaction-timeline.tsx";
import { usePlaybackClock } from "./use-playback-clock.ts";
import type { DraftState } from "./use-redaction-draft.ts";

export interface RedactionWorkspaceProps {
  readonly words: RedactWords;
  readonly kind: MediaDescription["kind"];
  readonly copy: OpenWorkingCopy;
  readonly index: WorkingCopyIndex;
  readonly draftState: DraftState;
  readonly job: JobState;
}

const defaultBoxRect = { x: 0.4, y: 0.35, width: 0.2, height: 0.3 };
const followSpeed = 0.25;

export function RedactionWorkspace({ words, kind, copy, index, draftState, job }: RedactionWorkspaceProps): VNode {
  const { language } = useShell();
  const { draft, update, undo, redo, saving } = draftState;
  const player = useRef<HTMLVideoElement>(null);
  const clock = usePlaybackClock(player, index.frameTimes);
  const actions = createDraftActions(update, clock, language);
  const [isUnplayable, setUnplayable] = useState(false);
  const [aspectRatio, setAspectRatio] = useState<number>();
  const [isSeeThrough, setSeeThrough] = useState(false);
  const [follows, setFollows] = useState(false);
  const [selected, setSelected] = useState<ItemRef>();
  /** A new object each time, so that the same element can get the focus again. */
  const [focus, setFocus] = useState<{ readonly selector: string }>();
  useEffect(() => focus && document.querySelector<HTMLElement>(focus.selector)?.focus(), [focus]);

  const addBox = (): void => {
    actions.placeBox(draft.boxes.length, defaultBoxRect, { from: clock.now(), to: clock.now() });
    setFocus({ selector: `#box-${draft.boxes.length}` });
  };
  const addMute = (): void => {
    actions.addMute();
    setSelected({ list: "mutes", index: draft.mutes.length });
  };
  const setEnd = (end: "from" | "to"): void =>
    selected && actions.change(selected, { [end]: actions.timeTextOf(end, selected.list === "boxes") });
  const canCover = Boolean(aspectRatio);
  const canMute = index.peaks.length > 0;

  function onKeyDown(event: KeyboardEvent): void {
    const target = event.target as HTMLElement;
    const key = event.key.toLowerCase();
    if (
      event.altKey ||
      target.matches("select") ||
      (key === " " && target.matches("button:not(.redact__box), summary, [type=checkbox]"))
    )
      return;
    const historyKeys = { z: event.shiftKey ? redo : undo, y: redo };
    const keys = {
      ...(canCover && { b: addBox }),
      ...(canMute && { m: addMute }),
      ...(kind !== "image" && {
        ...playbackKeysOf(clock, event.shiftKey),
        i: () => setEnd("from"),
        o: () => setEnd("to"),
      }),
    };
    const actionsByKey: Partial<Record<string, (() => void) | undefined>> =
      event.ctrlKey || event.metaKey ? historyKeys : keys;
    const action = actionsByKey[key];
    if (action === undefined) return;
    event.preventDefault();
    action();
  }

  const isMuted = draft.mutes.some((mute) => isDuring(mute, clock.time));
  return (
    <>
      {isUnplayable && <p role="alert">{words.unplayable}</p>}
      <fieldset class="redact__workspace" aria-label={words.workspace} tabIndex={-1} onKeyDown={onKeyDown}>
        <div class="redact__stage" style={{ maxWidth: aspectRatio ? `${Math.round(55 * aspectRatio)}vh` : undefined }}>
          {kind === "image" ? (
            <img
              src={copy.path}
              alt={words.picture}
              onLoad={({ currentTarget: photo }) => setAspectRatio(photo.naturalWidth / photo.naturalHeight)}
              onError={() => setUnplayable(true)}
            />
          ) : (
            <video
              ref={player}
              src={copy.path}
              hidden={kind === "audio"}
              muted={isMuted}
              preload="auto"
              playsInline
              aria-label={words.picture}
              onLoadedData={({ currentTarget: video }) =>
                kind === "video" && setAspectRatio(video.videoWidth / video.videoHeight)
              }
              onError={() => setUnplayable(true)}
            />
          )}
          {canCover && (
            <BoxOverlay
              words={words}
              clock={clock}
              actions={actions}
              isSeeThrough={isSeeThrough}
              follows={follows}
              boxes={draft.boxes}
              onSelect={(position) => setSelected({ list: "boxes", index: position })}
            />
          )}
        </div>
        {kind !== "image" && <PlaybackControls words={words} clock={clock} kind={kind} isMuted={isMuted} />}
        {clock.length > 0 && (
          <RedactionTimeline
            words={words}
            clock={clock}
            draft={draft}
            selected={selected}
            peaks={index.peaks}
            onSelect={setSelected}
          />
        )}
        <div class="use__buttons">
          {kind !== "audio" && <Button label={words.addBox} disabled={!canCover} onClick={addBox} />}
          {canMute && <Button label={words.addMute} onClick={addMute} />}
          <Button label={words.undo} aria-disabled={undo === undefined} onClick={undo} />
          <Button label={words.redo} aria-disabled={redo === undefined} onClick={redo} />
        </div>
        <p class="redact__options">
          {kind === "video" && (
            <Checkbox
              label={words.follow}
              isChecked={follows}
              onChange={(isOn) => {
                setFollows(isOn);
                clock.setSpeed(isOn ? followSpeed : 1);
              }}
            />
          )}
          {kind !== "audio" && <Checkbox label={words.seeThrough} isChecked={isSeeThrough} onChange={setSeeThrough} />}
          {(saving === "saved" || saving === "saving") && undo && (
            <span data-saving={saving} aria-live="polite">
              {words.saving[saving]}
            </span>
          )}
        </p>
        <details class="redact__keys">
          <summary>{words.keysHeading}</summary>
          <ul>
            {kind !== "audio" && <li id="redact-keys">{words.keys.boxes}</li>}
            {kind !== "image" && words.keys.playback.map((text) => <li key={text}>{text}</li>)}
            <li>{words.keys.history}</li>
          </ul>
        </details>
      </fieldset>
      <RedactionForm
        words={words}
        draftState={draftState}
        actions={actions}
        clock={kind === "image" ? undefined : clock}
        isBusy={job.isBusy}
        onSubmit={() => {
          clock.pause();
          job.start({ recipe: recipeOf(draft, clock.length, copy.recipe) });
        }}
      />
    </>
  );
}

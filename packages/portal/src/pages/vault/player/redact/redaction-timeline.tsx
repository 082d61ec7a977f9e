/** The waveform, and a lane for each box and muted range. It shows the whole recording, or the part around the playhead. */
import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import { Button } from "../../../../parts/button.tsx";
import { useShell } from "../../../../shell.ts";
import { formatExactTime } from "./exact-time.ts";
import { type DraftBox, type DraftMute, type RedactionDraft, secondsOf } from "./redaction-draft.ts";
import type { ItemRef, RedactWords } from "./redaction-props.ts";
import type { PlaybackClock } from "./use-playback-clock.ts";

export interface RedactionTimelineProps {
  readonly words: RedactWords;
  readonly clock: PlaybackClock;
  readonly draft: RedactionDraft;
  /** From 0 to 255, twenty a second. */
  readonly peaks: readonly number[];
  readonly selected: ItemRef | undefined;
  onSelect(item: ItemRef): void;
}

const peaksPerSecond = 20;
/** The width of each drawing, in its own units. */
const columns = 600;
const zoomSeconds = [60, 10];

export function RedactionTimeline({ words, clock, draft, peaks, selected, onSelect }: RedactionTimelineProps): VNode {
  const { language } = useShell();
  const [zoom, setZoom] = useState(0);
  const span = zoom || clock.length;
  const start = zoom && Math.floor(Math.min(clock.time, clock.length - 0.001) / zoom) * zoom;
  const columnOf = (time: number): number => Math.min(columns, Math.max(0, ((time - start) / span) * columns));
  const waveform = useMemo(() => drawWaveform(peaks, start, span), [peaks, start, span]);

  /** The slider does the same by keyboard. */
  function drawTrack(content: VNode, onPress?: () => void): VNode {
    const seekTo = (event: PointerEvent): void => {
      if (event.buttons !== 1) return;
      const { left, width } = (event.currentTarget as Element).getBoundingClientRect();
      clock.seek(start + ((event.clientX - left) / width) * span);
      onPress?.();
    };
    const playhead = columnOf(clock.time);
    return (
      <svg
        viewBox={`0 0 ${columns} 100`}
        preserveAspectRatio="none"
        aria-hidden="true"
        onPointerDown={seekTo}
        onPointerMove={seekTo}
      >
        {content}
        <path class="redact__playhead" d={`M${playhead} 0v100`} />
      </svg>
    );
  }

  const momentPaths = useMemo(
    () =>
      draft.boxes.map(({ moments }) =>
        moments.flatMap(({ at }) => (at < start || at > start + span ? [] : `M${columnOf(at)} 0v100`)).join(""),
      ),
    [draft.boxes, start, span],
  );
  function drawLane(item: DraftBox | DraftMute, { list, index }: ItemRef): VNode {
    const { from = 0, to = clock.length } = secondsOf(item);
    const name = list === "boxes" ? words.box(index + 1) : words.mute(index + 1);
    const select = (): void => onSelect({ list, index });
    const width = to < start || from > start + span ? 0 : Math.max(1, columnOf(to) - columnOf(from));
    const goToStart = (): void => {
      select();
      clock.seek(from);
    };
    const isSelected = selected?.list === list && selected.index === index;
    return (
      <li key={name} data-list={list} aria-current={isSelected}>
        <Button variant="unstyled" label={name} aria-label={words.goTo(name)} onClick={goToStart} />
        {drawTrack(
          <>
            <rect x={columnOf(from)} y={20} width={width} height={60} />
            {list === "boxes" && <path class="redact__placed" d={momentPaths[index]} />}
          </>,
          select,
        )}
      </li>
    );
  }

  return (
    <div class="redact__timeline">
      <ul aria-label={words.timeline}>
        {peaks.length > 0 && (
          <li data-list="sound">
            <span>{words.sound}</span>
            {drawTrack(<path class="redact__waveform" d={waveform} />)}
          </li>
        )}
        {draft.boxes.map((box, index) => drawLane(box, { list: "boxes", index }))}
        {draft.mutes.map((mute, index) => drawLane(mute, { list: "mutes", index }))}
      </ul>
      <p class="redact__scale">
        <span>{formatExactTime(start, language)}</span>
        {clock.length > 10 && (
          <label>
            {words.zoom}{" "}
            <select value={zoom} onChange={(event) => setZoom(Number(event.currentTarget.value))}>
              <option value={0}>{words.wholeRecording}</option>
              {zoomSeconds.map(
                (seconds) =>
                  seconds < clock.length && (
                    <option key={seconds} value={seconds}>
                      {words.seconds(seconds)}
                    </option>
                  ),
              )}
            </select>
          </label>
        )}
        <span>{formatExactTime(Math.round(start + span), language)}</span>
      </p>
    </div>
  );
}

/** Each column is as high as its loudest moment, so that no word disappears when the whole recording is shown. */
function drawWaveform(peaks: readonly number[], start: number, span: number): string {
  const indexOf = (column: number): number => (start + (column * span) / columns) * peaksPerSecond;
  return Array.from({ length: columns }, (_, column) => {
    const peak = Math.max(0, ...peaks.slice(Math.floor(indexOf(column)), Math.ceil(indexOf(column + 1))));
    const height = Math.max(1, Math.round((100 * peak) / 255));
    return `M${column} ${50 - height / 2}h1v${height}h-1z`;
  }).join("");
}

/** The buttons, the speed and the slider under the editor's picture, and the keys that do the same. */
import { localeOf } from "@attestry/core/internal/format";
import type { VNode } from "preact";
import { Button } from "../../../../parts/button.tsx";
import { useShell } from "../../../../shell.ts";
import { formatExactTime } from "./exact-time.ts";
import type { RedactWords } from "./redaction-props.ts";
import { type PlaybackClock, speeds } from "./use-playback-clock.ts";

const skipSeconds = 5;

/** The actions by `KeyboardEvent.key`, in lower case. With Shift, a skip is six times as long. */
export function playbackKeysOf(clock: PlaybackClock, isShifted: boolean): Record<string, () => void> {
  const skip = (direction: number): void => clock.seek(clock.now() + direction * skipSeconds * (isShifted ? 6 : 1));
  const changeSpeed = (steps: number): void =>
    clock.setSpeed(speeds[speeds.indexOf(clock.speed) + steps] ?? clock.speed);
  const toggle = clock.isPlaying ? clock.pause : clock.play;
  return {
    " ": toggle,
    k: toggle,
    j: () => skip(-1),
    l: () => skip(1),
    ",": () => clock.step(-1),
    ".": () => clock.step(1),
    "-": () => changeSpeed(-1),
    "+": () => changeSpeed(1),
    "=": () => changeSpeed(1),
  };
}

export interface PlaybackControlsProps {
  readonly words: RedactWords;
  readonly clock: PlaybackClock;
  readonly kind: "video" | "audio";
  readonly isMuted: boolean;
}

export function PlaybackControls({ words, clock, kind, isMuted }: PlaybackControlsProps): VNode {
  const { language } = useShell();
  const { time, length, isPlaying } = clock;
  const keys = playbackKeysOf(clock, false);
  const buttons = [
    ["j", "−5 s", words.skipBack],
    [",", "‹", words.stepBack[kind]],
    [".", "›", words.stepForward[kind]],
    ["l", "+5 s", words.skipForward],
  ] as const;
  const onSliderKey = (event: KeyboardEvent): void => {
    const direction = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 }[event.key];
    if (direction === undefined) return;
    event.preventDefault();
    if (event.shiftKey) clock.seek(clock.now() + direction);
    else clock.step(direction);
  };
  return (
    <div class="redact__controls">
      <input
        type="range"
        min={0}
        max={length}
        step="any"
        value={time}
        disabled={length === 0}
        aria-label={words.position}
        aria-valuetext={formatExactTime(isPlaying ? Math.floor(time) : time, language)}
        onInput={(event) => clock.seek(event.currentTarget.valueAsNumber)}
        onKeyDown={onSliderKey}
      />
      <Button
        variant="primary"
        label={isPlaying ? words.pause : words.play}
        disabled={length === 0}
        onClick={keys["k"]}
      />
      {buttons.map(([key, symbol, name]) => (
        <Button
          key={key}
          label={symbol}
          aria-label={symbol.length > 1 ? `${symbol}: ${name}` : name}
          title={name}
          disabled={length === 0}
          onClick={keys[key]}
        />
      ))}
      <label>
        {words.speed}{" "}
        <select value={clock.speed} onChange={(event) => clock.setSpeed(Number(event.currentTarget.value))}>
          {speeds.map((speed) => (
            <option key={speed} value={speed}>
              {speed.toLocaleString(localeOf(language))}×
            </option>
          ))}
        </select>
      </label>
      <span class="redact__time">
        {formatExactTime(time, language, true)} / {formatExactTime(Math.round(length), language)}{" "}
        {isMuted && <strong>{words.muted}</strong>}
      </span>
    </div>
  );
}

/** The pauses between a live source's files. They lie in no file, so no single verdict shows them. */
import type { Mark } from "@attestry/core";
import { formatDuration } from "@attestry/core/internal/units";

/** Times are milliseconds since 1970, by the device's clock. */
export interface RecordedSpan {
  /** Includes a gap before the recording's time zero. */
  readonly from: number;
  readonly to: number;
  /** Whether the source went on into the next file. Otherwise it was lost, or the recorder stopped. */
  readonly isContinued: boolean;
  /** The milliseconds that may pass until the source's next segment, without any outage. */
  readonly paceMs: number;
}

export interface TimedRecording extends RecordedSpan {
  readonly file: string;
  /** The root hashes by which the next recording may name this one. */
  readonly roots: readonly string[];
  readonly previousRoot: string | undefined;
}

export interface Pause {
  readonly earlierFile: string;
  readonly laterFile: string;
  readonly from: number;
  /** 0 if the device's clock shows no time between the files. */
  readonly durationMs: number;
}

/** While a source goes on, a shorter pause is not mentioned, just as the recorder signs no gap for it. */
const minPauseMs = 3000;

/** @param marks all of a recording's marks */
export function spanOf([start, ...marks]: readonly Mark[]): RecordedSpan {
  const time = start?.kind === "start" ? start.time : 0;
  const timed = marks.flatMap((mark) => (mark.kind === "start" ? [] : [{ duration: 0, ...mark }]));
  const [first, second] = timed;
  const earlierMs = first?.kind === "gap" && second?.from === 0 ? first.duration : 0;
  const last = timed.at(-1);
  const durations = timed.flatMap(({ kind, duration }) => (kind === "segment" ? [duration] : [])).sort((a, b) => a - b);
  return {
    from: time - earlierMs,
    to: time + (last === undefined ? 0 : last.from + last.duration),
    isContinued: last?.kind === "end" && last.reason === "continued",
    paceMs: durations[durations.length >> 1] ?? 0,
  };
}

/** Only a file and the one that it names as its predecessor have a pause between them. The earliest comes first. */
export function findPauses(recordings: readonly TimedRecording[]): Pause[] {
  const byRoot = new Map(recordings.flatMap((recording) => recording.roots.map((root) => [root, recording] as const)));
  const pauses = recordings.flatMap(({ file, from, previousRoot }) => {
    const earlier = previousRoot === undefined ? undefined : byRoot.get(previousRoot);
    if (earlier === undefined) return [];
    const durationMs = Math.max(0, from - earlier.to);
    if (earlier.isContinued && durationMs < minPauseMs + earlier.paceMs) return [];
    return [{ earlierFile: earlier.file, laterFile: file, from: earlier.to, durationMs }];
  });
  return pauses.sort((a, b) => a.from - b.from);
}

export function describePause({ earlierFile, laterFile, durationMs }: Pause): string {
  const seconds = Math.round(durationMs / 1000);
  const between = `between ${earlierFile} and ${laterFile}`;
  return seconds === 0
    ? `Recording stopped ${between}. The device's clock does not show for how long.`
    : `Nothing was recorded for about ${formatDuration(seconds)} ${between}, by the device's clock.`;
}

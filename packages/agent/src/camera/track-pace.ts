/** What the latest frames of a track say about the next one. All times are milliseconds. */

/** How many frames are sent before a picture that is shown before them, at most: a run of B-frames. */
export const reorderFrames = 4;
const recentFrames = 16;

export interface TrackPace {
  /** The usual interval between two frames; 0 until there are two. */
  readonly usualMs: number;
  /** The earliest time that still lacks its frame. With B-frames, that may lie before the latest time. */
  readonly dueMs: number;
  /** In ascending order. */
  readonly recentTimes: readonly number[];
}

/** The pace after one more frame. @param pace undefined before the track's first frame */
export function paceAfter(pace: TrackPace | undefined, frameMs: number): TrackPace {
  const recentTimes = [...(pace?.recentTimes ?? []), frameMs].sort((a, b) => a - b).slice(-recentFrames);
  const intervals = recentTimes.slice(1).map((timeMs, index) => timeMs - (recentTimes[index] as number));
  const usualMs = intervals.toSorted((a, b) => a - b)[(intervals.length - 1) >> 1] ?? 0;

  const isVacancy = (intervalMs: number, index: number): boolean =>
    index >= intervals.length - reorderFrames &&
    intervalMs > 1.5 * usualMs &&
    intervalMs < (reorderFrames + 1.5) * usualMs;
  const lastFilledMs = recentTimes.at(intervals.findIndex(isVacancy)) as number;

  // Among the first few frames, a vacancy cannot be told from the usual interval.
  const dueMs = recentTimes.length < reorderFrames ? (recentTimes[0] as number) : lastFilledMs + usualMs;
  return { usualMs, dueMs, recentTimes };
}

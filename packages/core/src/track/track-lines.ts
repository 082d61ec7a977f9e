/** Splits a track into the lines that may be drawn. A line across a gap would show a route that nobody recorded. */
import type { GeoPosition } from "./track-types.ts";

/** Offsets in the file that follow a gap or a cut; `unknown` if the file has cuts whose offsets are not known. */
export type TrackBreaks = readonly number[] | "unknown";

/** A pause of up to this many milliseconds does not break the line, unless the file has cuts at unknown offsets. */
const shortPauseMs = 3000;

/** @returns lines of at least one position each */
export function linesOf(positions: readonly GeoPosition[], breaks: TrackBreaks): GeoPosition[][] {
  const times = positions.map(({ time, clock, shownAtMs }) => time ?? clock?.ms ?? shownAtMs ?? Number.NaN);
  const intervalAt = (index: number, distance = 1): number =>
    (times[index] ?? Number.NaN) - (times[index - distance] ?? Number.NaN);
  const intervals = times.map((_, index) => intervalAt(index)).filter((interval) => interval > 0);
  const medianIntervalMs = intervals.sort((a, b) => a - b)[(intervals.length - 1) >> 1] ?? 0;

  function isPause(index: number): boolean {
    // If the file has unknown cuts, a single missing position or a missing time may hide one, so it breaks the line.
    if (breaks === "unknown") return !(intervalAt(index) >= 0 && intervalAt(index) <= 1.5 * medianIntervalMs);
    const maxIntervalMs = Math.max(shortPauseMs, 5 * medianIntervalMs);
    // A single wrong time stamp is not a pause. It is recognized by its two neighbors being close in time.
    const isBridged = [intervalAt(index, 2), intervalAt(index + 1, 2)].some(
      (interval) => interval >= 0 && interval <= maxIntervalMs,
    );
    return Math.abs(intervalAt(index)) > maxIntervalMs && !isBridged;
  }

  const offsets = breaks === "unknown" ? [] : breaks;
  const lines: GeoPosition[][] = [];
  let breakIndex = 0;
  for (const [index, position] of positions.entries()) {
    const previousBreakIndex = breakIndex;
    while ((offsets[breakIndex] ?? Number.POSITIVE_INFINITY) <= position.offset) breakIndex += 1;
    if (index === 0 || breakIndex > previousBreakIndex || position.beginsLine || isPause(index)) lines.push([]);
    lines.at(-1)?.push(position);
  }
  return lines;
}

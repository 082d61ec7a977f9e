/** Times to the millisecond, and the pictures that they fall into. A tenth of a second would be three bare pictures. */
import { localeOf } from "@attestry/core/internal/format";
import type { Language } from "../../../../language.ts";

/** Like "1:15.533". Without `keepsZeros`, 1:15.500 is "1:15.5". */
export function formatExactTime(seconds: number, language: Language, keepsZeros = false): string {
  const ms = Math.round(seconds * 1000);
  const hours = Math.floor(ms / 3_600_000);
  const minutes = Math.floor(ms / 60_000) % 60;
  const digits = { minimumIntegerDigits: 2, minimumFractionDigits: keepsZeros ? 3 : 0, maximumFractionDigits: 3 };
  const secondsText = ((ms % 60_000) / 1000).toLocaleString(localeOf(language), digits);
  return hours > 0 ? `${hours}:${String(minutes).padStart(2, "0")}:${secondsText}` : `${minutes}:${secondsText}`;
}

/** The step where there is no picture. */
const soundStepSeconds = 0.05;

/**
 * When the picture begins that comes `count` after the one shown at `time`. Beyond the last picture, it is infinite.
 * @param frameTimes milliseconds; empty for sound
 */
export function frameStartOf(frameTimes: readonly number[], time: number, count: number): number {
  if (frameTimes.length === 0) return Math.max(0, time + count * soundStepSeconds);
  const shown = frameTimes.findLastIndex((start) => start <= 1000 * time + 0.5);
  return (frameTimes[Math.max(0, shown + count)] ?? Number.POSITIVE_INFINITY) / 1000;
}

/** Units of size and time, and amounts of them in short form. For a unit in words, see `formatUnit`. */

/** A span of 24 hours. A calendar day can be shorter or longer: see `time-zone.ts`. */
export const secondsPerDay = 86_400;
export const msPerDay = 86_400_000;

/** In powers of 1,000, with three significant digits: "1.50 MB". */
export function formatSize(bytes: number): string {
  const units = ["B", "kB", "MB", "GB", "TB"];
  let value = bytes;
  let power = 0;
  for (; Math.round(value) >= 1000 && power < units.length - 1; power++) value /= 1000;
  return `${power === 0 || value >= 100 ? Math.round(value) : value.toPrecision(3)} ${units[power]}`;
}

/** In at most two units: "40 s", "12 min", "2 h 1 min", "365 days". A part of a second counts as one. */
export function formatDuration(seconds: number): string {
  const wholeSeconds = seconds < 60 ? Math.ceil(seconds) : Math.round(seconds);
  if (wholeSeconds < 60) return `${wholeSeconds} s`;
  if (wholeSeconds < 3600) return formatTwoUnits(wholeSeconds, 60, "min", "s");
  if (seconds < 2 * secondsPerDay) return formatTwoUnits(Math.round(seconds / 60), 60, "h", "min");
  return formatTwoUnits(Math.round(seconds / 3600), 24, "days", "h");
}

function formatTwoUnits(smallCount: number, smallPerLarge: number, largeUnit: string, smallUnit: string): string {
  const large = `${Math.floor(smallCount / smallPerLarge)} ${largeUnit}`;
  const rest = smallCount % smallPerLarge;
  return rest === 0 ? large : `${large} ${rest} ${smallUnit}`;
}

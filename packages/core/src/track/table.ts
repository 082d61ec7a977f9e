/**
 * Any table whose first line names columns of time, latitude and longitude (docs/format/track.md, "Tables as a source").
 * Its cells are separated by commas (RFC 4180), semicolons or tabs, and each row is one line.
 */

import { msPerDay } from "../text/units.ts";
import { parseUtcTime } from "./parse-utc-time.ts";
import { type GeoPosition, type TrackPoint, unreadPointAt } from "./track-types.ts";

/** The first line of a table that may have these columns. */
export const tableSignature: RegExp = /^(?=[^\n]*lat)(?=[^\n]*(?:lon|lng))[^\n]*[,;\t]/i;

const latitudePattern = /latitude|(?<![a-z])lat(?![a-z])/i;
const longitudePattern = /longitude|(?<![a-z])(?:lon|long|lng)(?![a-z])/i;
const timePattern = /time|date|utc/i;
/** Flight logs also say where the drone took off, and where its pilot and its camera's target are. */
const otherPlacePattern = /home|take.?off|pilot|controller|target|error/i;
const vehiclePattern = /^(?:vehicle|unit|device)(?:[ _]?(?:id|name|number))?$/i;
const maxLineBytes = 65_536;

interface Line {
  readonly offset: number;
  readonly text: string;
}

interface Table {
  readonly titles: readonly string[];
  /** Without the empty lines. */
  readonly rows: IteratorObject<{ readonly offset: number; readonly cells: readonly string[] }>;
}

export function splitTable(content: Uint8Array): Table {
  const lines = splitLines(content);
  const header = lines.next().value?.text ?? "";
  const separator = [",", ";", "\t"].reduce((best, other) =>
    splitCells(header, other).length > splitCells(header, best).length ? other : best,
  );
  const rows = lines
    .filter(({ text }) => text.trim() !== "")
    .map(({ offset, text }) => ({ offset, cells: splitCells(text, separator) }));
  return { titles: splitCells(header, separator), rows };
}

/** Yields a point that is not on the earth for each row without a readable position. */
export function* readTable(content: Uint8Array): Generator<TrackPoint> {
  const { titles, rows } = splitTable(content);
  const findColumn = (pattern: RegExp): number =>
    titles.findIndex((title) => pattern.test(title) && !otherPlacePattern.test(title));
  const latitudeColumn = findColumn(latitudePattern);
  const longitudeColumn = findColumn(longitudePattern);
  const vehicleColumn = findColumn(vehiclePattern);
  const timeColumns = titles.flatMap((title, column) => (timePattern.test(title) ? [{ title, column }] : []));
  if (latitudeColumn < 0 || longitudeColumn < 0 || latitudeColumn === longitudeColumn || timeColumns.length === 0)
    return;
  let previousClockMs = 0;
  for (const { offset, cells } of rows) {
    const [latitude, longitude] = [latitudeColumn, longitudeColumn].map((column) => parseDecimal(cells[column]));
    if (latitude === undefined || longitude === undefined) {
      yield unreadPointAt(offset);
      continue;
    }
    const times = timeColumns.map(({ title, column }) => parseTime(cells[column] ?? "", title, previousClockMs));
    const time = times.find((candidate) => candidate?.time !== undefined) ?? times.find((candidate) => candidate);
    previousClockMs = time?.clock?.ms ?? previousClockMs;
    yield { name: cells[vehicleColumn] ?? "", latitude, longitude, offset, ...time, needsVersion2: true };
  }
}

function* splitLines(content: Uint8Array): Generator<Line, undefined> {
  const decoder = new TextDecoder();
  for (let offset = 0; offset < content.length;) {
    const lineFeed = content.indexOf(10, offset);
    const end = lineFeed < 0 ? content.length : lineFeed;
    yield { offset, text: decoder.decode(content.subarray(offset, Math.min(end, offset + maxLineBytes))) };
    offset = end + 1;
  }
}

/** The cells without their quotes, and without the spaces around them. */
function splitCells(line: string, separator: string): string[] {
  const cells = [""];
  for (const [index, part] of line.split('"').entries()) {
    const [first = "", ...further] = index % 2 === 1 ? [part] : part.split(separator);
    cells[cells.length - 1] += first;
    cells.push(...further);
  }
  return cells.map((cell) => cell.trim());
}

function parseDecimal(text = ""): number | undefined {
  return /^[+-]?\d{1,20}(?:[.,]\d{1,20})?$/.test(text) ? Number(text.replace(",", ".")) : undefined;
}

/** Unix times from 2001 to 2286 in seconds, milliseconds and microseconds: each range's start, and its unit in milliseconds. */
const unixUnits = [
  { from: 1e9, ms: 1000 },
  { from: 1e12, ms: 1 },
  { from: 1e15, ms: 0.001 },
];

/**
 * A time counts as UTC only if the cell or its column's title says so. Any other is kept as it is written.
 * @param previousClockMs of the row before, to follow a time of day over midnight
 */
function parseTime(
  text: string,
  title: string,
  previousClockMs: number,
): Pick<GeoPosition, "time" | "clock"> | undefined {
  const number = parseDecimal(text);
  if (number !== undefined) {
    const unixUnit = unixUnits.find(({ from }) => number >= from && number < 10 * from);
    const titleUnitMs = unitMsOf(title);
    if (unixUnit !== undefined && (titleUnitMs ?? unixUnit.ms) === unixUnit.ms)
      return { time: Math.round(number * unixUnit.ms) };
    return { clock: { ms: Math.round(number * (titleUnitMs ?? 1000)), text } };
  }
  const standardText = text.replace(/ ?(?:UTC|GMT)$/, "Z").replace(" ", "T");
  const hasZone = /(?:Z|[+-]\d\d:\d\d)$/.test(standardText) || /utc|gmt/i.test(title);
  const time = hasZone ? parseUtcTime(standardText) : undefined;
  if (time !== undefined) return { time };
  const match = /(\d\d?):(\d\d):(\d\d(?:\.\d{1,9})?)(?: ?([AP])M)?/i.exec(text);
  if (match === null) return undefined;
  const [, hours, minutes, seconds, half] = match;
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half.toUpperCase() === "P" ? 12 : 0);
  const timeOfDayMs = Math.round(((hour * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000);
  const days = Math.max(0, Math.round((previousClockMs - timeOfDayMs) / msPerDay));
  return { clock: { ms: timeOfDayMs + days * msPerDay, text } };
}

function unitMsOf(title: string): number | undefined {
  if (/milli|(?<![a-z])ms(?![a-z])/i.test(title)) return 1;
  return /micro|(?<![a-z])us(?![a-z])/i.test(title) ? 0.001 : undefined;
}

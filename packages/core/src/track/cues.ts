/**
 * The positions in a drone's subtitles, cue by cue, as version 2 of the track format reads them. Beside what
 * subtitles.ts knows, these are `RTK (-3.7, 40.4, 28)`, which DJI writes while it has a precise fix, and Autel's
 * `GPS(W: 3.7, N: 40.4, 650m)` in SubStation Alpha (ASS).
 */
import { readSubtitles } from "./subtitles.ts";
import { type TrackPoint, unreadPointAt } from "./track-types.ts";

const cueStartPattern = /(\d\d):(\d\d):(\d\d),(\d{3}) -->|Dialogue: ?\d{1,9},(\d{1,2}):(\d\d):(\d\d)\.(\d\d),/g;
const rtkPattern = /RTK ?\( ?(-?\d{1,3}\.\d{1,20}), ?(-?\d{1,3}\.\d{1,20}),/;
const compassPattern = /GPS ?\(([EW]): ?(\d{1,3}\.\d{1,20}), ?([NS]): ?(\d{1,3}\.\d{1,20})/;

/** Yields a point that is not on the earth for each cue without a readable position. */
export function* readCues(content: Uint8Array): Generator<TrackPoint> {
  // One character per byte, so that offsets in the text are those of the content.
  const starts = [...new TextDecoder("latin1").decode(content).matchAll(cueStartPattern)];
  // A clip may begin within a cue.
  yield* readSubtitles(content.subarray(0, starts[0]?.index));
  for (const [index, match] of starts.entries()) {
    const [hours, minutes, seconds, fraction = ""] = match.slice(1).filter((group) => group !== undefined);
    const shownAtMs =
      ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000 + Number(fraction.padEnd(3, "0"));
    const isSubRip = match[1] !== undefined;
    for (const point of readCue(content.subarray(match.index, starts[index + 1]?.index)))
      yield { ...point, offset: match.index + point.offset, shownAtMs, ...(!isSubRip && { needsVersion2: true }) };
  }
}

/** The positions in the text of one cue; at least one point, which is not on the earth if the cue has none. */
export function readCue(cue: Uint8Array): TrackPoint[] {
  const points = [...readSubtitles(cue)];
  if (points.length > 0) return points;
  const text = new TextDecoder("latin1").decode(cue);
  const pointOf = ({ index }: RegExpExecArray, longitude: number, latitude: number): TrackPoint[] => [
    { name: "", latitude, longitude, offset: index, needsVersion2: true },
  ];
  const rtk = rtkPattern.exec(text);
  if (rtk !== null) return pointOf(rtk, Number(rtk[1]), Number(rtk[2]));
  const compass = compassPattern.exec(text);
  if (compass === null) return [unreadPointAt(0)];
  const [, eastOrWest, longitude, northOrSouth, latitude] = compass;
  return pointOf(
    compass,
    (eastOrWest === "W" ? -1 : 1) * Number(longitude),
    (northOrSouth === "S" ? -1 : 1) * Number(latitude),
  );
}

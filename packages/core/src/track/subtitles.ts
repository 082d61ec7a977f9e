/**
 * The subtitles (SRT) that DJI's drones write beside a video. Newer ones have `[latitude: 40.4] [longitude: -3.7]`, some
 * with the spelling `longtitude`. Older ones have `GPS(-3.7,40.4,17)`, with the longitude first unless the last number is
 * a height in metres (`0.0M`). Their dates have no time zone, so they are not read.
 */
import type { TrackPoint } from "./track-types.ts";

const numberPattern = " ?(-?\\d{1,3}\\.\\d{1,20})";
const bracketPattern = `\\[latitude ?:${numberPattern}\\] ?\\[longt?itude ?:${numberPattern}\\]`;
const gpsPattern = `GPS ?\\(${numberPattern},${numberPattern},[ \\d.-]{1,12}(M?)\\)`;
const cuePattern = "(\\d\\d):(\\d\\d):(\\d\\d),(\\d{3}) -->";
const tokenPattern = new RegExp(`${cuePattern}|${bracketPattern}|${gpsPattern}`, "g");

export function* readSubtitles(content: Uint8Array): Generator<TrackPoint> {
  let shownAtMs: number | undefined;
  for (const match of new TextDecoder("latin1").decode(content).matchAll(tokenPattern)) {
    const [
      ,
      hours,
      minutes,
      seconds,
      milliseconds,
      bracketLatitude,
      bracketLongitude,
      gpsFirst,
      gpsSecond,
      metresSuffix,
    ] = match;
    if (hours !== undefined) {
      shownAtMs = ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000 + Number(milliseconds);
      continue;
    }
    const gpsPair = metresSuffix ? [gpsFirst, gpsSecond] : [gpsSecond, gpsFirst];
    const [latitude, longitude] = bracketLatitude !== undefined ? [bracketLatitude, bracketLongitude] : gpsPair;
    yield { name: "", latitude: Number(latitude), longitude: Number(longitude), offset: match.index, shownAtMs };
  }
}

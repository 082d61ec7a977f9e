/** GPX 1.1 (topografix.com/GPX/1/1): the points of tracks; if there are none, of routes and waypoints. */
import { parseUtcTime } from "./parse-utc-time.ts";
import type { TrackPoint } from "./track-types.ts";

export function* readGpx(content: Uint8Array): Generator<TrackPoint> {
  // One character per byte, so that offsets in the text are those of the content.
  const text = new TextDecoder("latin1").decode(content);
  for (const name of ["trkpt", "rtept", "wpt"]) {
    let count = 0;
    let beginsLine = true;
    for (let offset = text.indexOf(`<${name}`); offset >= 0;) {
      const next = text.indexOf(`<${name}`, offset + 1);
      const point = text.slice(offset, Math.min(next < 0 ? text.length : next, offset + 4096));
      const tag = point.slice(0, point.indexOf(">"));
      const readAttribute = (attribute: string): number =>
        Number(new RegExp(`\\s${attribute}\\s*=\\s*["']([^"']{1,40})["']`).exec(tag)?.[1] ?? Number.NaN);
      const time = parseUtcTime(/<time>([^<]{1,40})<\/time>/.exec(point)?.[1] ?? "");
      yield {
        name: "",
        latitude: readAttribute("lat"),
        longitude: readAttribute("lon"),
        offset,
        time,
        beginsLine,
      };
      // §trksegType: a new segment begins where reception was lost, or the receiver was off.
      beginsLine = name === "wpt" || /<(?:trkseg|rte)[\s>]/.test(text.slice(offset, next));
      count += 1;
      offset = next;
    }
    if (count > 0) return;
  }
}

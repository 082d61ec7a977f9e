/** Reads every position, in order, from GeoJSON (RFC 7946): either one document, or one document per line. */
import type { TrackPoint } from "./track-types.ts";

const numberPattern = "(-?\\d{1,3}(?:\\.\\d{1,20})?)";
const spacePattern = "\\s{0,20}";
/** Longitude, latitude, and perhaps a height; bounding boxes have more numbers, and so do not match. */
const positionPattern = new RegExp(
  `\\[${spacePattern}${numberPattern}${spacePattern},${spacePattern}${numberPattern}${spacePattern}(?:,${spacePattern}-?\\d{1,10}(?:\\.\\d{1,20})?${spacePattern})?\\]`,
  "g",
);

export function* readGeoJson(content: Uint8Array): Generator<TrackPoint> {
  const text = new TextDecoder("latin1").decode(content);
  for (const { 1: longitude, 2: latitude, index: offset } of text.matchAll(positionPattern)) {
    const beginsLine = text
      .slice(Math.max(0, offset - 40), offset)
      .trimEnd()
      .endsWith("[");
    yield { name: "", longitude: Number(longitude), latitude: Number(latitude), offset, beginsLine };
  }
}

/** Extracts the tracks from telemetry in any known format. */

import { boundedReaderOf, containerOf } from "../media/open-video.ts";
import type { Content } from "../recording/random-access-content.ts";
import { readGeoJson } from "./geojson.ts";
import { readGpx } from "./gpx.ts";
import { readGtfs } from "./gtfs.ts";
import { readKlv } from "./klv.ts";
import { readMavlink } from "./mavlink.ts";
import { readMp4Subtitles } from "./mp4-subtitles.ts";
import { readMpegTs } from "./mpegts.ts";
import { readMqttMessages } from "./mqtt.ts";
import { readSubtitles } from "./subtitles.ts";
import type { GeoPosition, Track, TrackPoint } from "./track-types.ts";

const readers: readonly (readonly [RegExp, (content: Uint8Array) => Iterable<TrackPoint>])[] = [
  [/^.{8}(?:\xfd|\xfe)/s, readMavlink], // a time stamp is before each packet
  [/^\x06\x0e\x2b\x34/, readKlv],
  [/^.{0,187}\x47.{187}\x47.{187}\x47/s, readMpegTs],
  [/\d\s+[\d:,]{12} -->/, readSubtitles], // a clip may begin within a cue
  [/^(?:\xef\xbb\xbf)?\s*<(?:\?xml|gpx)|<trkpt\s/, readGpx],
  [/^\{"time":"[^"]{1,40}","topic":/, readMqttMessages],
  [/^(?:\xef\xbb\xbf)?\s*\{/, readGeoJson],
  [/^\x0a|^\s*<(?:!doctype|html)/i, readGtfs], // a feed's first answer may have been an error page
];

/** The maximum number of bytes that are searched for positions. That is enough for days of telemetry. */
export const maxTrackBytes: number = 64 * 1024 * 1024;

/** The tracks in a file. The whole file is read only if its first bytes look like telemetry. */
export async function findTracks(content: Content): Promise<Track[]> {
  const read = boundedReaderOf(content);
  const head = await read(0, headBytes);
  if (containerOf(head) === "mp4") return readVideoTracks(content);
  return readers.some(([signature]) => signature.test(headOf(head))) ? readTracks(await read(0, maxTrackBytes)) : [];
}

const headBytes = 1024;

function headOf(content: Uint8Array): string {
  return new TextDecoder("latin1").decode(content.subarray(0, headBytes));
}

/** Empty if the content has no positions or an unknown format. Damaged parts are skipped. */
export function readTracks(content: Uint8Array): Track[] {
  const head = headOf(content);
  for (const [signature, read] of readers) {
    const tracks = signature.test(head) ? tracksOf(read(content)) : [];
    if (tracks.length > 0) return tracks;
  }
  return [];
}

/** The number and size of the samples that are read from a long video. They are spread evenly over the flight. */
const sampleCount = 128;
const sampleBytes = 512 * 1024;

/** The tracks inside a drone's video: in the subtitles of an MP4 file, or in the metadata of a transport stream. */
export async function readVideoTracks(content: Content): Promise<Track[]> {
  const container = containerOf(await boundedReaderOf(content)(0, headBytes));
  if (container === "mp4") return tracksOf(await readMp4Subtitles(content));
  return container === "transport" ? readTransportTracks(content) : [];
}

/** A stream without positions in its first 4 MiB is not read further. */
async function readTransportTracks({ size, read }: Content): Promise<Track[]> {
  const firstBytes = await read(0, Math.min(size, 8 * sampleBytes));
  if (readMpegTs(firstBytes).next().done) return [];
  if (size <= maxTrackBytes) return tracksOf(readMpegTs(size === firstBytes.length ? firstBytes : await read(0, size)));
  const points: TrackPoint[] = [];
  for (let sampleIndex = 0; sampleIndex < sampleCount; sampleIndex++) {
    const from = Math.floor((sampleIndex * (size - sampleBytes)) / (sampleCount - 1));
    const [firstPoint] = readMpegTs(await read(from, from + sampleBytes));
    if (firstPoint !== undefined) points.push({ ...firstPoint, offset: from + firstPoint.offset });
  }
  return tracksOf(points);
}

function tracksOf(points: Iterable<TrackPoint>): Track[] {
  const tracks = new Map<string, GeoPosition[]>();
  for (const { name, ...position } of points) {
    if (!isOnEarth(position)) continue;
    const existing = tracks.get(name);
    if (existing === undefined) tracks.set(name, [position]);
    else existing.push(position);
  }
  return [...tracks].map(([name, positions]) => ({ name, positions }));
}

/** Whether the coordinates are in range and are not 0, 0, which a GPS receiver reports when it has no fix. */
function isOnEarth({ latitude, longitude }: GeoPosition): boolean {
  return Math.abs(latitude) <= 90 && Math.abs(longitude) <= 180 && (latitude !== 0 || longitude !== 0);
}

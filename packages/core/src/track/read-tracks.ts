/** Extracts the tracks from telemetry in any known format. */

import { boundedReaderOf, containerOf } from "../media/open-video.ts";
import type { Content } from "../recording/random-access-content.ts";
import { readCues } from "./cues.ts";
import { readGeoJson } from "./geojson.ts";
import { readGpx } from "./gpx.ts";
import { readGtfs } from "./gtfs.ts";
import { readKlv } from "./klv.ts";
import { readMavlink } from "./mavlink.ts";
import { readMp4Subtitles } from "./mp4-subtitles.ts";
import { readMpegTs } from "./mpegts.ts";
import { readMqttMessages } from "./mqtt.ts";
import { readSubtitles } from "./subtitles.ts";
import { readTable, tableSignature } from "./table.ts";
import type { GeoPosition, Track, TrackPoint } from "./track-types.ts";

/** The versions of the track format (docs/format/track.md). What the readers of a released one give never changes. */
export type TrackVersion = 1 | 2;

interface Reader {
  /** Matches the content's first bytes. */
  readonly signature: RegExp;
  read(content: Uint8Array): Iterable<TrackPoint>;
  /** Whether each point is a cue or a row, which is counted if it is not on the earth. */
  readonly countsUnread?: true;
  readonly needsHeader?: true;
}

/** A clip may begin within a cue. */
const subRipSignature = /\d\s+[\d:,]{12} -->/;

const version1Readers: readonly Reader[] = [
  { signature: /^.{8}(?:\xfd|\xfe)/s, read: readMavlink }, // a time stamp is before each packet
  { signature: /^\x06\x0e\x2b\x34/, read: readKlv },
  { signature: /^.{0,187}\x47.{187}\x47.{187}\x47/s, read: readMpegTs },
  { signature: subRipSignature, read: readSubtitles },
  { signature: /^(?:\xef\xbb\xbf)?\s*<(?:\?xml|gpx)|<trkpt\s/, read: readGpx },
  { signature: /^\{"time":"[^"]{1,40}","topic":/, read: readMqttMessages },
  { signature: /^(?:\xef\xbb\xbf)?\s*\{/, read: readGeoJson },
  { signature: /^\x0a|^\s*<(?:!doctype|html)/i, read: readGtfs }, // a feed's first answer may have been an error page
];

const version2Readers: readonly Reader[] = [
  ...version1Readers.map(
    (reader): Reader =>
      reader.signature === subRipSignature ? { ...reader, read: readCues, countsUnread: true } : reader,
  ),
  { signature: /\[Script Info\]|Dialogue: ?\d/, read: readCues, countsUnread: true },
  { signature: tableSignature, read: readTable, countsUnread: true, needsHeader: true },
];

/** The maximum number of bytes that are searched for positions. That is enough for days of telemetry. */
export const maxTrackBytes: number = 64 * 1024 * 1024;

/** The tracks in a file. The whole file is read only if its first bytes look like telemetry. */
export async function findTracks(content: Content): Promise<Track[]> {
  const read = boundedReaderOf(content);
  const head = await read(0, headBytes);
  if (containerOf(head) === "mp4") return readVideoTracks(content);
  return version2Readers.some(({ signature }) => signature.test(headOf(head)))
    ? readTracks(await read(0, maxTrackBytes))
    : [];
}

const headBytes = 1024;

function headOf(content: Uint8Array): string {
  return new TextDecoder("latin1").decode(content.subarray(0, headBytes));
}

/** Empty if the content has no positions or an unknown format. Damaged parts are skipped. */
export function readTracks(content: Uint8Array): Track[] {
  return readTelemetry(content, 2).tracks;
}

export interface Telemetry {
  readonly tracks: Track[];
  /** As in each track. Subtitles may have unread cues and no track at all. */
  readonly unreadCount: number;
}

export function readTelemetry(content: Uint8Array, version: TrackVersion): Telemetry {
  const head = headOf(content);
  let unreadCount = 0;
  for (const reader of version === 1 ? version1Readers : version2Readers) {
    if (!reader.signature.test(head)) continue;
    const telemetry = groupPoints(reader.read(content), reader);
    if (telemetry.tracks.length > 0) return telemetry;
    unreadCount ||= telemetry.unreadCount;
  }
  return { tracks: [], unreadCount };
}

/** The number and size of the samples that are read from a long video. They are spread evenly over the flight. */
const sampleCount = 128;
const sampleBytes = 512 * 1024;

/** The tracks inside a drone's video: in the subtitles of an MP4 file, or in the metadata of a transport stream. */
export async function readVideoTracks(content: Content): Promise<Track[]> {
  const container = containerOf(await boundedReaderOf(content)(0, headBytes));
  if (container === "mp4") return groupPoints(await readMp4Subtitles(content), { countsUnread: true }).tracks;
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

const tracksOf = (points: Iterable<TrackPoint>): Track[] => groupPoints(points, {}).tracks;

function groupPoints(
  points: Iterable<TrackPoint>,
  { countsUnread, needsHeader }: Pick<Reader, "countsUnread" | "needsHeader">,
): Telemetry {
  const positionsByName = new Map<string, GeoPosition[]>();
  let unreadCount = 0;
  let hasNewPoint = false;
  for (const { name, needsVersion2, ...position } of points) {
    if (!isOnEarth(position)) {
      if (countsUnread) unreadCount += 1;
      continue;
    }
    hasNewPoint ||= needsVersion2 === true;
    const existing = positionsByName.get(name);
    if (existing === undefined) positionsByName.set(name, [position]);
    else existing.push(position);
  }
  const tracks = Array.from(
    positionsByName,
    ([name, positions]): Track => ({
      name,
      positions,
      ...(unreadCount > 0 && { unreadCount }),
      ...((hasNewPoint || unreadCount > 0) && { needsVersion2: true }),
      ...(needsHeader && { needsHeader }),
    }),
  );
  return { tracks, unreadCount };
}

/** Whether the coordinates are in range and are not 0, 0, which a GPS receiver reports when it has no fix. */
function isOnEarth({ latitude, longitude }: GeoPosition): boolean {
  return Math.abs(latitude) <= 90 && Math.abs(longitude) <= 180 && (latitude !== 0 || longitude !== 0);
}

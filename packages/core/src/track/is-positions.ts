/**
 * Recognizes a file that is positions from its first byte to its last. The readers of tracks skip whatever they do not
 * understand, so a position that they find says nothing about the rest of the file.
 */
import { tryParseJson, v } from "../json/json-schema.ts";
import { klvFormat, mavlinkFormat, splitLoggedPackets } from "../media/index.ts";
import { readGeoJson } from "./geojson.ts";
import { readGpx } from "./gpx.ts";
import { readKlv } from "./klv.ts";
import { readMavlink } from "./mavlink.ts";
import { readTable, splitTable } from "./table.ts";
import type { TrackPoint } from "./track-types.ts";

/** The fields of GPX and GeoJSON that may have words. Descriptions and comments are not among them. */
const wordFields = /^(?:\w+:)?(?:name|type|text|sym|src|fix|DisplayColor)$/;
/** The columns in which a vehicle writes its name, its state and its warnings. The title must end so: "Statement" is none. */
const wordColumns =
  /^message$|(?:vehicle|unit|device|drone|plane|aircraft|serial|model?|state|status|fix|warnings?|app.tip)[ _]?(?:id|name|type|number|no)?\W*$/i;
/** Airdata writes its offer into each column that a customer's plan lacks. */
const machineWords = /true|false|null|nan|utc|gmt|mph|^Available with [\w ]{1,20} subscription$/gi;
/** The short names of months, days and zones may stand around a time of day. */
const dateAndTime = /^(?!.*\p{L}{4}).{0,20}\d:\d\d:\d\d.{0,16}$/u;
const maxNameLength = 80;
/** A log that lost power ends within a packet, and MAVLink's longest has this many bytes with its time. */
const maxCutPacketBytes = 288;

/** Numbers, times and units are no words. */
const hasWords = (text: string): boolean => /\p{L}{3}/u.test(text.replace(machineWords, "")) && !dateAndTime.test(text);

function hasPosition(points: Iterable<TrackPoint>): boolean {
  return Iterator.from(points).some(
    ({ latitude, longitude }) => Math.abs(latitude) <= 90 && Math.abs(longitude) <= 180,
  );
}

/** Whether the content is a log of MAVLink or KLV packets with a position. */
export function isPacketLog(content: Uint8Array): boolean {
  const isWhole = (format: typeof klvFormat): boolean => {
    let packetBytes = 0;
    for (const { bytes, isPacket } of splitLoggedPackets(content, format)) {
      if (!isPacket) return false;
      packetBytes += bytes.length;
    }
    return content.length - packetBytes < maxCutPacketBytes;
  };
  return (
    (isWhole(mavlinkFormat) && hasPosition(readMavlink(content))) ||
    (isWhole(klvFormat) && hasPosition(readKlv(content)))
  );
}

/** Whether the text is GPX, GeoJSON, NMEA or a table, with a position. @param content the text's bytes */
export function isPositionsText(text: string, content: Uint8Array): boolean {
  if (text.startsWith("<")) return isPlainGpx(text) && hasPosition(readGpx(content));
  if (text.startsWith("{")) return isPlainGeoJson(text) && hasPosition(readGeoJson(content));
  if (text.startsWith("$")) return isNmea(text);
  return hasPosition(readTable(content)) && isPlainTable(content);
}

const isAllowedValue = (field: string, value: string): boolean =>
  !hasWords(value) || (wordFields.test(field) && value.length <= maxNameLength);

function isPlainGpx(text: string): boolean {
  const elements = text.replace(/^<\?xml [^<>]{1,100}\?>\s*/, "");
  if (!/^<gpx[\s>]/.test(elements) || !elements.endsWith("</gpx>")) return false;

  return elements
    .split("<")
    .slice(1)
    .every((piece) => {
      const [, tag, value = ""] = /^(\/?[\w:.-]+)(?:[\s/][^>]*)?>(.*)$/s.exec(piece) ?? [];
      return tag !== undefined && isAllowedValue(tag, value);
    });
}

/** One document, or one on each line. */
function isPlainGeoJson(text: string): boolean {
  const parse = (json: string): unknown => tryParseJson(json, v.unknown());
  const whole = parse(text);
  const documents = whole === undefined ? text.split("\n").map(parse) : [whole];
  return /"coordinates"\s*:/.test(text) && documents.every((document) => isPlainJson("", document, 0));
}

const maxJsonDepth = 16;

function isPlainJson(field: string, value: unknown, depth: number): boolean {
  if (typeof value === "string") return isAllowedValue(field, value);
  if (typeof value !== "object" || value === null) return value !== undefined;
  return depth < maxJsonDepth && Object.entries(value).every(([key, part]) => isPlainJson(key, part, depth + 1));
}

/** The sentences of a GPS receiver (NMEA 0183), as dashboard cameras write them. */
function isNmea(text: string): boolean {
  const sentence = /^\$[A-Z]{4,8}(?:,(?:[\d.+-]{1,20}|[A-Z]{0,4})){1,40}(?:\*[\dA-F]{0,2})?$/;
  return /,[NS],[\d.]{1,20},[EW]/.test(text) && text.split(/[\r\n]+/).every((line) => sentence.test(line));
}

function isPlainTable(content: Uint8Array): boolean {
  const { titles, rows } = splitTable(content);
  const mayHaveWords = titles.map((title) => wordColumns.test(title));
  return rows.every(({ cells }) =>
    cells.every((cell, column) => !hasWords(cell) || (mayHaveWords[column] && cells.length >= titles.length)),
  );
}

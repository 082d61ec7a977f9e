/**
 * Reads MQTT messages as `attestry record` stores them: a line of JSON each, with its time, topic, and payload as text.
 * Payloads that are JSON with a latitude and a longitude give a position, whatever else is in them.
 */
import { looseObject, tryParseJson, v } from "../json/json-schema.ts";
import { parseUtcTime } from "./parse-utc-time.ts";
import type { TrackPoint } from "./track-types.ts";

const latitudeKeys: readonly string[] = ["lat", "latitude"];
const longitudeKeys: readonly string[] = ["lon", "lng", "long", "longitude"];
/** How deep in a payload to search for a position. */
const maxDepth = 4;
const messageSchema = looseObject({ topic: v.string(), time: v.optional(v.unknown()), text: v.string() });

export function* readMqttMessages(content: Uint8Array): Generator<TrackPoint> {
  const decoder = new TextDecoder();
  for (let offset = 0; offset < content.length;) {
    const next = content.indexOf(10, offset);
    const end = next < 0 ? content.length : next;
    const message = tryParseJson(decoder.decode(content.subarray(offset, end)), messageSchema);
    const position = positionIn(tryParseJson(message?.text, v.unknown()), maxDepth);
    if (message !== undefined && position !== undefined)
      yield {
        name: message.topic.slice(0, 100),
        ...position,
        offset,
        time: typeof message.time === "string" ? parseUtcTime(message.time) : undefined,
      };
    offset = end + 1;
  }
}

function positionIn(value: unknown, depth: number): Pick<TrackPoint, "latitude" | "longitude"> | undefined {
  if (typeof value !== "object" || value === null || depth === 0) return undefined;
  const numberOf = (names: readonly string[]): number | undefined => {
    const found = Object.entries(value).find(([name]) => names.includes(name.toLowerCase()))?.[1];
    return typeof found === "number" ? found : undefined;
  };
  const latitude = numberOf(latitudeKeys);
  const longitude = numberOf(longitudeKeys);
  if (latitude !== undefined && longitude !== undefined) return { latitude, longitude };
  for (const part of Object.values(value)) {
    const found = positionIn(part, depth - 1);
    if (found !== undefined) return found;
  }
  return undefined;
}

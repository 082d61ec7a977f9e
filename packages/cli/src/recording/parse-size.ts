/** Sizes of recordings and positions in them as people type them: `2s`, `64k`, `1:30`. */
import type { SegmentSize } from "@attestry/agent";
import { AttestryError } from "@attestry/core";
import { secondsPerDay } from "@attestry/core/internal/units";

const bytesPerUnit: Readonly<Record<string, number>> = { "": 1, k: 1024, m: 1024 ** 2, g: 1024 ** 3 };
const minBytes = 1024;
const maxBytes = 64 * 1024 ** 2;

/** Parses `2s`, `64k`, or `100 messages`. A segment of messages ends after a minute at the latest. @throws USAGE */
export function parseSegmentSize(text: string, option = "--segment"): SegmentSize {
  const messageCount = Number(/^(\d{1,5}) ?messages?$/.exec(text)?.[1] ?? 0);
  if (messageCount > 0) return { unit: "seconds", size: 60_000, maxChunks: messageCount };
  const position = parsePosition(text);
  if (position?.unit === "seconds" && position.value >= 0.1 && position.value <= 60)
    return { unit: "seconds", size: Math.round(position.value * 1000) };
  if (position?.unit === "bytes" && position.value >= minBytes && position.value <= maxBytes)
    return { unit: "bytes", size: position.value };
  const message = `${option} takes seconds from 0.1s to 60s, or bytes from 1k to 64m, not "${text}".`;
  throw new AttestryError("USAGE", message);
}

const secondsPerUnit: Readonly<Record<string, number>> = { s: 1, min: 60, h: 3600, d: secondsPerDay };

/**
 * Parses a duration such as `15s`, `10min`, `1h` or `4d` into milliseconds.
 * @param minSeconds the shortest allowed duration
 * @param maxSeconds the longest allowed duration
 * @throws USAGE
 */
export function parseDurationMs(
  text: string | undefined,
  option: string,
  minSeconds: number,
  maxSeconds: number,
): number | undefined {
  if (text === undefined) return undefined;
  const [, count, unit = ""] = /^(\d{1,6}) ?(s|min|h|d)$/.exec(text) ?? [];
  const value = Number(count) * (secondsPerUnit[unit] ?? 1);
  if (value >= minSeconds && value <= maxSeconds) return value * 1000;
  throw new AttestryError(
    "USAGE",
    `${option} takes a time from ${minSeconds}s to ${maxSeconds / 3600}h, not "${text}".`,
  );
}

/** Bytes as `500k`, `2M`, `50G`. @throws USAGE */
export function parseByteSize(text: string | undefined, option: string): number | undefined {
  if (text === undefined) return undefined;
  const position = parsePosition(text);
  if (position?.unit === "bytes" && position.value >= minBytes) return position.value;
  throw new AttestryError("USAGE", `${option} takes bytes, such as 500k, 2M or 50G, not "${text}".`);
}

/** A position in a recording: `10s`, `1:30`, `1:02:03.5`, or bytes as `64k`. */
export interface Position {
  readonly unit: "seconds" | "bytes";
  readonly value: number;
}

/** Undefined when it is not a position. */
export function parsePosition(text: string): Position | undefined {
  const clockMatch = /^(?:(\d{1,4}):)?(\d{1,4}):(\d{1,2}(?:\.\d{1,3})?)$/.exec(text);
  if (clockMatch !== null) {
    const [, hours = "0", minutes = "0", seconds = "0"] = clockMatch;
    return { unit: "seconds", value: Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds) };
  }
  const seconds = /^(\d{1,9}(?:\.\d{1,3})?)\s*s$/i.exec(text);
  if (seconds !== null) return { unit: "seconds", value: Number(seconds[1]) };
  const bytes = /^(\d{1,13})\s*([kmg]?)(?:i?b)?$/i.exec(text);
  if (bytes === null) return undefined;
  return { unit: "bytes", value: Number(bytes[1]) * (bytesPerUnit[(bytes[2] ?? "").toLowerCase()] ?? 1) };
}

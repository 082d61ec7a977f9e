/** Finds and describes the segments of a recording that a file contains. */
import { type FileHandle, open } from "node:fs/promises";
import {
  type Content,
  compareRecording,
  compareRedacted,
  equalBytes,
  isAttestryError,
  isWhole,
  type ProofFile,
  parseProofFile,
  type SegmentsReport,
  type Span,
} from "@attestry/core";
import { fileError } from "../errors.ts";

/**
 * Undefined when the proof is not of a recording. The file is read again only if it differs from the signed recording.
 * @param path undefined for content that cannot be read again
 * @throws USAGE_FILE
 */
export async function findSegments(
  proof: Uint8Array,
  path: string | undefined,
  digest: Uint8Array,
): Promise<SegmentsReport | undefined> {
  const parsed = tryParse(proof);
  if (parsed?.source !== undefined) {
    const { source, statement } = parsed;
    if (path === undefined || !equalBytes(digest, statement.digest)) return undefined;
    return withContent(path, (content) => compareRedacted(source.proof.recording, content));
  }
  if (parsed?.recording === undefined) return undefined;
  const { recording, statement } = parsed;
  if (isWhole(recording) && equalBytes(digest, statement.digest)) return compareRecording(recording, undefined);
  return path === undefined ? undefined : withContent(path, (content) => compareRecording(recording, content));
}

function tryParse(proof: Uint8Array): ProofFile | undefined {
  try {
    return parseProofFile(proof);
  } catch (error) {
    if (isAttestryError(error)) return undefined; // the verdict says what is wrong with it
    throw error;
  }
}

/** @throws USAGE_FILE when the file cannot be read */
export async function withContent<T>(path: string, use: (content: Content) => Promise<T>): Promise<T> {
  let file: FileHandle | undefined;
  try {
    file = await open(path, "r");
    const { size } = await file.stat();
    return await use({ size, read: reader(file) });
  } catch (error) {
    throw fileError(error, path, "read");
  } finally {
    await file?.close();
  }
}

function reader(file: FileHandle): Content["read"] {
  return async (from, to) => {
    const bytes = new Uint8Array(to - from);
    for (let at = 0; at < bytes.length; ) {
      const { bytesRead } = await file.read(bytes, at, bytes.length - at, from + at);
      if (bytesRead === 0) break; // truncated meanwhile: the rest stays zero, and fails the comparison
      at += bytesRead;
    }
    return bytes;
  };
}

/** What is wrong with the content, and where; undefined when nothing is. */
export function describeSegments(report: SegmentsReport): string | undefined {
  const { unit, missing, altered, moved, repeated, added } = report;
  const list = (spans: readonly Span[]): string => {
    const [first = [], rest] = [spans.slice(0, 5), spans.length - 5];
    const named = first.map((span) => spanText(span, unit));
    return [...named, ...(rest > 0 ? [`${rest} more`] : [])].join(", ");
  };
  const parts = [
    [missing, "Missing"],
    [altered, "Altered"],
    [moved, "Out of order"],
    [repeated, "Repeated"],
    [added, "Data was inserted at"],
  ] as const;
  const said = parts.flatMap(([spans, what]) => (spans.length === 0 ? [] : [`${what}: ${list(spans)}.`]));
  return said.length === 0 ? undefined : said.join(" ");
}

const gapReasons: Readonly<Record<string, string>> = {
  silence: "no input",
  interrupted: "the recorder did not run",
  "disk-full": "the disk was full",
};

/** Describes what a passing verdict covers: the span, the recording, and the gaps that the device signed. */
export function describeExtent({ unit, isIntact, parts = [], gaps }: SegmentsReport, name: string): string {
  if (isIntact && parts.length === 0 && gaps.length === 0) return "All that was recorded is here.";
  const spans = parts.map((part) => spanText(part, unit)).join(", ");
  const from = spans === "" ? [] : [`It is ${spans} of ${name}.`];
  const [named, more] = [gaps.slice(0, 3), gaps.length - 3];
  const silent = named.map(({ at, lasted, reason }) => {
    const where = spanText({ from: at, to: at }, unit);
    // "Up to": content that was recorded but not yet signed at the interruption is placed after the gap, so the real
    // gap may be shorter.
    const time = reason === "interrupted" ? `up to ${lasted}` : lasted;
    return `at ${where} for ${time} s (${gapReasons[reason] ?? reason})`;
  });
  const rest = more > 0 ? ` and at ${more} more` : "";
  return [...from, ...(gaps.length === 0 ? [] : [`Nothing was recorded ${silent.join(", ")}${rest}.`])].join(" ");
}

/** Which channels and seconds of a redacted file are the recording's, and which its signer changed. */
export function describeRedacted(
  { parts = [], altered, added, unit }: SegmentsReport,
  name: string,
  signer: string,
): string {
  const list = (spans: readonly Span[]): string => spans.map((span) => spanText(span, unit)).join(", ");
  return [
    `Original, from ${name}: ${list(parts)}.`,
    ...(altered.length === 0 ? [] : [`Changed by ${signer}: ${list(altered)}.`]),
    ...(added.length === 0 ? [] : [`Added by ${signer}: ${list(added)}.`]),
  ].join(" ");
}

/** Formats a span as times ("0:10 to 0:12.5") or as byte offsets, depending on the unit. */
export function spanText({ from, to, channel }: Span, unit: SegmentsReport["unit"]): string {
  const text = (value: number): string => (unit === "bytes" ? `byte ${value}` : timeText(value));
  const where = from === to ? text(from) : `${text(from)} to ${text(to)}`;
  return channel === undefined ? where : `channel ${channel} ${where}`;
}

/** Formats seconds as a time such as "1:02:03.5". */
function timeText(seconds: number): string {
  const rest = Math.round((seconds % 60) * 1000) / 1000;
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  const two = (value: number): string => `${value < 10 ? "0" : ""}${value}`;
  return hours > 0 ? `${hours}:${two(minutes)}:${two(rest)}` : `${minutes}:${two(rest)}`;
}

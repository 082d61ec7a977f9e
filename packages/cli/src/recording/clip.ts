/** Selects the segments for an excerpt of a recording, and copies their content. */
import { rmSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { headerLength } from "@attestry/agent";
import {
  AttestryError,
  type Content,
  createSha256,
  equalBytes,
  type Recording,
  type SegmentMark,
  type SegmentsReport,
  type Span,
  segmentsOf,
  selectMarks,
  startOf,
} from "@attestry/core";
import { fileError } from "../errors.ts";
import { spanText, withContent } from "../verify/segments.ts";
import type { Position } from "./size.ts";

const block = 1024 * 1024;

export interface ChosenPart {
  readonly recording: Recording;
  /** The span that it covers, which may be slightly more than requested. */
  readonly span: Span;
  readonly unit: SegmentsReport["unit"];
}

export interface Choice {
  readonly from: Position | undefined;
  readonly to: Position | undefined;
  /** Spans that are cut out of it. */
  readonly without: readonly (readonly [Position, Position])[];
  /** The channels to keep; undefined: all. */
  readonly channels: readonly number[] | undefined;
  /** The header segment, which a player needs first. */
  readonly header: SegmentMark | undefined;
}

/** @throws USAGE when there is nothing between the positions */
export function chooseSegments(recording: Recording, { from, to, without, channels, header }: Choice): ChosenPart {
  const segments = segmentsOf(recording);
  const positions = [from, to, ...without.flat()].filter((position) => position !== undefined);
  const unit = positions[0]?.unit ?? startOf(recording).unit;
  if (positions.some((position) => position.unit !== unit))
    throw new AttestryError("USAGE", "Give all positions as times, or all as bytes.");
  const known = new Set(segments.map(({ channel }) => channel));
  const unknown = channels?.find((channel) => !known.has(channel));
  if (unknown !== undefined)
    throw new AttestryError("USAGE", `The recording has no channel ${unknown} that was signed separately.`);
  const spanOf = ({ offset, length, from: began, duration }: SegmentMark): Span =>
    unit === "bytes" ? { from: offset, to: offset + length } : { from: began / 1000, to: (began + duration) / 1000 };
  const isWanted = isChosen({ from, to, without });
  const chosen = segments.filter(
    (segment) => isWanted(spanOf(segment)) && (channels === undefined || channels.includes(segment.channel ?? 0)),
  );
  const [first, last] = [chosen[0], chosen.at(-1)];
  if (first === undefined || last === undefined) throw nothingThere(segments, spanOf, unit);
  const kept = new Set(chosen);
  return {
    recording: selectMarks(recording, ({ mark }) => mark.kind === "segment" && (mark === header || kept.has(mark))),
    span: { from: spanOf(first).from, to: spanOf(last).to },
    unit,
  };
}

/** Whether a span overlaps the selection. */
export function isChosen({ from, to, without }: Pick<Choice, "from" | "to" | "without">): (span: Span) => boolean {
  const [start, end] = [from?.value ?? 0, to?.value ?? Number.POSITIVE_INFINITY];
  const isIn = (span: Span, first: number, last: number): boolean => span.from < last && span.to > first;
  return (span) =>
    start < end && isIn(span, start, end) && !without.some(([first, last]) => isIn(span, first.value, last.value));
}

/** The header segment, if the content has one. @throws USAGE_FILE */
export function findHeader(path: string, recording: Recording): Promise<SegmentMark | undefined> {
  const [first] = segmentsOf(recording);
  return withContent(path, async (content) => {
    const head = await content.read(0, Math.min(2 * block, content.size));
    return first?.offset === 0 && headerLength(head) === first.length ? first : undefined;
  });
}

function nothingThere(
  segments: readonly SegmentMark[],
  spanOf: (segment: SegmentMark) => Span,
  unit: SegmentsReport["unit"],
): AttestryError {
  const [first, last] = [segments[0], segments.at(-1)];
  if (first === undefined || last === undefined) return new AttestryError("USAGE", "The recording is empty.");
  const whole = spanText({ from: spanOf(first).from, to: spanOf(last).to }, unit);
  return new AttestryError("USAGE", `There is nothing between these positions: the recording is from ${whole}.`);
}

/**
 * Writes the chosen segments' content, checking each against its signed hash first.
 * @param all The segments that the file at `path` contains.
 * @throws VERIFY_DIGEST when the recording was changed there, USAGE_FILE, UNAVAILABLE_STORAGE; then nothing is left
 */
export async function copySegments(path: string, all: Recording, chosen: Recording, out: string): Promise<void> {
  const wanted = new Set(segmentsOf(chosen).map(({ offset }) => offset));
  await withContent(path, async (content) => {
    let file: FileHandle | undefined;
    try {
      file = await open(out, "wx");
      let at = 0; // the file may itself be an excerpt, so each segment starts where the previous one ends
      for (const segment of segmentsOf(all)) {
        if (wanted.has(segment.offset)) await copySegment(content, at, segment, file, path);
        at += segment.length;
      }
      await file.close();
    } catch (error) {
      await file?.close();
      if (file !== undefined) rmSync(out, { force: true });
      throw fileError(error, out, "written");
    }
  });
}

/**
 * @param start the segment's offset in the file at `path`
 * @throws VERIFY_DIGEST
 */
export async function copySegment(
  content: Content,
  start: number,
  { length, digest }: SegmentMark,
  file: FileHandle,
  path: string,
): Promise<void> {
  const hash = createSha256();
  const end = Math.min(start + length, content.size);
  for (let at = start; at < end; at += block) {
    const bytes = await content.read(at, Math.min(at + block, end));
    hash.update(bytes);
    await file.writeFile(bytes);
  }
  if (equalBytes(hash.digest(), digest)) return;
  const message = `${path} was changed in this part, so it cannot be shown to be original. See where: attestry verify`;
  throw new AttestryError("VERIFY_DIGEST", message, { data: { path } });
}

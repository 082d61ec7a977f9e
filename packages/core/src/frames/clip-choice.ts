/** The request for a clip (`ClipChoice`), and the resulting clip (`Clip`). */
import { AttestryError } from "../errors.ts";
import type { RecordingSpan, SegmentsReport } from "../recording/segment-differences.ts";

export interface ClipChoice {
  /** The unit of `from`, `to` and `without`. Default: the recording's own unit, which for a video is seconds. */
  readonly unit?: SegmentsReport["unit"] | undefined;
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  /** Spans that are cut out. More may be cut, never less. */
  readonly without?: readonly RecordingSpan[] | undefined;
  /** The tracks to keep, starting with 1. Default: all. */
  readonly channels?: readonly number[] | undefined;
  /** Makes the default for `channels` the picture and the sound, without subtitles, chapters and other data. */
  readonly withoutDataTracks?: boolean | undefined;
}

export interface Clip {
  /** The clip's proof file. */
  readonly proof: Uint8Array;
  /** The spans of the recording that the clip contains. */
  readonly parts: readonly RecordingSpan[];
  readonly unit: SegmentsReport["unit"];
  /** Whether the clip begins earlier or ends later than was requested, or more was cut out. */
  readonly isWidened: boolean;
  /** The channels that `withoutDataTracks` has left out. */
  readonly omittedChannels?: readonly number[];
  /** Where a transport stream's time stamps jump forward. Positions follow the stamps, and the clip is cut there. */
  readonly jumps?: readonly RecordingSpan[];
  /** The file extension of the clip's container, which is the same as the recording's; undefined if it is not known. */
  readonly extension: ".mp4" | ".mov" | ".ts" | undefined;
  /**
   * The clip's content. Each call reads the recording again.
   * @throws VERIFY_DIGEST
   */
  bytes(): AsyncIterable<Uint8Array>;
}

/**
 * Whether the clip's `parts` miss a requested start, end or cut by more than `tolerance`. Requested positions outside
 * `wholeSpan` are ignored.
 */
export function isWidened(
  { from, to, without = [] }: ClipChoice,
  parts: readonly RecordingSpan[],
  wholeSpan: RecordingSpan,
  tolerance: number,
): boolean {
  const edges = [from, to, ...without.flatMap((cut) => [cut.from, cut.to])].filter((edge) => edge !== undefined);
  const first = Math.max(wholeSpan.from, from ?? 0);
  const last = Math.min(wholeSpan.to, to ?? wholeSpan.to);
  return edges.some(
    (edge) =>
      edge >= first &&
      edge <= last &&
      edge > wholeSpan.from &&
      edge < wholeSpan.to &&
      !without.some((cut) => cut.from < edge && edge < cut.to) &&
      !parts.some((part) => Math.abs(part.from - edge) <= tolerance || Math.abs(part.to - edge) <= tolerance),
  );
}

/**
 * The error for a request that selects nothing playable. Its `data` has the span of the whole recording, and the unit.
 */
export function emptySelectionError(wholeSpan: RecordingSpan, unit: SegmentsReport["unit"]): AttestryError {
  const message = `There is nothing between these positions that can be played: the recording is from ${wholeSpan.from} to ${wholeSpan.to} ${unit}.`;
  return new AttestryError("USAGE", message, { data: { from: wholeSpan.from, to: wholeSpan.to, unit } });
}

export function changedContentError(): AttestryError {
  return new AttestryError(
    "VERIFY_DIGEST",
    "The recording was changed in this part, so it cannot be shown to be original.",
  );
}

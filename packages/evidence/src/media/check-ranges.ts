/**
 * Refuses a box, muted range or cut that would hide nothing. Its time is probably mistyped, or counted from another
 * beginning, so the copy would show what was meant to be hidden. A recipe that is already signed is not checked.
 */
import type { Recipe, RecordingSpan } from "@attestry/core";
import { isReleased } from "@attestry/core/internal/released-time";
import { formatSpan } from "@attestry/core/internal/report";
import { createRecipeMismatchError, type RenderJob } from "./render-job.ts";

type TrackKind = "picture" | "sound";

interface NamedRange extends RecordingSpan {
  readonly verb: "cover" | "mute" | "cut";
  /** Undefined for a cut, which applies to every track. */
  readonly kind?: TrackKind;
  /** The part of the recording in which the range has an effect. */
  readonly release: Pick<Recipe, "from" | "to" | "without">;
}

function namedRangesOf({ recipe, externalEdit, isRepeat }: RenderJob): NamedRange[] {
  if (isRepeat) return [];

  const close = ({ from = 0, to = Number.POSITIVE_INFINITY }: Pick<Recipe, "from" | "to">) => ({ from, to });
  const covered = [...recipe.boxes, ...(externalEdit?.namedSpans ?? [])];
  const uncutRelease = { from: recipe.from, to: recipe.to };
  return [
    ...covered.map((range) => ({ ...close(range), verb: "cover", kind: "picture", release: recipe }) as const),
    ...recipe.mutes.map((range) => ({ ...close(range), verb: "mute", kind: "sound", release: recipe }) as const),
    ...(recipe.without ?? []).map((range) => ({ ...range, verb: "cut", release: uncutRelease }) as const),
  ];
}

function createIdleRangeError({ verb, from }: NamedRange, reason: string): Error {
  const time = formatSpan({ from, to: from }, { unit: "seconds" });
  return createRecipeMismatchError(
    `There is nothing to ${verb} at ${time}: ${reason}. Correct that range, or remove it. Times count from the beginning of the whole recording.`,
  );
}

/** @throws USAGE if a range lies outside the part that the recipe releases */
export function checkRangesReleased(job: RenderJob): void {
  const idleRange = namedRangesOf(job).find((range) => !isReleased(range.release, range));
  if (idleRange !== undefined) throw createIdleRangeError(idleRange, "those seconds are outside the released part");
}

/**
 * @param spansOf the seconds in which the file has tracks of that kind, or any tracks; in order
 * @throws USAGE if the file has nothing in the released seconds of a range
 */
export function checkRangesRecorded(job: RenderJob, spansOf: (kind?: TrackKind) => readonly RecordingSpan[]): void {
  for (const range of namedRangesOf(job)) {
    const spans = spansOf(range.kind);
    const isHit = ({ from, to }: RecordingSpan): boolean =>
      isReleased(range.release, { from: Math.max(from, range.from), to: Math.min(to, range.to) });
    if (spans.some(isHit)) continue;

    const extent = { from: Math.max(0, spans[0]?.from ?? 0), to: spans.at(-1)?.to ?? 0 };
    const extentText = formatSpan(extent, { unit: "seconds" });
    throw createIdleRangeError(range, `this file, which is ${extentText}, has no ${range.kind ?? "content"} then`);
  }
}

/** The same for a file that was decoded from its beginning. Decoding stops at `to`, so only an earlier end is known. */
export function checkRangesDecoded(job: RenderJob, decodedSeconds: number): void {
  if (decodedSeconds < (job.recipe.to ?? Number.POSITIVE_INFINITY))
    checkRangesRecorded(job, () => [{ from: 0, to: decodedSeconds }]);
}

/** A redaction while it is being made: times are the texts that were typed. */
import type { Recipe, RecipeBox } from "@attestry/core";
import type { TrackChoice } from "@attestry/core/internal/redaction";
import { isReleased } from "@attestry/core/internal/released-time";
import { isSubject } from "@attestry/core/internal/rendering";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { parseTime } from "../parse-time.ts";

export interface RangeInput {
  /** Empty: from the beginning, or to the end. */
  readonly from: string;
  readonly to: string;
}

export interface DraftMute extends RangeInput {
  readonly reason: string;
}

export interface DraftBox extends DraftMute, Pick<RecipeBox, "moments"> {
  readonly fill: "solid" | "blur";
}

export interface RedactionDraft extends RangeInput {
  readonly boxes: readonly DraftBox[];
  readonly mutes: readonly DraftMute[];
  /** Default: the tracks that players choose. */
  readonly choice?: TrackChoice;
}

export const emptyDraft: RedactionDraft = { boxes: [], mutes: [], from: "", to: "" };

const rangeFields = { from: v.string(), to: v.string() };
const momentSchema = v.object({ at: v.number(), x: v.number(), y: v.number(), width: v.number(), height: v.number() });
const boxFields = {
  reason: v.string(),
  fill: v.picklist(["solid", "blur"]),
  moments: v.array(momentSchema),
  ...rangeFields,
};
const draftSchema = v.object({
  boxes: v.array(v.object(boxFields)),
  mutes: v.array(v.object({ reason: v.string(), ...rangeFields })),
  choice: v.exactOptional(v.object({ picture: v.number(), sound: v.number(), dropsEarlySound: v.boolean() })),
  ...rangeFields,
});

export function parseDraft(text: string): RedactionDraft | undefined {
  return tryParseJson(text, draftSchema);
}

export function isEmptyDraft({ boxes, mutes, from, to }: RedactionDraft): boolean {
  return boxes.length + mutes.length === 0 && (from + to).trim() === "";
}

export function secondsOf({ from, to }: RangeInput): Record<keyof RangeInput, number | undefined> {
  return { from: parseTime(from), to: parseTime(to) };
}

export function isDuring(range: RangeInput, time: number): boolean {
  const { from = 0, to = Number.POSITIVE_INFINITY } = secondsOf(range);
  return time >= from && time < to;
}

/** A statement holds a reason under the same rule as a subject. */
export function isValidReason(text: string): boolean {
  return isSubject(text.trim());
}

type RangeProblem = "time" | "order" | "late" | "outside";

export interface RangeLimits {
  /** The recording's; 0 if it is not known. */
  readonly durationSeconds: number;
  /** The part to release, in which a box or muted range must have some seconds. */
  readonly released: RangeInput;
}

export function rangeProblemOf(
  range: RangeInput,
  end: keyof RangeInput,
  { durationSeconds, released }: RangeLimits,
): RangeProblem | undefined {
  const { from = 0, to = Number.POSITIVE_INFINITY } = secondsOf(range);
  const isInOrder = to - from >= 0.01;
  if (range[end].trim() !== "" && parseTime(range[end]) === undefined) return "time";
  if (end === "to") return isInOrder ? undefined : "order";
  if (durationSeconds > 0 && from >= durationSeconds) return "late";
  return isInOrder && !isReleased(secondsOf(released), { from, to }) ? "outside" : undefined;
}

/**
 * @param durationSeconds as in `RangeLimits`
 * @param base what the working copy says that its recipes must have
 */
export function recipeOf(draft: RedactionDraft, durationSeconds: number, base: Partial<Recipe>): Recipe {
  const { from = base.from, to } = secondsOf(draft);
  return {
    ...base,
    boxes: draft.boxes.map((box) => ({ ...box, ...secondsOf(box), reason: box.reason.trim() })),
    mutes: draft.mutes.map((mute) => {
      const range = secondsOf(mute);
      return { from: range.from ?? 0, to: range.to ?? Math.ceil(durationSeconds) + 1, reason: mute.reason.trim() };
    }),
    from,
    to,
  };
}

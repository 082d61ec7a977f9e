/** Which seconds a recipe releases. The renderer, the editor and the verdicts all go by these functions. */
import type { Recipe, RecipeRange } from "./redaction-recipe.ts";

type OpenRange = Pick<Recipe, "from" | "to">;
type Release = Pick<Recipe, "from" | "to" | "without">;

/** Signed times are rounded to milliseconds. */
const toleranceSeconds = 0.002;

/** All time that the recipe does not release. */
export function withheldSpansOf({ from = 0, to, without = [] }: Release): RecipeRange[] {
  return [
    ...(from > 0 ? [{ from: 0, to: from }] : []),
    ...without,
    ...(to === undefined ? [] : [{ from: to, to: Number.POSITIVE_INFINITY }]),
  ];
}

/** Whether some of the range is released. */
export function isReleased(release: Release, { from = 0, to = Number.POSITIVE_INFINITY }: OpenRange): boolean {
  let firstReleased = from;
  for (const span of withheldSpansOf(release).sort((a, b) => a.from - b.from))
    if (span.from <= firstReleased + toleranceSeconds) firstReleased = Math.max(firstReleased, span.to);

  return firstReleased < to - toleranceSeconds;
}

/** A signed recipe may have boxes and muted ranges outside its released part. They hide nothing, so no verdict lists them. */
export function withoutIdleRanges(recipe: Recipe): Recipe {
  return {
    ...recipe,
    boxes: recipe.boxes.filter((box) => isReleased(recipe, box)),
    mutes: recipe.mutes.filter((mute) => isReleased(recipe, mute)),
  };
}

/** The released channels to which the recipe's boxes and muted ranges do not apply. */
export function unchangedChannelsOf({ boxes, mutes, channels = [], changed }: Recipe): number[] {
  if (changed === undefined || boxes.length + mutes.length === 0) return [];
  return channels.filter((channel) => !changed.includes(channel));
}

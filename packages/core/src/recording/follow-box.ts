/** Where a recipe's box is at a time. The editor shows, and the renderer covers, what these functions say. */
import type { Moment, RecipeBox, Rectangle } from "./recipe.ts";

/** The box's position at that second, whether or not it is shown then. */
export function positionAt({ moments }: Pick<RecipeBox, "moments">, time: number): Rectangle {
  const before = moments.findLast(({ at }) => at <= time) ?? (moments[0] as Moment);
  const after = moments.find(({ at }) => at > time) ?? before;
  const share = after === before ? 0 : (time - before.at) / (after.at - before.at);
  const between = (side: keyof Rectangle): number => before[side] + share * (after[side] - before[side]);
  return { x: between("x"), y: between("y"), width: between("width"), height: between("height") };
}

/** Signed times are rounded to milliseconds. */
const rounding = 0.002;

/**
 * What a box covers in a picture that is on screen from one second until another: every place where it is in that time.
 * Undefined if it is not shown then.
 */
export function coveredIn(box: RecipeBox, shown: number, until: number): Rectangle | undefined {
  const { from = Number.NEGATIVE_INFINITY, to = Number.POSITIVE_INFINITY } = box;
  if (shown >= to - rounding || until <= from + rounding) return undefined;
  const places = [
    ...[shown, until].map((time) => positionAt(box, time)),
    ...box.moments.filter(({ at }) => at > shown && at < until),
  ];
  const [x, y] = [Math.min(...places.map((one) => one.x)), Math.min(...places.map((one) => one.y))];
  const right = Math.max(...places.map((one) => one.x + one.width));
  return { x, y, width: right - x, height: Math.max(...places.map((one) => one.y + one.height)) - y };
}

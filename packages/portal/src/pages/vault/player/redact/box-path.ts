/** Changes the positions of a box: one at a time, or many while it is held under the pointer. */
import type { RecipeBox, Rectangle } from "@attestry/core";
import { positionAt } from "@attestry/core/internal/rendering";

type Moments = RecipeBox["moments"];

const minBoxSize = 0.01;
/** Positions that are nearer in time than this are the same. */
const sameMomentSeconds = 0.005;
/** How far thinning may move a side of a box, as a share of the picture. */
const maxDeviation = 0.005;

export const isSameMoment = (at: number, time: number): boolean => Math.abs(at - time) <= sameMomentSeconds;

/**
 * The positions with one at `time`, in seconds, clamped to the picture.
 * @param heldSince the positions after this second and before `time` are dropped
 */
export function placeMoment(moments: Moments, time: number, rectangle: Rectangle, heldSince: number = time): Moments {
  const clamp = (value: number, min: number, max: number): number =>
    Math.round(Math.min(max, Math.max(min, value)) * 10_000) / 10_000;
  const width = clamp(rectangle.width, minBoxSize, 1);
  const height = clamp(rectangle.height, minBoxSize, 1);
  const at = Math.round(time * 1000) / 1000;
  const moment = { at, x: clamp(rectangle.x, 0, 1 - width), y: clamp(rectangle.y, 0, 1 - height), width, height };
  const isReplaced = (other: number): boolean =>
    isSameMoment(other, at) || (other > heldSince + sameMomentSeconds && other < at);
  return [...moments.filter((existing) => !isReplaced(existing.at)), moment].sort((a, b) => a.at - b.at);
}

/** Drops those positions between two seconds that the box passes anyway (Douglas and Peucker), since a recipe holds few. */
export function thinMoments(moments: Moments, from: number, to: number): Moments {
  const isInside = (at: number): boolean => at >= from - sameMomentSeconds && at <= to + sameMomentSeconds;
  const inside = moments.filter(({ at }) => isInside(at));
  const kept = new Set([inside[0], inside.at(-1)]);
  const parts = inside.length > 2 ? [inside] : [];
  for (const part of parts) {
    const line = { moments: [...part.slice(0, 1), ...part.slice(-1)] };
    const deviations = part.map((moment) => deviationOf(moment, positionAt(line, moment.at)));
    const worst = deviations.reduce(
      (best, deviation, index) => (deviation > (deviations[best] ?? 0) ? index : best),
      0,
    );
    if ((deviations[worst] ?? 0) <= maxDeviation) continue;
    kept.add(part[worst]);
    parts.push(part.slice(0, worst + 1), part.slice(worst));
  }
  return moments.filter((moment) => kept.has(moment) || !isInside(moment.at));
}

function deviationOf(a: Rectangle, b: Rectangle): number {
  const sides = [a.x - b.x, a.y - b.y, a.x + a.width - b.x - b.width, a.y + a.height - b.y - b.height];
  return Math.max(...sides.map(Math.abs));
}

/**
 * Follows where a page paints pictures and shapes, to notice one that is cropped, or covered by a later one. It goes
 * by bounding boxes, and so errs toward noticing. `survey-page.ts` checks the text.
 */
import type { Box } from "../pades/page-strip.ts";
import { HiddenContent } from "./copy-state.ts";

export type Matrix = readonly number[];

export interface Painting {
  readonly box: Box;
  /** A `drawing` has enough segments to be a letter or a signature. A `stencil` paints only its own strokes. */
  readonly kind: "picture" | "stencil" | "drawing" | "shape";
  /** False for a thin line and a stencil. */
  readonly isOpaque: boolean;
}

/** Points. An overlap or a cropped edge that is narrower hides nothing that can be read. */
const tolerance = 3;
/** Bounds the time for the comparisons. A page with more is a map or a plan, which becomes a picture. */
const maxPaintings = 20_000;

export const emptyBox: Box = [Infinity, Infinity, -Infinity, -Infinity];

export function multiply([a = 1, b = 0, c = 0, d = 1, e = 0, f = 0]: Matrix, outer: Matrix): Matrix {
  const [p = 1, q = 0, r = 0, s = 1, t = 0, u = 0] = outer;
  return [a * p + b * r, a * q + b * s, c * p + d * r, c * q + d * s, e * p + f * r + t, e * q + f * s + u];
}

/** Widens the box to take in the points, which are given as x and y in turn. */
export function extendBox(box: Box, points: readonly number[], matrix: Matrix): Box {
  const [a = 1, b = 0, c = 0, d = 1, e = 0, f = 0] = matrix;
  let [left, bottom, right, top] = box;
  for (let index = 0; index + 1 < points.length; index += 2) {
    const x = points[index] as number;
    const y = points[index + 1] as number;
    left = Math.min(left, a * x + c * y + e);
    right = Math.max(right, a * x + c * y + e);
    bottom = Math.min(bottom, b * x + d * y + f);
    top = Math.max(top, b * x + d * y + f);
  }
  return [left, bottom, right, top];
}

export const cornersOf = ([x1 = 0, y1 = 0, x2 = 0, y2 = 0]: readonly number[]): number[] => [
  x1,
  y1,
  x2,
  y1,
  x2,
  y2,
  x1,
  y2,
];

export function intersect(a: Box, b: Box): Box {
  return [Math.max(a[0], b[0]), Math.max(a[1], b[1]), Math.min(a[2], b[2]), Math.min(a[3], b[3])];
}

const breadthOf = ([left, bottom, right, top]: Box): number => Math.min(right - left, top - bottom);

export function contains(outer: Box, inner: Box, margin: number = tolerance): boolean {
  return [outer[0] - inner[0], outer[1] - inner[1], inner[2] - outer[2], inner[3] - outer[3]].every(
    (overhang) => overhang <= margin,
  );
}

/** To be called with each painting, in their order. @throws HiddenContent */
export type Paint = (painting: Painting, clip: Box) => void;

export function createPageCanvas(): Paint {
  const detailed: Painting[] = [];

  return (painting, clip) => {
    const { box, kind, isOpaque } = painting;
    const isCropped = kind === "drawing" ? breadthOf(intersect(box, clip)) < 0 : !contains(clip, box);
    if (kind !== "shape" && isCropped) throw new HiddenContent("a cropped picture");

    const shown = intersect(box, clip);
    const covers = (earlier: Painting): boolean =>
      kind === "drawing" && earlier.kind === "drawing"
        ? contains(shown, earlier.box, -1)
        : breadthOf(intersect(shown, earlier.box)) > tolerance;
    if (isOpaque && breadthOf(shown) > tolerance && detailed.some(covers)) throw new HiddenContent("a covered picture");

    if (kind !== "shape" && detailed.push(painting) > maxPaintings) throw new HiddenContent("too many pictures");
  };
}

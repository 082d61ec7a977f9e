/** Follows the part of the graphics state that decides what shows, and tells the canvas of each path (ISO 32000-1 §8.4, §8.5). */
import type { Box } from "../pades/page-strip.ts";
import { HiddenContent, NotCopyable } from "./copy-state.ts";
import { cornersOf, emptyBox, extendBox, intersect, type Matrix, multiply, type Paint } from "./page-canvas.ts";
import type { Operation } from "./parse-content.ts";

export interface Graphics {
  readonly matrix: Matrix;
  readonly clip: Box;
  readonly hasShapedClip?: boolean;
  readonly lineWidth?: number;
  readonly isFaint?: boolean;
  readonly isTextInvisible?: boolean;
  /** How many forms and fonts enclose the stream. */
  readonly depth: number;
}

export interface GraphicsFollower {
  current(): Graphics;
  /** How many states `q` has saved, and `Q` has not yet restored. */
  countSaved(): number;
  change(changes: Partial<Graphics>): void;
  /** @throws NotCopyable */
  follow(operation: Operation): void;
}

const pathOperators = new Set(["m", "l", "c", "v", "y", "re"]);
const paintingOperators = new Set(["S", "s", "f", "F", "f*", "B", "B*", "b", "b*", "n"]);
/** A path with more segments may be a letter or a signature. A rectangle counts as four. */
const maxShapeSegments = 10;
const emptyPath = { box: emptyBox, segments: 0, isClip: false };

export function followGraphics(initial: Graphics, paint: Paint): GraphicsFollower {
  const saved: Graphics[] = [];
  let graphics = initial;
  let path = emptyPath;

  function change(changes: Partial<Graphics>): void {
    graphics = { ...graphics, ...changes };
  }

  function extendPath(operator: string, numbers: readonly number[]): void {
    const [x = 0, y = 0, width = 0, height = 0] = numbers;
    const points = operator === "re" ? cornersOf([x, y, x + width, y + height]) : numbers;
    const segments = path.segments + (operator === "re" ? 4 : 1);
    path = { ...path, segments, box: extendBox(path.box, points, graphics.matrix) };
  }

  function endPath(operator: string): void {
    const [a = 1, b = 0] = graphics.matrix;
    const isFilled = /^[fFbB]/.test(operator);
    const halfWidth = /^[sSbB]/.test(operator) ? ((graphics.lineWidth ?? 1) * Math.hypot(a, b)) / 2 : 0;
    const box = path.box.map((edge, index) => edge + (index < 2 ? -halfWidth : halfWidth)) as unknown as Box;
    const kind = path.segments > maxShapeSegments ? "drawing" : "shape";
    if (kind === "drawing" && (operator === "n" ? !path.isClip : graphics.isFaint))
      throw new HiddenContent("a drawing");
    if (operator !== "n" && path.segments > 0)
      paint({ box, kind, isOpaque: isFilled || halfWidth > 1.5 }, graphics.clip);

    if (path.isClip)
      change({ clip: intersect(graphics.clip, path.box), hasShapedClip: graphics.hasShapedClip || path.segments > 5 });
    path = emptyPath;
  }

  function setTextMode(mode: number): void {
    if (mode > 3) throw new NotCopyable("text that clips");
    change({ isTextInvisible: mode === 3 });
  }

  function follow({ operator, operands }: Operation): void {
    if (pathOperators.has(operator)) extendPath(operator, operands.map(Number));
    else if (paintingOperators.has(operator)) endPath(operator);
    else if (operator === "W" || operator === "W*") path = { ...path, isClip: true };
    else if (operator === "q") saved.push(graphics);
    else if (operator === "Q") graphics = saved.pop() ?? graphics;
    else if (operator === "cm") change({ matrix: multiply(operands.map(Number), graphics.matrix) });
    else if (operator === "w") change({ lineWidth: Number(operands[0]) });
    else if (operator === "Tr") setTextMode(Number(operands[0]));
  }

  return { current: () => graphics, countSaved: () => saved.length, change, follow };
}

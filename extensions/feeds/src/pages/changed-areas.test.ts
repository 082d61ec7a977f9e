import assert from "node:assert/strict";
import { test } from "node:test";
import { findChangedSquares } from "./changed-areas.ts";

const [width, height] = [40, 50];
const createPage = (shade: number): Uint8ClampedArray => new Uint8ClampedArray(width * height * 4).fill(shade);

test("a dot that was added or erased is marked in its place, and a tint is not", () => {
  const dot = (20 * width + 35) * 4;
  const dotted = createPage(235).fill(0, dot, dot + 3);
  assert.deepEqual(findChangedSquares(createPage(255), dotted, width), [{ x: 32, y: 16 }]);
  assert.deepEqual(findChangedSquares(dotted, createPage(255), width), [{ x: 32, y: 16 }]);
});

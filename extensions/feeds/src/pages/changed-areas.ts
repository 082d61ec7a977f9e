/** Finds where two pictures of a page look different. It guides the eye, and proves nothing. */

export interface Square {
  readonly x: number;
  readonly y: number;
}

/** About the height of a line of text, at the width at which pages are compared. */
export const squareSizePx = 16;
/** Of 255. Compression and a paper's tint change a pixel by less. */
const minColorDifference = 64;

/** The top left corners of the squares in which a pixel differs. Both pictures are RGBA, and of one size. */
export function findChangedSquares(before: Uint8ClampedArray, after: Uint8ClampedArray, width: number): Square[] {
  const toCorner = (position: number): number => position - (position % squareSizePx);
  const corners = new Set<number>();
  for (let index = 0; index < before.length; index++) {
    if (Math.abs(Number(before[index]) - Number(after[index])) < minColorDifference) continue;
    const pixel = Math.floor(index / 4);
    corners.add(toCorner(Math.floor(pixel / width)) * width + toCorner(pixel % width));
  }
  return Array.from(corners, (corner) => ({ x: corner % width, y: Math.floor(corner / width) }));
}

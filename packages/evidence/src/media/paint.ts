/**
 * Covers parts of decoded pictures. The encoder gets only the result, so it cannot leak what was there.
 *
 * ffmpeg only decodes and encodes. Between those steps the pictures are bare pixels, which carry no metadata that could
 * leak.
 */
import type { RecipeBox, Rectangle } from "@attestry/core";
import { coveredArea } from "@attestry/core/internal/rendering";

export interface Plane {
  readonly offset: number;
  readonly width: number;
  readonly height: number;
  /** The value of an opaque black pixel. */
  readonly black: number;
}

export interface Canvas {
  /** ffmpeg's name of the pixel format: for videos, and for photos. */
  readonly format: "yuv420p" | "gbrap";
  readonly width: number;
  readonly height: number;
  readonly planes: readonly Plane[];
  /** Bytes of one picture. */
  readonly byteLength: number;
  /** How players turn the picture, as `Playback.rotation`. */
  readonly rotation: number;
}

export function createCanvas(format: Canvas["format"], width: number, height: number, rotation = 0): Canvas {
  let byteLength = 0;
  const planes = (format === "yuv420p" ? [16, 128, 128] : [0, 0, 0, 255]).map((black, index) => {
    const factor = format === "yuv420p" && index > 0 ? 2 : 1;
    const plane = { offset: byteLength, width: Math.ceil(width / factor), height: Math.ceil(height / factor), black };
    byteLength += plane.width * plane.height;
    return plane;
  });
  return { format, width, height, planes, byteLength, rotation };
}

/** Covers a picture that is on screen from one second until another. */
export function paintBoxes(
  pixels: Uint8Array,
  canvas: Canvas,
  boxes: readonly RecipeBox[],
  from: number,
  until: number,
): void {
  // Solid boxes go first, so that no blur spreads what they cover, and last, so that no blur lightens them.
  for (const fill of ["solid", "blur", "solid"] as const) {
    for (const box of boxes) {
      const rectangle = (box.fill ?? "solid") === fill ? coveredArea(box, from, until) : undefined;
      if (rectangle === undefined) continue;
      for (const plane of canvas.planes) {
        const area = areaOf(toStoredRectangle(rectangle, canvas.rotation), plane);
        if (fill === "blur") blur(pixels, area);
        else for (const start of area.rowOffsets) pixels.fill(plane.black, start, start + area.width);
      }
    }
  }
}

/** Maps a rectangle of the picture as it is shown to the picture as it is stored. */
function toStoredRectangle({ x, y, width, height }: Rectangle, rotation: number): Rectangle {
  const right = 1 - x - width;
  const bottom = 1 - y - height;
  const rotated = {
    90: { x: bottom, y: x, width: height, height: width },
    180: { x: right, y: bottom, width, height },
    270: { x: y, y: right, width: height, height: width },
  }[rotation % 360] ?? { x, y, width, height };
  return rotation < 360 ? rotated : { ...rotated, x: 1 - rotated.x - rotated.width };
}

interface Area {
  /** The offset of each row's first pixel. */
  readonly rowOffsets: readonly number[];
  readonly width: number;
}

/** Every pixel that the rectangle touches. */
function areaOf({ x, y, width, height }: Rectangle, plane: Plane): Area {
  const left = Math.max(0, Math.floor(x * plane.width));
  const top = Math.max(0, Math.floor(y * plane.height));
  const right = Math.min(plane.width, Math.ceil((x + width) * plane.width));
  const bottom = Math.min(plane.height, Math.ceil((y + height) * plane.height));
  const rowOffsets = Array.from({ length: bottom - top }, (_, row) => plane.offset + (top + row) * plane.width + left);
  return { rowOffsets, width: right - left };
}

/** A blurred area keeps only the mean colours of this many cells along each side. */
const cellsPerSide = 3;

function blur(pixels: Uint8Array, { rowOffsets, width }: Area): void {
  const columnCount = Math.min(cellsPerSide, width);
  const rowCount = Math.min(cellsPerSide, rowOffsets.length);
  const sums = new Float64Array(cellsPerSide * cellsPerSide);
  const counts = new Float64Array(cellsPerSide * cellsPerSide);
  for (const [row, start] of rowOffsets.entries()) {
    for (let column = 0; column < columnCount; column++) {
      const from = Math.floor((column * width) / columnCount);
      const to = Math.floor(((column + 1) * width) / columnCount);
      let sum = 0;
      for (let index = start + from; index < start + to; index++) sum += pixels[index] as number;
      const cell = Math.floor((row * rowCount) / rowOffsets.length) * cellsPerSide + column;
      sums[cell] = (sums[cell] as number) + sum;
      counts[cell] = (counts[cell] as number) + to - from;
    }
  }
  const means = sums.map((sum, cell) => sum / (counts[cell] as number));
  const lines = Array.from({ length: rowCount }, (_, line) =>
    Float32Array.from({ length: width }, (_, column) => {
      const [left, right, share] = findNeighbourCells(column, width, columnCount);
      return (
        (means[line * cellsPerSide + left] as number) * (1 - share) +
        (means[line * cellsPerSide + right] as number) * share
      );
    }),
  );
  for (const [row, start] of rowOffsets.entries()) {
    const [above, below, share] = findNeighbourCells(row, rowOffsets.length, rowCount);
    const upper = lines[above] as Float32Array;
    const lower = lines[below] as Float32Array;
    for (let index = 0; index < width; index++)
      pixels[start + index] = (upper[index] as number) * (1 - share) + (lower[index] as number) * share + 0.5;
  }
}

/** The two cells whose centres a pixel lies between, and how near it is to the second. */
function findNeighbourCells(pixel: number, length: number, count: number): readonly [number, number, number] {
  const position = Math.min(count - 1, Math.max(0, ((pixel + 0.5) * count) / length - 0.5));
  return [Math.floor(position), Math.ceil(position), position % 1];
}

/** Finds outlines that cross themselves or overlap others. Shared borders and tiny overlaps from surveying do not count. */
import Flatbush from "flatbush";
import type { Point, Polygon } from "./polygons.ts";

/** In meters: how far an edge must cross another edge, or reach into another outline, to count as a fault. */
const tolerance = { crossed: 0.01, overlap: 0.25 };
const metersPerDegree = 111_320;

/** Outlines by their position in the list. */
export interface Fault {
  readonly code: "crossed" | "overlap";
  readonly at: number;
  readonly other?: number;
}

type Edge = readonly [from: Point, to: Point];
type Box = [west: number, south: number, east: number, north: number];

/**
 * Each outline is reported at most once for overlapping, together with one earlier outline that it overlaps.
 * @param outlineAt is called again and again, so that not all outlines are in memory at once
 */
export function findFaults(count: number, outlineAt: (at: number) => readonly Polygon[], inDegrees: boolean): Fault[] {
  if (count === 0) return [];
  const boxes = Array.from({ length: count }, (_, at) => boxOf(outlineAt(at).flat(2)));
  const index = new Flatbush(count);
  for (const box of boxes) index.add(...box);
  index.finish();
  const perY = inDegrees ? metersPerDegree : 1;
  return boxes.flatMap(([west, south, east, north], at): Fault[] => {
    const perX = inDegrees ? perY * Math.cos((south * Math.PI) / 180) : 1;
    const inMeters = ([x, y]: Point): Point => [(x - west) * perX, (y - south) * perY];
    const edgesAt = (which: number): Edge[][] =>
      outlineAt(which).map((rings) => rings.flatMap((ring) => edgesOf(ring.map(inMeters))));
    const own = edgesAt(at);
    const [dx, dy] = [tolerance.overlap / perX, tolerance.overlap / perY];
    const other = index
      .search(west + dx, south + dy, east - dx, north - dy, (one) => one < at)
      .sort((a, b) => a - b)
      .find((one) => overlap(own.flat(), edgesAt(one).flat()));
    return [
      ...(own.some((edges) => anyCross(edges, edges, tolerance.crossed)) ? [{ code: "crossed", at } as const] : []),
      ...(other === undefined ? [] : [{ code: "overlap", at, other } as const]),
    ];
  });
}

function boxOf(points: readonly Point[]): Box {
  const box: Box = [Infinity, Infinity, -Infinity, -Infinity];
  for (const [x, y] of points) {
    box[0] = Math.min(box[0], x);
    box[1] = Math.min(box[1], y);
    box[2] = Math.max(box[2], x);
    box[3] = Math.max(box[3], y);
  }
  return box;
}

function edgesOf(ring: readonly Point[]): Edge[] {
  return ring.slice(1).map((to, at) => [ring[at] as Point, to]);
}

function overlap(a: readonly Edge[], b: readonly Edge[]): boolean {
  return reachesInto(a, b) || reachesInto(b, a) || anyCross(a, b, tolerance.overlap);
}

/**
 * Whether outline `a` reaches into `b`. Tests its corners, the middle of each side, and one interior point, which
 * detects identical outlines.
 */
function reachesInto(a: readonly Edge[], b: readonly Edge[]): boolean {
  const isWithin = (point: Point): boolean =>
    crossingsAt(point[1], b).filter((x) => x > point[0]).length % 2 === 1 &&
    b.every((edge) => distance(point, edge) > tolerance.overlap);
  const [, south, , north] = boxOf(a.map(([from]) => from));
  const [left = Number.NaN, right = Number.NaN] = crossingsAt((south + north) / 2, a).sort((x, y) => x - y);
  return (
    isWithin([(left + right) / 2, (south + north) / 2]) ||
    a.some(([from, to]) => isWithin(from) || isWithin([(from[0] + to[0]) / 2, (from[1] + to[1]) / 2]))
  );
}

/** Where a line from west to east meets the edges. */
function crossingsAt(y: number, edges: readonly Edge[]): number[] {
  const found: number[] = [];
  for (const [from, to] of edges)
    if (from[1] > y !== to[1] > y) found.push(from[0] + ((y - from[1]) / (to[1] - from[1])) * (to[0] - from[0]));
  return found;
}

function distance([x, y]: Point, [[x1, y1], [x2, y2]]: Edge): number {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const along = Math.max(0, Math.min(1, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy) || 0));
  return Math.hypot(x - x1 - along * dx, y - y1 - along * dy);
}

function anyCross(a: readonly Edge[], b: readonly Edge[], by: number): boolean {
  return a.some((one) => b.some((other) => straddles(one, other, by) && straddles(other, one, by)));
}

/** Whether the ends of an edge lie on opposite sides of a line, each farther from it than `by`. */
function straddles(edge: Edge, line: Edge, by: number): boolean {
  const [from, to] = [sideOf(edge[0], line), sideOf(edge[1], line)];
  if (from * to >= 0) return false;
  return Math.min(Math.abs(from), Math.abs(to)) > by * Math.hypot(line[1][0] - line[0][0], line[1][1] - line[0][1]);
}

function sideOf(point: Point, line: Edge): number {
  return (line[1][0] - line[0][0]) * (point[1] - line[0][1]) - (line[1][1] - line[0][1]) * (point[0] - line[0][0]);
}

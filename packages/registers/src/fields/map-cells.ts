/**
 * A spatial index of outlines, for the index map. The land is divided into grids of squares of several sizes. An
 * outline is indexed under the square that contains its center, in the finest grid whose squares are large enough for
 * it. That square is the search key of the outline's stored value.
 */
import { anyObject, tryParseJson, v } from "@attestry/core/internal/schema";
import { measureJson } from "@attestry/platform/internal/system";
import { maxOutlineDepth } from "./place-fields.ts";

/** In degrees, or in meters of an office's own grid. */
export interface BoundingBox {
  readonly west: number;
  readonly south: number;
  readonly east: number;
  readonly north: number;
  readonly inDegrees: boolean;
}

/**
 * The squares' side lengths in meters, from 32 m to 262 km. Stored search keys depend on them, so never change them.
 */
const cellSidesMeters = Array.from({ length: 14 }, (_, level) => 32 * 2 ** level);
const metersPerDegree = 111_320;
/**
 * If a box needs more squares of one size than this, that size is skipped: outlines of that size are too small to draw
 * in such a box.
 */
const maxCells = 200;

const anyGeometrySchema = v.pipe(
  anyObject,
  v.check((members) => "coordinates" in members),
);
const ringsSchema = v.array(v.array(v.tuple([v.number(), v.number()])));
const areaSchema = v.variant("type", [
  v.object({ type: v.literal("Polygon"), coordinates: ringsSchema }),
  v.object({ type: v.literal("MultiPolygon"), coordinates: v.array(ringsSchema) }),
]);

/** A GeoJSON geometry (RFC 7946); undefined for other text. */
export function parseOutline(text: string | undefined): object | undefined {
  if (text === undefined || measureJson(text).depth > maxOutlineDepth) return undefined;
  return tryParseJson(text, anyGeometrySchema); // an imported outline may be a description in words
}

/** Undefined unless the geometry is an area. */
export function boundingBoxOf(geometry: unknown): BoundingBox | undefined {
  if (!v.is(areaSchema, geometry)) return undefined;
  let west = Infinity;
  let south = Infinity;
  let east = -Infinity;
  let north = -Infinity;
  for (const point of geometry.type === "Polygon" ? geometry.coordinates.flat() : geometry.coordinates.flat(2)) {
    west = Math.min(west, point[0]);
    east = Math.max(east, point[0]);
    south = Math.min(south, point[1]);
    north = Math.max(north, point[1]);
  }
  if (![west, south, east, north].every((edge) => Math.abs(edge) < 1e9)) return undefined;
  return { west, south, east, north, inDegrees: west >= -180 && east <= 180 && south >= -90 && north <= 90 };
}

const unitsPerMeterOf = ({ inDegrees }: BoundingBox): number => (inDegrees ? 1 / metersPerDegree : 1);
const cellNameOf = (box: BoundingBox, side: number, x: number, y: number): string =>
  `${box.inDegrees ? "degrees" : "grid"}:${side}:${x}:${y}`;

/** The square under which an outline is indexed. Undefined if the text is no outline, or exceeds the largest square. */
export function cellOf(text: string): string | undefined {
  const box = boundingBoxOf(parseOutline(text));
  if (box === undefined) return undefined;
  const { west, south, east, north } = box;
  const side = cellSidesMeters.find(
    (candidateSide) => candidateSide * unitsPerMeterOf(box) >= Math.max(east - west, north - south),
  );
  if (side === undefined) return undefined;
  const size = side * unitsPerMeterOf(box);
  return cellNameOf(box, side, Math.floor((west + east) / 2 / size), Math.floor((south + north) / 2 / size));
}

/** The squares under which outlines that reach into the box may be indexed. */
export function cellsIn(box: BoundingBox): string[] {
  return cellSidesMeters.flatMap((side) => {
    const size = side * unitsPerMeterOf(box);
    const span = (from: number, to: number): [first: number, count: number] => {
      const first = Math.floor(from / size - 0.5);
      return [first, Math.floor(to / size + 0.5) - first + 1];
    };
    const [x, width] = span(box.west, box.east);
    const [y, height] = span(box.south, box.north);
    const length = width * height > maxCells ? 0 : width * height;
    return Array.from({ length }, (_, index) =>
      cellNameOf(box, side, x + (index % width), y + Math.floor(index / width)),
    );
  });
}

/**
 * The area that a map around the box shows: a square on the ground with the same center, two and a half times as wide.
 */
export function surroundingsOf(box: BoundingBox): BoundingBox {
  const { west, south, east, north, inDegrees } = box;
  const x = (west + east) / 2;
  const y = (south + north) / 2;
  const longitudeScale = inDegrees ? Math.max(0.01, Math.cos((y * Math.PI) / 180)) : 1;
  const halfSide = 1.25 * Math.max((east - west) * longitudeScale, north - south);
  return {
    west: x - halfSide / longitudeScale,
    south: y - halfSide,
    east: x + halfSide / longitudeScale,
    north: y + halfSide,
    inDegrees,
  };
}

export function boxesIntersect(a: BoundingBox, b: BoundingBox): boolean {
  return (
    a.inDegrees === b.inDegrees && a.west <= b.east && b.west <= a.east && a.south <= b.north && b.south <= a.north
  );
}

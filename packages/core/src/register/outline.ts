/**
 * A parcel's outline as a drawing: GeoJSON geometry (RFC 7946) in metres, with the top left corner at 0, 0 and north
 * up.
 */

import { tryParseJson, v } from "../json/json-schema.ts";

export interface Outline {
  /** Rings as SVG paths; those within others are holes (fill rule "evenodd"). */
  readonly path: string;
  /** Metres. */
  readonly width: number;
  readonly height: number;
  /** Length of the scale bar: 1, 2 or 5 times a power of ten. */
  readonly scaleBarMetres: number;
  /** Converts another geometry to this drawing's coordinates. */
  project(geometry: unknown): ProjectedGeometry;
}

export interface ProjectedGeometry {
  readonly path: string;
  /** Its corners, in metres of the drawing. */
  readonly points: readonly Point[];
}

type Point = readonly [x: number, y: number];

const maxPoints = 50_000;

/** The metres in one degree of latitude, or in one degree of longitude at the equator. */
export const metresPerDegree = 111_320;

/** Rounds `maxLength` down to 1, 2 or 5 times a power of ten, as the length of a scale bar. */
export function roundScaleLength(maxLength: number): number {
  const power = 10 ** Math.floor(Math.log10(maxLength));
  return ([5, 2].find((factor) => factor * power <= maxLength) ?? 1) * power;
}

export const metresPerFoot = 0.3048;
const metresPerMile = 5280 * metresPerFoot;

export interface ScaleBar {
  readonly length: number;
  readonly unit: "ft" | "mi";
  readonly metres: number;
}

/** The longest bar within `maxMetres` that is a round number of feet or miles. */
export function fitScaleBar(maxMetres: number): ScaleBar {
  const [unit, metresPerUnit] =
    maxMetres < metresPerMile ? (["ft", metresPerFoot] as const) : (["mi", metresPerMile] as const);
  const length = roundScaleLength(maxMetres / metresPerUnit);
  return { length, unit, metres: length * metresPerUnit };
}

/**
 * Undefined if the geometry is not an area, or has too many points. Coordinates are degrees or, if they are too large
 * for that, metres of a local grid.
 */
export function readOutline(geometry: unknown): Outline | undefined {
  const rings = ringsOf(geometry);
  const points = rings.flat();
  if (points.length < 3 || points.length > maxPoints) return undefined;
  const isGeographic = points.every(([x, y]) => Math.abs(x) <= 180 && Math.abs(y) <= 90);
  const [west, east] = rangeOf(points.map(([x]) => x));
  const [south, north] = rangeOf(points.map(([, y]) => y));
  const [metresPerX, metresPerY] = isGeographic
    ? [metresPerDegree * Math.cos(((south + north) / 2) * (Math.PI / 180)), metresPerDegree]
    : [1, 1];
  const width = (east - west) * metresPerX;
  const height = (north - south) * metresPerY;
  if (!(width > 0) || !(height > 0)) return undefined;
  const project = ([x, y]: Point): Point => [round((x - west) * metresPerX), round((north - y) * metresPerY)];
  const projectGeometry = (otherGeometry: unknown): ProjectedGeometry => {
    const projectedRings = ringsOf(otherGeometry).map((ring) => ring.map(project));
    const path = projectedRings.map((ring) => `M${ring.map((point) => point.join(" ")).join("L")}Z`).join("");
    return { path, points: projectedRings.flat() };
  };
  return {
    path: projectGeometry(geometry).path,
    width,
    height,
    scaleBarMetres: roundScaleLength(Math.max(width, height) / 3),
    project: projectGeometry,
  };
}

const arraySchema = v.fallback(v.array(v.unknown()), []);
const areaSchema = v.variant("type", [
  v.object({ type: v.literal("Polygon"), coordinates: v.optional(v.unknown()) }),
  v.object({ type: v.literal("MultiPolygon"), coordinates: arraySchema }),
]);
const coordinateSchema = v.pipe(v.number(), v.finite());
/** Further coordinates are allowed, since survey offices add a height. */
const pointSchema = v.looseTuple([coordinateSchema, coordinateSchema]);

/** The coordinates of each polygon; none if the geometry is not an area. */
export function polygonsOf(geometry: unknown): readonly unknown[] {
  const { success, output } = v.safeParse(areaSchema, geometry);
  if (!success) return [];
  return output.type === "Polygon" ? [output.coordinates] : output.coordinates;
}

/** The geometry in a field's value; undefined if the outline is text, not GeoJSON. */
export function parseGeometry(text: string | undefined): unknown {
  return tryParseJson(text, v.unknown());
}

function ringsOf(geometry: unknown): Point[][] {
  const rings = polygonsOf(geometry).flatMap((polygon) => v.parse(arraySchema, polygon));
  return rings.map((ring) =>
    v.parse(arraySchema, ring).filter((position): position is Point => v.is(pointSchema, position)),
  );
}

export function rangeOf(values: readonly number[]): [number, number] {
  return [values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))];
}

const round = (metres: number): number => Math.round(metres * 100) / 100;

/**
 * Positions as points on a drawing, in metres with north up. The projection is accurate for a town, and good enough for
 * a country.
 */
import { metresPerDegree, roundScaleLength } from "@attestry/core/internal/outline";
import type { GeoPosition } from "@attestry/core/internal/track";

export interface Projection {
  /** From the upper left corner. */
  project(position: GeoPosition): readonly [x: number, y: number];
  /** Metres. */
  readonly width: number;
  readonly height: number;
  /** Length of the scale bar, metres: 1, 2 or 5 times a power of ten. */
  readonly scaleBarMetres: number;
}

/** The least extent of a drawing, in metres, so that a device that stands still does not appear to have moved. */
const minExtentMetres = 50;

/** @param positions at least one */
export function projectionOf(positions: readonly GeoPosition[]): Projection {
  const [west, east] = rangeOf(positions.map(({ longitude }) => longitude));
  const [south, north] = rangeOf(positions.map(({ latitude }) => latitude));
  const metresPerLongitude = metresPerDegree * Math.max(0.01, Math.cos(((south + north) / 2) * (Math.PI / 180)));
  const size = [(east - west) * metresPerLongitude, (north - south) * metresPerDegree] as const;
  const side = Math.max(minExtentMetres, ...size);
  // Neither side is shorter than half of `side`, so that a straight track does not give a thin drawing.
  const width = Math.max(size[0], side / 2);
  const height = Math.max(size[1], side / 2);
  const left = (width - size[0]) / 2;
  const top = (height - size[1]) / 2;
  return {
    project: ({ latitude, longitude }) => [
      round(left + (longitude - west) * metresPerLongitude),
      round(top + (north - latitude) * metresPerDegree),
    ],
    width,
    height,
    scaleBarMetres: roundScaleLength(width / 3),
  };
}

/** Picks at most `maxCount` of the items, including the first and the last. */
export function downsample<T>(items: readonly T[], maxCount: number): readonly T[] {
  if (items.length <= maxCount) return items;
  return Array.from(
    { length: maxCount },
    (_, index) => items[Math.round((index * (items.length - 1)) / (maxCount - 1))] as T,
  );
}

function rangeOf(values: readonly number[]): readonly [number, number] {
  return [values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))];
}

const round = (metres: number): number => Math.round(metres * 100) / 100;

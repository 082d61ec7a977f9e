/** A parcel's area with the figure and the unit in which it was given (docs/format/register.md). */

export type AreaUnit = "m2" | "ares" | "ha" | "km2" | "sq ft" | "sq yd" | "acres";

export interface ParcelArea {
  /** Whole square meters. */
  readonly area?: number | undefined;
  /** The area as it was given, such as "5000 sq ft" or "0.50 acres". It rounds to `area`. */
  readonly statedArea?: string | undefined;
}

export const squareMetersPerUnit: Readonly<Record<AreaUnit, number>> = {
  m2: 1,
  ares: 100,
  ha: 10_000,
  km2: 1_000_000,
  "sq ft": 0.09290304,
  "sq yd": 0.83612736,
  acres: 4046.8564224,
};

export const statedAreaPattern: RegExp = new RegExp(
  `^((?:0|[1-9]\\d{0,15})(?:\\.\\d{1,20})?) (${Object.keys(squareMetersPerUnit).join("|")})$`,
);

/** Undefined unless the text has the form of `statedArea`. */
export function splitStatedArea(text: string): [figure: string, unit: AreaUnit] | undefined {
  const [, figure, unit] = statedAreaPattern.exec(text) ?? [];
  return figure === undefined ? undefined : [figure, unit as AreaUnit];
}

/** The square meters before rounding. NaN if there is no area, or if the stated one is malformed. */
export function squareMetersOf({ area, statedArea = `${area} m2` }: ParcelArea): number {
  const [figure, unit = "m2"] = splitStatedArea(statedArea) ?? [];
  return Number(figure) * squareMetersPerUnit[unit];
}

/** Adds the whole square meters to a parcel that has only a stated area. */
export function withSquareMeters<T extends ParcelArea>(parcel: T): T {
  const { statedArea, area = Math.round(squareMetersOf(parcel)) } = parcel;
  return statedArea === undefined ? parcel : { ...parcel, area };
}

/** "5000 sq ft" or "660 m²", in every language. Undefined if there is no area. */
export function describeArea({ area, statedArea = `${area} m2` }: ParcelArea): string | undefined {
  return area === undefined ? undefined : statedArea.replace("m2", "m²");
}

/** Units in a column's header: "Acres", "Fläche (ha)", "Ownership %". */

import type { AreaUnit } from "@attestry/core/internal/area";

const areaUnits: readonly (readonly [head: RegExp, unit: AreaUnit])[] = [
  [/(acres?|acreage)\b|\w ac$/, "acres"],
  [/\b(hectares?|hectareas|hektar)\b|\w ha$/, "ha"],
  [/(sq ?(ft|feet)|\bft2|\bsquare feet)\b|\w sf$|^(lot|land)sf$/, "sq ft"],
  [/\b(sq ?yds?|yd2|square yards)\b/, "sq yd"],
  [/\b(km2|sq ?km)\b/, "km2"],
  [/(m2|\bqm|sq ?m|\bsquare met(re|er)s)\b/, "m2"],
  [/\w (ar|ares)$/, "ares"],
];

/** Undefined if the header names no unit. */
export function areaUnitOf(header: string): AreaUnit | undefined {
  const words = headerWordsOf(header.replace(/[([]a[)\]]| in a$/, " ares"));
  return areaUnits.find(([pattern]) => pattern.test(words))?.[1];
}

/** True for headers such as "Acres" or "GIS_ACRES", false for "Price per acre" or "Building sq ft". */
export function isLandAreaHeader(header: string): boolean {
  const allowedWordPattern =
    /^(land|lot|parcel|deed|deeded|gis|calc|calculated|total|legal|area|size|in|acres|acreage|hectares|hektar|ha|ac|sq|ft|ft2|sqft|sf|m2|sqm|(gis|calc|deed|lot|land)acres?)$/;
  return (
    areaUnitOf(header) !== undefined &&
    !/^(total )?sq ?(ft|m)$/.test(headerWordsOf(header)) && // such a header is just as likely to mean the size of the house
    headerWordsOf(header)
      .split(" ")
      .every((word) => allowedWordPattern.test(word))
  );
}

export function isPercentHeader(header: string): boolean {
  return (
    header.includes("%") || /(percent|percentage|perc|pct|prozent|porcentaje)(\d|\b|own)/.test(headerWordsOf(header))
  );
}

export function isBareNumber(cell: string): boolean {
  return /^[\d.,'’\s]+(E[+-]?\d+)?$/i.test(cell);
}

/** Appends the unit to a cell that is a bare number. */
export function appendUnit(cell: string, unit: string | undefined): string {
  return unit !== undefined && isBareNumber(cell) ? `${cell} ${unit}` : cell;
}

/** The words of a column's header, in lower case and without accents: "lot sq ft" for LotSqFt. */
export function headerWordsOf(header: string): string {
  const spaced = header
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .normalize("NFKD")
    .replace(/\p{M}/gu, "");
  return spaced
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, " ")
    .trim();
}

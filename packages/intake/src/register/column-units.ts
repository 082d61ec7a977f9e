/** Units in a column's header: "Acres", "Fläche (ha)", "Ownership %". */

const areaUnits: readonly (readonly [head: RegExp, unit: string])[] = [
  [/\b(acres?|acreage)\b|\w ac$/, "acres"],
  [/\b(hectares?|hectareas|hektar)\b|\w ha$/, "ha"],
  [/\b(sq ?ft|ft2|square feet)\b/, "sq ft"],
  [/\bkm2\b/, "km2"],
];

/** The unit as `parseArea` reads it; undefined if the header names none. */
export function areaUnitOf(head: string): string | undefined {
  const words = wordsOf(head);
  return areaUnits.find(([name]) => name.test(words))?.[1];
}

/** True for headers such as "Acres" or "GIS_ACRES", false for "Price per acre" or "Building sq ft". */
export function isLandAreaHead(head: string): boolean {
  const about =
    /^(land|lot|parcel|deed|deeded|gis|calc|calculated|total|legal|area|size|in|acres|acreage|hectares|hektar|ha|ac)$/;
  return (
    areaUnitOf(head) !== undefined &&
    wordsOf(head)
      .split(" ")
      .every((word) => about.test(word))
  );
}

export function isPercentHead(head: string): boolean {
  return head.includes("%") || /\b(percent|percentage|pct|prozent|porcentaje)\b/.test(wordsOf(head));
}

/** Appends the unit to a cell that is a bare number. */
export function withOwnUnit(cell: string, unit: string | undefined): string {
  return unit !== undefined && /^[\d.,'’\s]+$/.test(cell) ? `${cell} ${unit}` : cell;
}

function wordsOf(head: string): string {
  const spaced = head
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .normalize("NFKD")
    .replace(/\p{M}/gu, "");
  return spaced
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, " ")
    .trim();
}

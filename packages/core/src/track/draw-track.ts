/**
 * Draws a track as SVG, with north up, and scales in US and metric units. It uses only arithmetic that IEEE 754 fixes to the last bit, so that
 * every verifier draws the same bytes.
 */
import { linesOf } from "./track-lines.ts";
import type { GeoPosition } from "./track-types.ts";

const metresPerDegree = 111_195;
/** So that a vehicle that stands still does not appear to have moved. */
const minExtentMetres = 50;
/** The track fits into a square of this side, in pixels. */
const sidePixels = 700;
const marginPixels = 50;
const lineStyle = 'fill="none" stroke="#000" stroke-width="2"';

interface ScaleBar {
  readonly label: string;
  readonly metres: number;
}

const barsOf = (unit: string, unitMetres: number, counts: readonly number[]): ScaleBar[] =>
  counts.map((count) => ({ label: `${count} ${unit}`, metres: count * unitMetres }));
const roundCounts = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000];
/** For each system of units, its bars from the shortest to the longest. */
const scales = [
  [...barsOf("ft", 0.3048, roundCounts.slice(0, -1)), ...barsOf("mi", 1609.344, roundCounts)],
  [...barsOf("m", 1, roundCounts.slice(0, -3)), ...barsOf("km", 1000, roundCounts)],
];

/** @param positions at least one; the first is marked A and the last B */
export function drawTrack(positions: readonly GeoPosition[], header: string, captions: readonly string[]): string {
  const [west, east] = rangeOf(positions.map(({ longitude }) => longitude));
  const [south, north] = rangeOf(positions.map(({ latitude }) => latitude));
  const metresPerLongitude = metresPerDegree * approximateCosine((south + north) / 2);
  const extentMetres = Math.max(minExtentMetres, (east - west) * metresPerLongitude, (north - south) * metresPerDegree);
  const pixelsPerMetre = sidePixels / extentMetres;
  const centre = marginPixels + sidePixels / 2;
  const pointOf = ({ latitude, longitude }: GeoPosition): string => {
    const x = centre + (longitude - (west + east) / 2) * metresPerLongitude * pixelsPerMetre;
    const y = centre - (latitude - (south + north) / 2) * metresPerDegree * pixelsPerMetre;
    return `${x.toFixed(1)} ${y.toFixed(1)}`;
  };
  const mark = (letter: string, position: GeoPosition | undefined): string =>
    `<g transform="translate(${pointOf(position as GeoPosition)})"><circle r="12"/><text y="6" fill="#fff" text-anchor="middle">${letter}</text></g>`;
  // "h0" is a line of zero length, so that a single position shows as a dot.
  const path = linesOf(positions, []).map((line) => `M${line.map(pointOf).join("L")}h0`);
  const scaleBars = scales.map((bars, index) => {
    const { label, metres } = bars.findLast((bar) => bar.metres <= extentMetres / 3) as ScaleBar;
    const x = marginPixels + 300 * index;
    return `<path d="M${x} 802v8h${(metres * pixelsPerMetre).toFixed(1)}v-8" ${lineStyle}/><text x="${x}" y="794">${label}</text>`;
  });
  return [
    `<svg data-format="${header}" xmlns="http://www.w3.org/2000/svg" viewBox="0 0 800 920" font-family="sans-serif" font-size="16">`,
    '<rect width="800" height="920" fill="#fff"/>',
    `<path d="${path.join("")}" fill="none" stroke="#005ea2" stroke-width="4" stroke-linecap="round" stroke-linejoin="round"/>`,
    mark("A", positions[0]),
    mark("B", positions.at(-1)),
    ...scaleBars,
    `<path d="M750 810v-30l-6 10m6-10l6 10" ${lineStyle}/><text x="724" y="806">N</text>`,
    ...captions.map((caption, index) => `<text x="50" y="${845 + 24 * index}">${escapeXml(caption)}</text>`),
    "</svg>\n",
  ].join("\n");
}

/** Bhaskara's formula, within 0.002. `Math.cos` differs between engines in its last bits. */
function approximateCosine(degrees: number): number {
  return (32_400 - 4 * degrees * degrees) / (32_400 + degrees * degrees);
}

function rangeOf(values: readonly number[]): readonly [number, number] {
  return [values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))];
}

/** Not `escapeMarkup`: verifiers draw the map again and compare its bytes, so the format fixes these escapes. */
function escapeXml(text: string): string {
  return text.replaceAll(/[\p{Cc}\ufffe\uffff]/gu, "\ufffd").replaceAll(/[&<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

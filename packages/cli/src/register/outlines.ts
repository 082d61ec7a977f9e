/** Outlines of land in tables. Maps draw them in degrees, or in meters of a local grid. */
import { Unreadable } from "./mapping.ts";

/** The unit of coordinates that are not degrees. */
export type GridUnit = "m" | "ft";

export const isOutlineField = (name: string): boolean => name === "outline" || name === "geometry";

/** EPSG codes of grids in meters: UTM, and the national grids of GB, CH, DE, FR, NL, SE and FI. */
const inMeters = /^(32[67]\d\d|258[23]\d|269[01]\d|27700|2056|21781|3146[6-9]|2154|28992|3006|3067)$/;

/** @param crs the name of a GeoJSON file's coordinate system */
export function gridUnitOf(crs: string | undefined): GridUnit | undefined {
  return inMeters.test(/EPSG\D+(\d+)$/i.exec(crs ?? "")?.[1] ?? "") ? "m" : undefined;
}

interface Area {
  readonly type: "Polygon" | "MultiPolygon";
  readonly coordinates: readonly unknown[];
}

function parseArea(text: string): Area | undefined {
  try {
    const area = JSON.parse(text) as Area;
    return /^(Multi)?Polygon$/.test(area.type) && Array.isArray(area.coordinates) ? area : undefined;
  } catch {
    return undefined;
  }
}

/** Well-known text (ISO 19125) as GeoJSON; any other text is returned as it is. */
function fromWellKnownText(text: string): string {
  const [, multi, rings] = /^(MULTI)?POLYGON\s*Z?\s*(\([-+\d\s.,()e]+\))$/i.exec(text) ?? [];
  if (rings === undefined) return text;
  const points = rings.replace(/[-+\d.e][-+\d\s.e]*/gi, (point) => `[${point.trim().split(/\s+/).map(Number)}]`);
  const coordinates = points.replaceAll("(", "[").replaceAll(")", "]").replace(/\s/g, "");
  return `{"type":"${multi === undefined ? "" : "Multi"}Polygon","coordinates":${coordinates}}`;
}

/** The outline in degrees or meters. @throws Unreadable when its unit is unknown */
export function readOutline(cell: string, unit: GridUnit | undefined): string {
  const text = fromWellKnownText(cell);
  const area = parseArea(text);
  if (area === undefined) return cell;
  const [x, y] = area.coordinates.flat(3);
  if (unit === "m" || (unit === undefined && !(Math.abs(Number(x)) > 180 || Math.abs(Number(y)) > 90))) return text;
  if (unit === undefined)
    throw new Unreadable(
      `its outline is not in degrees (${x}, ${y}); export the file in WGS 84, or give its unit: --grid m or --grid ft`,
    );
  const inMeters = (_: string, value: unknown): unknown =>
    typeof value === "number" ? Math.round(value * 304.8) / 1000 : value;
  return JSON.stringify({ type: area.type, coordinates: area.coordinates }, inMeters);
}

/** The outlines of a title's parcels as one. Undefined if the field is no outline, or there is only one. */
export function mergeOutlines(field: string, texts: readonly string[]): string | undefined {
  const areas = isOutlineField(field) ? [...new Set(texts)].map(parseArea) : [];
  if (areas.length < 2 || !areas.every((area) => area !== undefined)) return undefined;
  const coordinates = areas.flatMap((area) => (area.type === "Polygon" ? [area.coordinates] : area.coordinates));
  return JSON.stringify({ type: "MultiPolygon", coordinates });
}

/**
 * GeoJSON (RFC 7946): each feature is a row. Its properties are the columns, and its geometry is an extra column called
 * "geometry".
 */
import { anyObject, checkJson, type Schema, tryParseJson, v } from "@attestry/core/internal/schema";
import { badFileError } from "../words/reason.ts";
import type { Row } from "./split-rows.ts";

export function isGeoJson(text: string): boolean {
  return /^\s*\{/.test(text);
}

const featureSchema = v.object({
  // PHP writes an empty object as a list.
  properties: v.nullish(
    v.union([
      anyObject,
      v.pipe(
        v.strictTuple([]),
        v.transform((): Record<string, unknown> => ({})),
      ),
    ]),
    {},
  ),
  // The geometry as JSON text, which takes a fraction of the memory of its parsed points.
  geometry: v.pipe(v.optional(v.unknown(), null), v.transform(toText)),
});
type Feature = v.InferOutput<typeof featureSchema>;

const collectionSchema = v.object({
  type: v.literal("FeatureCollection"),
  features: v.array(featureSchema),
  crs: v.fallback(v.optional(v.object({ properties: anyObject })), undefined),
  // ArcGIS marks a result that it has cut short, in one of two places.
  exceededTransferLimit: v.optional(v.unknown()),
  properties: v.fallback(anyObject, {}),
});

/** @throws USAGE_FILE */
export function readGeoJsonTable(text: string): {
  columns: string[];
  rows: Row[];
  crs: string | undefined;
  numeric: string[];
} {
  const { features, crs } = parseCollection(text);
  const names = new Set(features.flatMap(({ properties }) => Object.keys(properties)));
  const columns = [...names, "geometry"];
  const rows = features.map(({ properties, geometry }, index) => ({
    row: index + 1,
    cells: [...[...names].map((name) => toText(properties[name])), geometry],
  }));
  const numeric = [...names].filter((name) => features.every(({ properties }) => typeof properties[name] !== "string"));
  return { columns, rows, crs, numeric };
}

/** Parses one feature at a time: all of a county's at once would take ten times the file's size in memory. */
function parseCollection(text: string): { readonly features: readonly Feature[]; readonly crs: string | undefined } {
  const boundaries = findFeatureBoundaries(text);
  const textWithoutFeatures =
    boundaries.length === 0 ? text : text.slice(0, (boundaries[0] as number) + 1) + text.slice(boundaries.at(-1));
  const { features: remainingFeatures, crs, ...marks } = parseJson(textWithoutFeatures, collectionSchema);
  if (marks.exceededTransferLimit || marks.properties["exceededTransferLimit"]) throw badFileError(["cut-short"]);

  const featureTexts = boundaries.slice(1).map((end, index) => text.slice((boundaries[index] as number) + 1, end));
  const isEmpty = featureTexts.length === 1 && featureTexts[0]?.trim() === "";
  const features = isEmpty ? [] : featureTexts.map((piece) => parseJson(piece, featureSchema));
  return { features: features.concat(remainingFeatures), crs: toText(crs?.properties["name"]) || undefined };
}

const quote = 0x22;
const comma = 0x2c;
const backslash = 0x5c;
const openingBracket = 0x5b;
const closingBracket = 0x5d;
const openingBrace = 0x7b;
const closingBrace = 0x7d;

/** The positions of the brackets of the list `features`, and of the commas between its items. None if it is not found. */
function findFeatureBoundaries(text: string): number[] {
  const featuresStartPattern = /"features"\s*:\s*\[/y;
  const boundaries: number[] = [];
  for (let offset = 0, depth = 0; offset < text.length; offset++) {
    const charCode = text.charCodeAt(offset);
    if (charCode === quote) {
      featuresStartPattern.lastIndex = offset;
      if (depth === 1 && featuresStartPattern.test(text)) boundaries.push(featuresStartPattern.lastIndex - 1);
      for (offset++; offset < text.length && text.charCodeAt(offset) !== quote;)
        offset += text.charCodeAt(offset) === backslash ? 2 : 1;
    } else if (charCode === openingBrace || charCode === openingBracket) depth++;
    else if (charCode === closingBrace || charCode === closingBracket) {
      if (--depth === 1 && boundaries.length > 0) return [...boundaries, offset];
    } else if (charCode === comma && depth === 2 && boundaries.length > 0) boundaries.push(offset);
  }
  return [];
}

function parseJson<T>(text: string, schema: Schema<T>): T {
  const value = tryParseJson(text, v.unknown());
  if (value === undefined) throw badFileError(["cut-geojson"]);
  return checkJson(value, schema, () => badFileError(["not-geojson"]));
}

function toText(value: unknown): string {
  if (value === null || value === undefined) return "";
  return typeof value === "object" ? JSON.stringify(value) : String(value);
}

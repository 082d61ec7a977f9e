/** GeoJSON (RFC 7946): each feature is a row, its properties are the columns, and its outline is one more, called "geometry". */
import { AttestryError } from "@attestry/core";
import type { Row } from "./csv.ts";

export function isGeoJson(text: string): boolean {
  return /^\s*\{/.test(text);
}

interface Feature {
  readonly properties?: Readonly<Record<string, unknown>> | null;
  readonly geometry?: unknown;
}

/** @throws USAGE_FILE */
export function readFeatures(text: string): {
  columns: string[];
  rows: Row[];
  crs: string | undefined;
  numeric: string[];
} {
  const { features, crs } = parse(text);
  const names = new Set(features.flatMap(({ properties }) => Object.keys(properties ?? {})));
  const columns = [...names, "geometry"];
  const rows = features.map(({ properties, geometry }, at) => ({
    row: at + 1,
    cells: [...[...names].map((name) => asText(properties?.[name])), asText(geometry)],
  }));
  const numeric = [...names].filter((name) =>
    features.every(({ properties }) => typeof properties?.[name] !== "string"),
  );
  return { columns, rows, crs, numeric };
}

function parse(text: string): { readonly features: readonly Feature[]; readonly crs: string | undefined } {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", "The file looks like GeoJSON but is truncated or damaged.", { cause });
  }
  const { type, features, crs } = value as {
    readonly type?: unknown;
    readonly features?: unknown;
    readonly crs?: Feature;
  };
  if (type === "FeatureCollection" && Array.isArray(features) && features.every(isObject))
    return { features, crs: asText(crs?.properties?.["name"]) || undefined };
  throw new AttestryError(
    "USAGE_FILE",
    "The file is JSON but not a GeoJSON FeatureCollection. Export it as one, or as CSV.",
  );
}

function isObject(value: unknown): value is Feature {
  return typeof value === "object" && value !== null;
}

function asText(value: unknown): string {
  if (value === null || value === undefined) return "";
  return typeof value === "object" ? JSON.stringify(value) : String(value);
}

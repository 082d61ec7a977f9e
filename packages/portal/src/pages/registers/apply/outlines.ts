/**
 * Reads the outlines of new parcels from a survey's GeoJSON file (RFC 7946), whichever property has the parcel number.
 */
import type { RegisterRecord } from "@attestry/core/client";
import type { Parcel } from "@attestry/core/register";

export interface Feature {
  /** The feature's id and property values, any of which may be its parcel number. */
  readonly names: ReadonlySet<string>;
  /** The coordinates of its polygons. */
  readonly polygons: readonly unknown[];
  /** Whether this is the outline of all the parcels together, rather than of a single one. */
  readonly isWhole?: boolean;
}

/** The record's current outline as a feature, so that land that passes on undivided keeps its outline. */
export function featuresOf({ outline, parcels }: RegisterRecord): Feature[] {
  const [feature] = readFeatures(JSON.stringify({ geometry: outline })) ?? [];
  if (feature === undefined || parcels.length === 0) return [];
  return [{ ...feature, names: new Set(parcels.map(({ number }) => number)), isWhole: true }];
}

/** Undefined unless it is GeoJSON with polygons. */
export function readFeatures(text: string): Feature[] | undefined {
  try {
    const { features, ...single } = JSON.parse(text) as { readonly features?: unknown };
    const all = Array.isArray(features) ? features : [single];
    const found = all.flatMap((feature: GeoFeature) => {
      const { type, coordinates } = feature.geometry ?? {};
      const polygons = type === "Polygon" ? [coordinates] : type === "MultiPolygon" ? coordinates : undefined;
      if (!Array.isArray(polygons)) return [];
      const called = [feature.id, ...Object.values(feature.properties ?? {})];
      return [{ names: new Set(called.map((name) => String(name).trim())), polygons }];
    });
    return found.length === 0 ? undefined : found;
  } catch {
    return undefined; // harmless: probe
  }
}

interface GeoFeature {
  readonly id?: unknown;
  readonly properties?: Readonly<Record<string, unknown>> | null;
  readonly geometry?: { readonly type?: unknown; readonly coordinates?: unknown } | null;
}

/** Maximum length of a value at the notary, in characters. */
const longest = 65_536;

/**
 * The geometry of these parcels together, as text; undefined when the file lacks one of them, or the text is too long
 * to be stored.
 */
export function findOutline(features: readonly Feature[], parcels: readonly Parcel[]): string | undefined {
  const numbers = new Set(parcels.map(({ number }) => number));
  const fits = ({ names, isWhole }: Feature): boolean => !isWhole || [...names].every((name) => numbers.has(name));
  const found = parcels.map(({ number }) => features.find((one) => one.names.has(number) && fits(one)));
  if (found.length === 0 || found.includes(undefined)) return undefined;
  const polygons = [...new Set(found)].flatMap((feature) => feature?.polygons ?? []);
  const [first, ...more] = polygons;
  const text = JSON.stringify(
    more.length === 0 ? { type: "Polygon", coordinates: first } : { type: "MultiPolygon", coordinates: polygons },
  );
  return text.length > longest ? undefined : text;
}

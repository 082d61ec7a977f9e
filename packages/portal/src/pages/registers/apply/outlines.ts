/**
 * Reads the outlines of new parcels from a survey's GeoJSON file (RFC 7946), whichever property has the parcel number.
 */
import type { RegisterRecord } from "@attestry/core/client";
import { polygonsOf } from "@attestry/core/internal/outline";
import { looseObject, tryParseJson, v, withParser } from "@attestry/core/internal/schema";
import type { Parcel } from "@attestry/core/register";

export interface OutlineFeature {
  /** The feature's id and property values, any of which may be its parcel number. */
  readonly candidateNumbers: ReadonlySet<string>;
  /** The coordinates of its polygons. */
  readonly polygons: readonly unknown[];
  /** Whether this is the outline of all the parcels together, rather than of a single one. */
  readonly coversAllParcels?: boolean;
}

/** The record's current outline as a feature, so that land that passes on undivided keeps its outline. */
export function featuresOf({ outline, parcels }: RegisterRecord): OutlineFeature[] {
  const [recordFeature] = readFeatures(JSON.stringify({ geometry: outline })) ?? [];
  if (recordFeature === undefined || parcels.length === 0) return [];
  return [{ ...recordFeature, candidateNumbers: new Set(parcels.map(({ number }) => number)), coversAllParcels: true }];
}

const optionalMember = v.optional(v.unknown());
const anyFeature = v.object({ id: optionalMember, properties: optionalMember, geometry: optionalMember });
const surveySchema = v.union([
  withParser(looseObject({ features: v.array(anyFeature) }), ({ features }) => features),
  withParser(anyFeature, (single) => [single]),
]);

/** Undefined unless it is GeoJSON with polygons. */
export function readFeatures(text: string): OutlineFeature[] | undefined {
  const outlines = (tryParseJson(text, surveySchema) ?? []).flatMap(({ id, properties, geometry }) => {
    const candidateNumbers = new Set([id, ...Object.values(properties ?? {})].map((name) => String(name).trim()));
    const polygons = polygonsOf(geometry);
    return polygons.length === 0 ? [] : [{ candidateNumbers, polygons }];
  });
  return outlines.length === 0 ? undefined : outlines;
}

/** Maximum length of a value at the notary, in characters. */
const maxValueLength = 65_536;

/**
 * The geometry of these parcels together, as text; undefined when the file lacks one of them, or the text is too long
 * to be stored.
 */
export function findOutline(features: readonly OutlineFeature[], parcels: readonly Parcel[]): string | undefined {
  const numbers = new Set(parcels.map(({ number }) => number));
  const fits = ({ candidateNumbers, coversAllParcels }: OutlineFeature): boolean =>
    !coversAllParcels || [...candidateNumbers].every((name) => numbers.has(name));
  const matches = parcels.map(({ number }) =>
    features.find((candidate) => candidate.candidateNumbers.has(number) && fits(candidate)),
  );
  if (matches.length === 0 || matches.includes(undefined)) return undefined;
  const polygons = [...new Set(matches)].flatMap((feature) => feature?.polygons ?? []);
  const [first, ...otherPolygons] = polygons;
  const text = JSON.stringify(
    otherPolygons.length === 0
      ? { type: "Polygon", coordinates: first }
      : { type: "MultiPolygon", coordinates: polygons },
  );
  return text.length > maxValueLength ? undefined : text;
}

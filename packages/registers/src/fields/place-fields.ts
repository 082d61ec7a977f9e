/** The location of land, which is public and searchable. */
import { type Grants, isGranted, nameFieldOf, type RecordState } from "@attestry/core/register";
import { measureJson } from "@attestry/platform/internal/system";

/** The deepest nesting allowed in an outline's JSON. A collection of multipolygons has seven levels. */
export const maxOutlineDepth = 8;

/** Whether a field's value is a location. */
export function isLocationField(name: string): boolean {
  return name === "place" || name === "address";
}

/** A grant of "place" or "address" applies only to land. In other records such a field may be somebody's home. */
export function isFieldGranted({ parcels }: RecordState, name: string, grants: Grants): boolean {
  return isGranted(grants, "field", isLocationField(name) && parcels.length === 0 ? undefined : name);
}

/** Whether a field with this name contains the record's outline. */
export function isOutlineField(name: string | undefined): boolean {
  return name === "outline" || name === "geometry";
}

/**
 * Whether a value is only a parcel outline: a GeoJSON geometry of numbers, as `JSON.stringify` writes it. Outlines are
 * public, even before they are registered.
 */
export function isOutline(value: string): boolean {
  return (
    /^\{"type":"(Multi)?Polygon","coordinates":\[[-\d.,eE+[\]]+\]\}$/.test(value) &&
    measureJson(value).depth <= maxOutlineDepth
  );
}

/**
 * The record's public location fields. A record without parcels has none, since its location may be somebody's home.
 */
export function locationFieldsOf({ parcels, fields }: RecordState): RecordState["fields"] {
  return parcels.length === 0 ? [] : fields.filter(({ name }) => isLocationField(name));
}

/** The fields with the names of current holders who are identified by keys. */
export function holderNameFieldsOf({ holders, fields }: RecordState): RecordState["fields"] {
  const names = new Set(holders.map(({ party }) => nameFieldOf(party)));
  return fields.filter(({ name }) => names.has(name));
}

/** The field with the record's outline, if it has one. */
export function outlineFieldsOf({ fields }: RecordState): RecordState["fields"] {
  const field = fields.find(({ name }) => name === "outline") ?? fields.find(({ name }) => name === "geometry");
  return field === undefined ? [] : [field];
}

/** The fields that are indexed in the table `places`. */
export function indexedFieldsOf(record: RecordState): RecordState["fields"] {
  return [...locationFieldsOf(record), ...holderNameFieldsOf(record), ...outlineFieldsOf(record)];
}

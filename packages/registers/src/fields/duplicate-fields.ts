/**
 * The values by which two records of people are flagged as possible duplicates. An official makes the decision, since
 * twins look like one child registered twice.
 */
import { removedValue } from "@attestry/core/internal/register";
import type { RecordState } from "@attestry/core/register";
import { compareNames, parseName } from "./names/compare-names.ts";
import { samePersonKeysOf } from "./names/name-keys.ts";
import { normalizeName } from "./normalize-name.ts";

export const comparedFields: readonly string[] = ["name", "mother", "father", "parent", "date-of-birth"];

/** Whether the field is compared to find duplicates. Two records that match in two such fields are flagged. */
export function isComparedField(name: string): boolean {
  return comparedFields.includes(name);
}

/** Whether the field is one of the compared fields that siblings do not usually share. */
export function isPersonalField(name: string): boolean {
  return name === "name" || name === "date-of-birth";
}

/** The record's compared fields. A record with holders or parcels has none, since one person may hold many titles. */
export function comparedFieldsOf({ holders, parcels, fields }: RecordState): RecordState["fields"] {
  return holders.length + parcels.length > 0 ? [] : fields.filter(({ name }) => isComparedField(name));
}

/** A compared value. */
export interface ComparedValue {
  /** The field's name. */
  readonly name: string;
  readonly value: string;
}

const isDate = ({ name }: ComparedValue): boolean => name === "date-of-birth";

/** Values that are alike share one of these keys. */
export function comparisonKeysOf(compared: ComparedValue): string[] {
  const { name, value } = compared;
  return (isDate(compared) ? [normalizeName(value)] : samePersonKeysOf(parseName(value))).map(
    (key) => `${name} ${key}`,
  );
}

/** Part of a name is not enough, since "Daniel" and "Daniela" may be siblings. */
export function areAlike(a: ComparedValue, b: ComparedValue): boolean {
  if (a.name !== b.name) return false;
  if (isDate(a)) return normalizeName(a.value) === normalizeName(b.value);
  const match = compareNames(parseName(a.value), parseName(b.value));
  return match === "exact" || match === "spelling" || match === "initials";
}

/** The compared values of these fields, without erased ones. */
export function toComparedValues(
  fields: RecordState["fields"],
  findOpening: (digest: string) => { readonly value: string } | undefined,
): ComparedValue[] {
  return fields.flatMap(({ name, digest }) => {
    const value = isComparedField(name) ? findOpening(digest)?.value : undefined;
    return value === undefined || value === removedValue ? [] : { name, value };
  });
}

/**
 * The values by which two records of people are flagged as possible duplicates. An official makes the decision, since
 * twins look like one child registered twice.
 */
import type { RecordState } from "@attestry/core/register";

const alike = new Set(["name", "mother", "father", "parent", "date-of-birth"]);

/** Whether the field is compared to find duplicates. Two records that match in two such fields are flagged. */
export function isLikenessField(name: string): boolean {
  return alike.has(name);
}

/** Whether the field is one of the compared fields that siblings do not usually share. */
export function isPersonalField(name: string): boolean {
  return name === "name" || name === "date-of-birth";
}

/** The record's compared fields. A record with holders or parcels has none, since one person may hold many titles. */
export function likenessOf({ holders, parcels, fields }: RecordState): RecordState["fields"] {
  return holders.length + parcels.length > 0 ? [] : fields.filter(({ name }) => isLikenessField(name));
}

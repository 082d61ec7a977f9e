/**
 * The values by which two records of people are flagged as possible duplicates. People make the decision: twins look
 * like one child registered twice.
 */
import type { RecordState } from "@attestry/core/register";

const alike = new Set(["name", "mother", "father", "parent", "date-of-birth"]);

/** Two records that share two of these values are flagged. */
export function isLikenessField(name: string): boolean {
  return alike.has(name);
}

/** Of these values, the ones that brothers and sisters do not usually share. */
export function isPersonalField(name: string): boolean {
  return name === "name" || name === "date-of-birth";
}

/** Records with holders or parcels have no such values, since one person may hold many records. */
export function likenessOf({ holders, parcels, fields }: RecordState): RecordState["fields"] {
  return holders.length + parcels.length > 0 ? [] : fields.filter(({ name }) => isLikenessField(name));
}

/** Search keys in earlier forms. They stay: only decrypting every value would show which rows have them. */
import type { RecordState } from "@attestry/core/register";
import { isOutlineField, normalizeName } from "@attestry/registers/internal/records";
import type { LegacySearchKeys } from "@attestry/registers/internal/store";

/** The first builds of 0.1.0 kept a name's spaces and punctuation. */
export const legacySearchKeys: LegacySearchKeys = (name, { cellSearchKeyOf }) => [cellSearchKeyOf(normalizeName(name))];

/** Outlines had no search key until there was an index map. */
export const mayLackSearchKey: (field: string) => boolean = isOutlineField;

/** Nor did they have a row in `places`. */
export function requiredValueIn(table: string, value: unknown): unknown {
  if (table !== "places") return value;
  const record = value as RecordState;
  return { ...record, fields: record.fields.filter(({ name }) => !isOutlineField(name)) };
}

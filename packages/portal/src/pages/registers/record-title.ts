/** What people call a record: by its address or name, or an instrument by its kind and number. */
import type { RegisterRecord } from "@attestry/core/client";
import { choiceLabel, hasCounter, type Profile, searchableFieldsOf } from "@attestry/core/internal/register";

/** "Mortgage 2026-000002", "303 River Street". Undefined if the reader sees nothing but its number. */
export function recordTitleOf(
  profile: Profile | undefined,
  record: Pick<RegisterRecord, "number" | "fields"> | undefined,
  language: string,
): string | undefined {
  if (profile === undefined || record === undefined) return undefined;
  const fieldValueOf = (field: string): string | undefined => record.fields.find(({ name }) => name === field)?.value;
  if (hasCounter(profile)) {
    const kind = fieldValueOf("kind");
    return kind && `${choiceLabel(profile, "kind", kind, language)} ${record.number}`;
  }
  const names = searchableFieldsOf(profile)
    .slice(0, 2)
    .flatMap((field) => fieldValueOf(field) ?? [])
    .filter((value) => !/^\d{4}-\d\d(-\d\d(T.*)?)?$/.test(value)); // a date names nothing
  return names.join(" · ") || undefined;
}

/** Protects names in a record that no clerk has typed: one of an import, or of a feed. */
import type { OldRecord } from "@attestry/core/client";
import { isTypedField, removedValue } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import { nameSeparator, parseProtectedNames, toProtectedName } from "../fields/protected-field.ts";

/**
 * No clerk can be asked whether a name means a protected person, so every name that is like a protected one is protected
 * here too. An image is then withheld until a clerk releases it.
 * @param values the values that the record has now
 */
export function withProtectedNames<T extends Pick<OldRecord, "fields" | "entries">>(
  rules: Rules,
  isProtected: (text: string) => boolean,
  additions: T,
  values: Readonly<Record<string, string | undefined>> = {},
): T {
  const newNames: string[] = [];
  function protect(text: string | undefined): boolean {
    if (text === undefined || !isProtected(text)) return false;
    newNames.push(toProtectedName(text));
    return true;
  }
  const entries = (additions.entries ?? []).map((entry) => {
    const { text, ...withoutText } = entry;
    if (protect(entry.name)) return { kind: entry.kind };
    return protect(text) ? withoutText : entry;
  });
  const fields = { ...additions.fields };
  for (const [field, value] of Object.entries(fields))
    if (isTypedField(field) && (rules.fields[field]?.type ?? "text") === "text" && protect(value))
      fields[field] = removedValue;
  if (newNames.length === 0) return additions;
  const allValues = { ...values, ...fields };
  fields["protected"] = [...new Set([...parseProtectedNames(allValues["protected"]), ...newNames])].join(nameSeparator);
  if ("counter-scan" in allValues) fields["copy"] = "withheld";
  return { ...additions, entries, fields };
}

/** What a recorder's counter would add to a feed's record: its image, and the protection of names. */
import type { OldRecord } from "@attestry/core/client";
import { accessOfRecord, isTypedField, type Profile } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import { nameSeparator, parseProtectedNames, toProtectedName } from "../../registers/fields/protected-field.ts";
import { blankValue } from "./compare-record.ts";
import type { StoredScan } from "./stored-files.ts";

export interface CounterPolicy {
  readonly rules: Rules;
  readonly profile: Profile;
  isProtected(text: string): boolean;
}

/** Whether a record with these values is for entitled persons only, so that nobody is alerted of its names. */
export const isRestricted = (
  { profile }: CounterPolicy,
  values: Readonly<Record<string, string | undefined>>,
): boolean => accessOfRecord(profile, values) === "entitled";

type Additions = Pick<OldRecord, "fields" | "entries">;

/**
 * Adds the counter's values to a feed's record. No clerk can be asked whether a name means a protected person, so every
 * name that is like a protected one is protected here too. The image is then withheld until a clerk releases it. A new
 * image is also withheld if anything of the image before it was hidden.
 * @param values the values that the record has now
 */
export function withCounterValues<T extends Additions>(
  { rules, profile, isProtected }: CounterPolicy,
  additions: T,
  scan: StoredScan | undefined,
  values: Readonly<Record<string, string | undefined>> = {},
): T {
  const newNames: string[] = [];
  function protect(text = ""): boolean {
    if (isProtected(text)) newNames.push(toProtectedName(text));
    return newNames.at(-1) === toProtectedName(text);
  }
  const entries = (additions.entries ?? []).map((entry) => (protect(entry.name) ? { kind: entry.kind } : entry));
  const fields = { ...additions.fields };
  for (const [field, value] of Object.entries(fields))
    if (isTypedField(field) && (rules.fields[field]?.type ?? "text") === "text" && protect(value))
      fields[field] = blankValue;
  const protectedNames = new Set([...parseProtectedNames(values["protected"]), ...newNames]);
  if (newNames.length > 0) fields["protected"] = [...protectedNames].join(nameSeparator);
  if (newNames.length > 0 && "counter-scan" in values) fields["copy"] = "withheld";
  if (scan !== undefined) {
    const wasWhole = !("copy" in values) || values["copy"] === "whole";
    const isPublic =
      wasWhole && protectedNames.size === 0 && accessOfRecord(profile, { ...values, ...fields }) === "public";
    fields["counter-scan"] = scan.id;
    fields["pages"] = String(scan.pages);
    fields["copy"] = isPublic ? "whole" : "withheld";
    fields["counter-hidden"] = "[]";
    if ("counter-pages" in values)
      fields["counter-pages"] = JSON.stringify(
        Array.from({ length: scan.pages }, (_, index) => ({ page: index + 1, turns: 0 })),
      );
  }
  return { ...additions, entries, fields };
}

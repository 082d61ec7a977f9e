/** What a recorder's counter would add to a feed's record: its image, and the protection of names. */
import type { OldRecord } from "@attestry/core/client";
import { accessOfRecord, type Profile } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import { withProtectedNames } from "@attestry/registers/internal/counter";
import type { StoredScan } from "../model/stored-papers.ts";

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
 * Adds the counter's values to a feed's record. A new image is withheld if the record has a protected name, or if
 * anything of the image before it was hidden.
 * @param values the values that the record has now
 */
export function withCounterValues<T extends Additions>(
  { rules, profile, isProtected }: CounterPolicy,
  additions: T,
  scan: StoredScan | undefined,
  values: Readonly<Record<string, string | undefined>> = {},
): T {
  const { entries = [], fields: safeFields } = withProtectedNames(rules, isProtected, additions, values);
  const fields = { ...safeFields };
  const hasProtectedNames = (fields["protected"] ?? values["protected"]) !== undefined;
  if (scan !== undefined) {
    const wasWhole = !("copy" in values) || values["copy"] === "whole";
    const isPublic = wasWhole && !hasProtectedNames && accessOfRecord(profile, { ...values, ...fields }) === "public";
    fields["counter-scan"] = scan.id;
    if (scan.pages !== undefined) fields["pages"] = String(scan.pages);
    fields["copy"] = isPublic ? "whole" : "withheld";
    fields["counter-hidden"] = "[]";
    if ("counter-pages" in values)
      fields["counter-pages"] = JSON.stringify(
        Array.from({ length: scan.pages ?? 0 }, (_, index) => ({ page: index + 1, turns: 0 })),
      );
  }
  return { ...additions, entries, fields };
}

/** The lines of a counter's stamp. */
import { localize } from "./profile-labels.ts";
import type { LocalizedText } from "./register-profile.ts";

/**
 * Fills in the placeholders of a stamp's lines. A line with a placeholder that has no value is left out.
 * @param placeholderValues the values of `stampPlaceholders`, and of the fields that are public now
 */
export function formatStampLines(
  lines: readonly LocalizedText[],
  placeholderValues: Readonly<Record<string, string | undefined>>,
  language: string,
): string[] {
  const valuesByName = new Map(Object.entries(placeholderValues));
  return lines.flatMap((line) => {
    const parts = localize(line, language).split(/\{([^{}]*)\}/);
    const filledParts = parts.map((part, index) => (index % 2 === 0 ? part : valuesByName.get(part)));
    return filledParts.includes(undefined) ? [] : filledParts.join("");
  });
}

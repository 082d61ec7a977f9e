/** Reads a register's last number as a person types it. */
import type { NumberSeries } from "@attestry/core/internal/register";

const compact = (text: string): string => text.toLowerCase().replace(/[^a-z0-9]/g, "");

/** Without a label such as "No." or "#", and with ordinary digits. */
const withoutLabel = (text: string): string =>
  text
    .normalize("NFKC")
    .trim()
    .replace(/^(?:(?:instrument|document|application|number|no|nr)\b\.?\s*)*#?\s*/i, "");

/** A count by itself, such as "57", "000057" or "1,204". */
export function parseBareCount(text: string): number | undefined {
  const digits = withoutLabel(text);
  return /^(?:\d{1,7}|\d{1,3}(?:,\d{3}){1,2})$/.test(digits) ? Number(digits.replaceAll(",", "")) : undefined;
}

/** The count in a whole number of the series. Case, separators and leading zeros do not matter. */
export function parseWholeNumber({ pattern }: NumberSeries, text: string): number | undefined {
  const source = pattern.split("{application}").map(compact).join("(\\d{1,9})");
  const digits = new RegExp(`^${source}$`).exec(compact(withoutLabel(text)))?.[1];
  return digits === undefined ? undefined : Number(digits);
}

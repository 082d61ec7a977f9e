/** Times in a terminal. */
import { formatIsoTime } from "@attestry/core/internal/report";

/** Formats a time like "2026-11-22 10:41:03 UTC". */
export function formatUtcTime(seconds: number): string {
  return formatIsoTime(seconds).replace("T", " ").replace(".000Z", " UTC");
}

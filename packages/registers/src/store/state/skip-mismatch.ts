import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";

/** A `catch` handler that returns `fallback` for a mismatch, which is already reported and must not block other work. */
export function skipMismatch<T>(fallback: T): (error: unknown) => T {
  return fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), fallback);
}

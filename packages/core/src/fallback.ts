/**
 * `@attestry/core/internal/fallback`: turns an expected error into a value, and no other. "It is not there" and "it could not be
 * read" are different answers, and only the first may become an empty value.
 */
import { isAttestryError } from "./errors.ts";

/** A handler for `catch` that gives `value` for the expected errors, and throws the others again. */
export function fallbackIf<T>(isExpected: (error: unknown) => boolean, value: T): (error: unknown) => T {
  return (error) => {
    if (isExpected(error)) return value;
    throw error;
  };
}

/** Recognizes errors by their code, which is one of the catalogue or of the operating system. */
export function hasCode(...codes: readonly string[]): (error: unknown) => boolean {
  return (error) => error instanceof Error && "code" in error && codes.some((code) => code === error.code);
}

/** Whether the error says that the file, or the item asked for, does not exist. */
export function isMissing(error: unknown): boolean {
  return hasCode("ENOENT", "ENOTDIR", "NOT_FOUND")(error);
}

/** Whether the error is a definite answer, such as "malformed" or "damaged", and not an outage or a fault of the program. */
export function isRefusal(error: unknown): boolean {
  return isAttestryError(error) && !error.facts.retry;
}

/** What `parse` gives; undefined if it refuses its input with one of our errors. */
export function ifValid<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch (error) {
    if (isAttestryError(error)) return undefined;
    throw error;
  }
}

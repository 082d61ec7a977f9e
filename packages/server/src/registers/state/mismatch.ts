import { isAttestryError } from "@attestry/core";

/** A `catch` handler that returns `instead` for a mismatch, which is already reported and must not block other work. */
export function skipMismatch<T>(instead: T): (error: unknown) => T {
  return (error) => {
    if (isAttestryError(error) && error.code === "UNAVAILABLE_MISMATCH") return instead;
    throw error;
  };
}

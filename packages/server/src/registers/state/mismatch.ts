import { isAttestryError } from "@attestry/core";

/** A mismatch with the log is reported and waits for its repair. It must not block other work. */
export function skipMismatch<T>(instead: T): (error: unknown) => T {
  return (error) => {
    if (isAttestryError(error) && error.code === "UNAVAILABLE_MISMATCH") return instead;
    throw error;
  };
}

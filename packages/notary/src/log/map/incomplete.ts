/**
 * Lists that may miss items. An index only suggests: a deleted row hides an item without a trace. So such a list is no
 * array, and cannot be passed to anything that erases, or that concludes "there is none".
 */
import type { AttestryError } from "@attestry/core";

/** Every item is true, but more may exist. It can be shown, and prove that something exists; never the opposite. */
export interface Incomplete<T> {
  readonly knownItems: readonly T[];
}

/** An array if the log vouches that nothing is missing. */
export type PossiblyIncomplete<T> = readonly T[] | Incomplete<T>;

/** All items, for a decision that rests on what is absent. @throws the error of `createError` if some may be missing */
export function requireComplete<T>(listing: PossiblyIncomplete<T>, createError: () => AttestryError): readonly T[] {
  if ("knownItems" in listing) throw createError();
  return listing;
}

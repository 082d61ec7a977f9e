/** Tells the record numbers that issuers choose from the subjects that stand for "no number". */
import { encodeHex } from "../bytes.ts";

/** Undefined if the subject is only a hash (RFC 6920). */
export function recordNumberOf({ subject }: { readonly subject: string }): string | undefined {
  return subject.startsWith("ni:///") ? undefined : subject;
}

/** The number of a sealed copy whose original has none: the start of the original's hash, grouped for easy typing. */
export function printedNumberOf(original: Uint8Array): string {
  return encodeHex(original.subarray(0, 8)).replaceAll(/.{4}(?=.)/g, "$&-");
}

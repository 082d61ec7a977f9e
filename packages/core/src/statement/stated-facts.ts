/** The claims with which an event changes the map of current state (docs/format/map.md). */
import { concatBytes } from "../bytes.ts";
import type { CborValue } from "../cose/cbor.ts";

/**
 * A write-once pair of name and value. Both have 32 bytes, and mean nothing to a reader who lacks the signer's secret.
 */
export interface StatedFact {
  readonly name: Uint8Array;
  readonly value: Uint8Array;
}

const partLength = 32;
const factLength = 2 * partLength;

export function encodeFacts(facts: readonly StatedFact[]): Uint8Array {
  return concatBytes(...facts.flatMap(({ name, value }) => [name, value]));
}

/**
 * Undefined for anything but a list of facts. It does not throw, because a log may have entries with any value under
 * this header, and those entries must stay readable.
 */
export function parseFacts(bytes: CborValue | undefined): StatedFact[] | undefined {
  if (!(bytes instanceof Uint8Array) || bytes.length % factLength !== 0) return undefined;
  const facts: StatedFact[] = [];
  for (let offset = 0; offset < bytes.length; offset += factLength)
    facts.push({
      name: bytes.subarray(offset, offset + partLength),
      value: bytes.subarray(offset + partLength, offset + factLength),
    });
  return facts;
}

/** Undefined for anything but a list of texts. Like `parseFacts`, it does not throw. */
export function parseAdditionalSubjects(value: CborValue | undefined): string[] | undefined {
  return Array.isArray(value) && value.every((item) => typeof item === "string") ? value : undefined;
}

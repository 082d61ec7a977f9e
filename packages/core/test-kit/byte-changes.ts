/** Random changes to some of a file's bytes, for seeded properties. */
import * as fc from "fast-check";

export type ByteChanges = readonly (readonly [at: number, added: number])[];

/** One to three of these bytes, changed by any amount, and often by a small one: that keeps a field plausible. */
export function byteChanges(offsets: readonly number[]): fc.Arbitrary<ByteChanges> {
  const at = fc.noBias(fc.nat(offsets.length - 1)).map((index) => offsets[index] as number);
  const change = fc.tuple(at, fc.oneof(fc.constantFrom(1, 2, 254, 255), fc.integer({ min: 1, max: 255 })));
  return fc.oneof(fc.tuple(change), fc.uniqueArray(change, { minLength: 1, maxLength: 3, selector: ([one]) => one }));
}

export function withChanges(bytes: Uint8Array, changes: ByteChanges): Uint8Array {
  const changed = Uint8Array.from(bytes);
  for (const [at, added] of changes) changed[at] = (changed[at] as number) + added;
  return changed;
}

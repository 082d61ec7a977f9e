/**
 * Packs many values for another thread. Their byte arrays travel in one buffer, since allocating a buffer for each
 * would take longer than most work that is done with them.
 */

export interface PackedValues<T> {
  /** The values, with null in place of each byte array. */
  readonly nonByteValues: readonly (T | null)[];
  /** For each value, its length if it is a byte array, or else -1. */
  readonly lengths: Int32Array<ArrayBuffer>;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

export function packValues<T>(values: readonly T[]): PackedValues<T> {
  const lengths = new Int32Array(values.length);
  let total = 0;
  const nonByteValues = values.map((value, index) => {
    lengths[index] = value instanceof Uint8Array ? value.length : -1;
    if (!(value instanceof Uint8Array)) return value;
    total += value.length;
    return null;
  });
  const bytes = new Uint8Array(total + 1); // never empty: `node:sqlite` binds null for an array without memory
  let offset = 0;
  for (const value of values) {
    if (!(value instanceof Uint8Array)) continue;
    bytes.set(value, offset);
    offset += value.length;
  }
  return { nonByteValues, lengths, bytes };
}

/** The byte arrays are views of one buffer. */
export function unpackValues<T>({ nonByteValues, lengths, bytes }: PackedValues<T>): T[] {
  let offset = 0;
  return nonByteValues.map((value, index) => {
    const length = lengths[index] as number;
    if (length < 0) return value as T;
    offset += length;
    return bytes.subarray(offset - length, offset) as T;
  });
}

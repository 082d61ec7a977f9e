/**
 * Packs a bucket's rows into one buffer, which can be transferred between threads without a copy. As separate objects,
 * queued rows would survive into the heap's old generation, and garbage collection would cost more per row the larger
 * the table is.
 */
import { type KeyedCells, keyLength } from "./tree.ts";

/** Each row has its key in hexadecimal, and then `length` bytes of cells. */
export interface Packed {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly length: number;
}

export function allocatePacked(count: number, length: number): Packed {
  return { bytes: new Uint8Array(count * (keyLength + length)), length };
}

/** Returns a function that appends a row with that key, and returns the bytes for its cells. */
export function packer({ bytes, length }: Packed): (key: string) => Buffer {
  const all = Buffer.from(bytes.buffer);
  let end = 0;
  return (key) => {
    all.write(key, end, keyLength, "latin1");
    end += keyLength + length;
    return all.subarray(end - length, end);
  };
}

/** Yields the rows. Their cells are views into the packed buffer, not copies. */
export function* unpack({ bytes, length }: Packed): Generator<KeyedCells> {
  const all = Buffer.from(bytes.buffer);
  for (let at = keyLength; at <= all.length; at += keyLength + length)
    yield { key: all.toString("latin1", at - keyLength, at), cells: all.subarray(at, at + length) };
}

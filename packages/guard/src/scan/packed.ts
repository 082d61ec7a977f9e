/**
 * The rows of a bucket in one buffer, which moves between threads without a copy. As objects they would outlive the
 * heap's young generation while they wait, which costs more for each row the larger the table is.
 */
import type { KeyedCells } from "../state/tree.ts";
import { keyLength } from "./sorter.ts";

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

/** A row with a malformed key, or of another length than the first, is damaged. Zeros are left for it, so that the bucket's check fails. */
export function pack(rows: readonly KeyedCells[]): Packed {
  const packed = allocatePacked(rows.length, rows[0]?.cells.length ?? 0);
  const append = packer(packed);
  for (const { key, cells } of rows) if (cells.length === packed.length && isKey.test(key)) append(key).set(cells);
  return packed;
}

const isKey = /^[0-9a-f]{64}$/;

/** The rows' cells are views of the packed ones. */
export function* unpack({ bytes, length }: Packed): Generator<KeyedCells> {
  const all = Buffer.from(bytes.buffer);
  for (let at = keyLength; at <= all.length; at += keyLength + length)
    yield { key: all.toString("latin1", at - keyLength, at), cells: all.subarray(at, at + length) };
}

/**
 * Packs a bucket's rows into one buffer, which can be transferred between threads without a copy. As separate objects,
 * queued rows would survive into the heap's old generation, and garbage collection would cost more per row the larger
 * the table is.
 */
import { type KeyedCells, keyHexLength } from "./bucket-tree.ts";

/** Each row has its key in hexadecimal, and then `cellBytesPerRow` bytes of cells. */
export interface PackedRows {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly cellBytesPerRow: number;
}

export function allocatePacked(count: number, cellBytesPerRow: number): PackedRows {
  return { bytes: new Uint8Array(count * (keyHexLength + cellBytesPerRow)), cellBytesPerRow };
}

/** Returns a function that appends a row with that key, and returns the bytes for its cells. */
export function createPacker({ bytes, cellBytesPerRow }: PackedRows): (key: string) => Buffer {
  const buffer = Buffer.from(bytes.buffer);
  let end = 0;
  return (key) => {
    buffer.write(key, end, keyHexLength, "latin1");
    end += keyHexLength + cellBytesPerRow;
    return buffer.subarray(end - cellBytesPerRow, end);
  };
}

/** Yields the rows. Their cells are views into the packed buffer, not copies. */
export function* unpackRows({ bytes, cellBytesPerRow }: PackedRows): Generator<KeyedCells> {
  const buffer = Buffer.from(bytes.buffer);
  for (let offset = keyHexLength; offset <= buffer.length; offset += keyHexLength + cellBytesPerRow)
    yield {
      key: buffer.toString("latin1", offset - keyHexLength, offset),
      cells: buffer.subarray(offset, offset + cellBytesPerRow),
    };
}

/**
 * One-dimensional arrays in PostgreSQL's binary form (`array_recv`), so that a whole batch is one binary parameter:
 * dimensions, a flag for nulls, the element's type; length and lower bound; then each element after its length.
 */

const typeOids = { bigint: 20, bytea: 17 } as const;

export function encodeByteaArray(values: readonly Uint8Array[]): Buffer {
  const length = values.reduce((sum, value) => sum + 4 + value.length, 0);
  const buffer = allocateArray(typeOids.bytea, values.length, length);
  let offset = headerLength;
  for (const value of values) {
    buffer.writeInt32BE(value.length, offset);
    buffer.set(value, offset + 4);
    offset += 4 + value.length;
  }
  return buffer;
}

/** @param values safe integers */
export function encodeBigintArray(values: readonly number[]): Buffer {
  const buffer = allocateArray(typeOids.bigint, values.length, 12 * values.length);
  for (const [i, value] of values.entries()) {
    const offset = headerLength + 12 * i;
    buffer.writeInt32BE(8, offset);
    buffer.writeBigInt64BE(BigInt(value), offset + 4);
  }
  return buffer;
}

const headerLength = 20;

function allocateArray(type: number, count: number, length: number): Buffer {
  // PostgreSQL accepts an empty array with one dimension or with none.
  const buffer = Buffer.allocUnsafe(headerLength + length);
  [1, 0, type, count, 1].forEach((field, i) => {
    buffer.writeInt32BE(field, 4 * i);
  });
  return buffer;
}

/**
 * Decompresses one strip of a TIFF. Each function gives at most `length` bytes, and fewer if the strip is damaged, so
 * that neither time nor memory depends on what the strip claims.
 */
import { constants, inflateSync } from "node:zlib";

export type Decompress = (strip: Uint8Array, length: number) => Uint8Array;

/** TIFF 6.0 section 9. */
export const decompressPackBits: Decompress = (strip, length) => {
  const output = new Uint8Array(length);
  let written = 0;
  for (let read = 0; read + 1 < strip.length && written < length; ) {
    const header = strip[read++] as number;
    if (header < 128) {
      const literal = strip.subarray(read, read + Math.min(header + 1, length - written));
      output.set(literal, written);
      read += literal.length;
      written += literal.length;
    } else if (header > 128) {
      output.fill(strip[read++] as number, written, written + 257 - header);
      written += 257 - header;
    }
  }
  return output.subarray(0, written);
};

const clearCode = 256;
const endCode = 257;
const tableSize = 4096;

/** TIFF 6.0 section 13. A code's string is found where it first stood in the output. */
export const decompressLzw: Decompress = (strip, length) => {
  const output = new Uint8Array(length);
  const starts = new Uint32Array(tableSize);
  const lengths = new Uint32Array(tableSize);
  let written = 0;
  let nextCode = endCode + 1;
  let previousLength = 0;
  for (let bit = 0; written < length; ) {
    const width = Math.min(12, 32 - Math.clz32(nextCode + 1)); // a code grows one entry early
    if (bit + width > strip.length * 8) break;
    const at = bit >>> 3;
    const window = ((strip[at] as number) << 16) | ((strip[at + 1] ?? 0) << 8) | (strip[at + 2] ?? 0);
    const code = (window >>> (24 - width - (bit & 7))) & ((1 << width) - 1);
    bit += width;
    if (code === endCode) break;
    if (code === clearCode) {
      nextCode = endCode + 1;
      previousLength = 0;
      continue;
    }
    if (previousLength > 0 && nextCode < tableSize) {
      starts[nextCode] = written - previousLength;
      lengths[nextCode++] = previousLength + 1;
    }
    if (code >= nextCode) break;
    previousLength = code < clearCode ? 1 : (lengths[code] as number);
    if (code < clearCode) output[written++] = code;
    // Byte by byte, since the newest string ends with its own first byte.
    else
      for (let from = starts[code] as number, end = Math.min(length, written + previousLength); written < end; )
        output[written++] = output[from++] as number;
  }
  return output.subarray(0, written);
};

/** Some programs fill the last strip up with rows, so a strip may hold more than is asked for. */
const maxSurplusBytes = 16 * 1024 * 1024;

/** Adobe's TIFF Technical Note on Deflate. */
export const decompressDeflate: Decompress = (strip, length) => {
  try {
    const options = { finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: length + maxSurplusBytes };
    return inflateSync(strip, options).subarray(0, length);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "Z_DATA_ERROR" || code === "Z_NEED_DICT" || code === "ERR_BUFFER_TOO_LARGE") return new Uint8Array();
    throw error;
  }
};

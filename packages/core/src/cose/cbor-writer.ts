/** Writes deterministic CBOR (RFC 8949 §4.2.1). */
import { encodeUtf8 } from "../bytes.ts";
import { AttestryError } from "../errors.ts";
import { type CborKey, type CborMap, type CborValue, Float, Tagged } from "./cbor-value.ts";

function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const length = Math.min(a.length, b.length);
  for (let i = 0; i < length; i++) if (a[i] !== b[i]) return (a[i] ?? 0) - (b[i] ?? 0);
  return a.length - b.length;
}

/** The deterministic encoding (RFC 8949 §4.2.1); map keys are sorted here. @throws MALFORMED_CBOR for an unsafe number */
export function encodeCbor(value: CborValue): Uint8Array {
  sharedWriter.length = 0;
  sharedWriter.item(value);
  const encoded = sharedWriter.bytes.slice(0, sharedWriter.length);
  if (sharedWriter.bytes.length > maxReusedBytes) sharedWriter = new CborWriter(maxReusedBytes);
  return encoded;
}

/** The largest buffer that is reused between calls. */
const maxReusedBytes = 64 * 1024;
/** Up to this length, a loop is faster than a call of the encoder. */
const maxShortTextLength = 64;
const textEncoder = new TextEncoder();

/**
 * Writes items one by one, where building a value first would take too much memory or time. The caller must make sure
 * that the result is one item in deterministic encoding.
 */
export class CborWriter {
  bytes: Uint8Array;
  length = 0;

  /** @param capacity the expected number of bytes; the buffer grows if necessary */
  constructor(capacity: number) {
    this.bytes = new Uint8Array(capacity);
  }

  /** The bytes written so far, not copied. */
  written(): Uint8Array {
    return this.bytes.subarray(0, this.length);
  }

  /** Writes an encoded item. */
  encoded(bytes: Uint8Array): void {
    this.reserve(bytes.length);
    this.bytes.set(bytes, this.length);
    this.length += bytes.length;
  }

  item(value: CborValue): void {
    if (typeof value === "number") this.integer(value);
    else if (typeof value === "string") this.text(value);
    else if (value instanceof Uint8Array) this.string(value);
    else if (Array.isArray(value)) {
      this.head(4, value.length);
      for (const item of value) this.item(item);
    } else if (value instanceof Map) this.map(value);
    else if (value instanceof Tagged) {
      this.head(6, value.tag);
      this.item(value.value);
    } else if (value instanceof Float) throw new AttestryError("MALFORMED_CBOR", "Floats cannot be encoded.");
    else if (value === null) this.head(7, 22);
    else this.head(7, value ? 21 : 20);
  }

  integer(value: number): void {
    if (!Number.isSafeInteger(value)) throw new AttestryError("MALFORMED_CBOR", "Only safe integers can be encoded.");
    if (value >= 0) this.head(0, value);
    else this.head(1, -1 - value);
  }

  map(map: CborMap): void {
    this.head(5, map.size);
    for (const key of sortedKeys(map)) {
      this.item(key);
      this.item(map.get(key) as CborValue);
    }
  }

  string(bytes: Uint8Array): void {
    this.head(2, bytes.length);
    this.encoded(bytes);
  }

  text(text: string): void {
    this.reserve(9 + 3 * text.length); // UTF-8 takes at most three bytes a UTF-16 unit
    const start = this.length;
    if (text.length <= maxShortTextLength && this.#tryWriteAscii(text)) return;
    this.length = start;
    // The head precedes the text and holds its length in bytes. That usually equals the number of characters; otherwise
    // a second pass uses the measured length.
    for (let length = text.length; ; this.length = start) {
      this.head(3, length);
      const { written } = textEncoder.encodeInto(text, this.bytes.subarray(this.length));
      if (written === length) {
        this.length += length;
        return;
      }
      length = written;
    }
  }

  /** Writes text byte by byte, and returns false at the first character that is not ASCII. */
  #tryWriteAscii(text: string): boolean {
    this.head(3, text.length);
    for (let index = 0; index < text.length; index++) {
      const unit = text.charCodeAt(index);
      if (unit > 0x7f) return false;
      this.bytes[this.length++] = unit;
    }
    return true;
  }

  /** An item's head (RFC 8949 §3): a number, or the length of what follows. */
  head(major: number, argument: number): void {
    this.reserve(9);
    if (argument < 24) {
      this.bytes[this.length++] = (major << 5) | argument;
      return;
    }
    const width = headLength(argument) - 1;
    let additionalInfo = 27;
    if (width === 1) additionalInfo = 24;
    else if (width === 2) additionalInfo = 25;
    else if (width === 4) additionalInfo = 26;
    this.bytes[this.length++] = (major << 5) | additionalInfo;
    let rest = argument;
    for (let offset = this.length + width - 1; offset >= this.length; offset--) {
      this.bytes[offset] = rest % 256;
      rest = Math.floor(rest / 256);
    }
    this.length += width;
  }

  reserve(extraBytes: number): void {
    if (this.length + extraBytes <= this.bytes.length) return;
    const grown = new Uint8Array(Math.max(this.bytes.length * 2, this.length + extraBytes));
    grown.set(this.written());
    this.bytes = grown;
  }
}

/** The length in bytes of an item's head with this `argument`. */
export function headLength(argument: number): number {
  if (argument < 24) return 1;
  if (argument < 0x100) return 2;
  if (argument < 0x10000) return 3;
  return argument < 0x100000000 ? 5 : 9;
}

/** The writer that all calls of `encodeCbor` share: allocating a buffer costs more than writing a small value. */
let sharedWriter = new CborWriter(maxReusedBytes);

function sortedKeys(map: CborMap): CborKey[] {
  const keys = [...map.keys()];
  const isSorted = keys.every((key, index) => index === 0 || compareKeys(keys[index - 1] as CborKey, key) < 0);
  return isSorted ? keys : keys.sort(compareKeys);
}

function isAscii(text: string): boolean {
  for (let index = 0; index < text.length; index++) if (text.charCodeAt(index) > 0x7f) return false;
  return true;
}

/** Orders keys as their encodings are ordered: integers before text, then by size, then bytewise. */
function compareKeys(a: CborKey, b: CborKey): number {
  if (typeof a === "number" && typeof b === "number") return a >= 0 === b >= 0 ? Math.abs(a) - Math.abs(b) : b - a;
  if (typeof a === "number" || typeof b === "number") return typeof a === "number" ? -1 : 1;
  // Most keys are ASCII, and can be compared without encoding them each time.
  if (isAscii(a) && isAscii(b)) return a.length - b.length || (a < b ? -1 : 1);
  const left = encodeUtf8(a);
  const right = encodeUtf8(b);
  return left.length - right.length || compareBytes(left, right);
}

/**
 * Deterministic CBOR (RFC 8949 §4.2.1): the subset that COSE uses, read in one pass that refuses every byte string that
 * would not encode back to itself. Integers are safe integers, maps are `Map`s with integer or text keys, and there are no
 * floats, no indefinite lengths, no simple values but false, true and null, at most 16 levels, and at most 131,072
 * items. `DecodeOptions` relaxes some of these rules.
 *
 * With the library cborg we would have to re-encode each input and compare, which takes 20 µs a statement instead of 3.
 */
import { decodeUtf8 } from "../bytes.ts";
import { AttestryError, type ErrorCode } from "../errors.ts";
import { type CborMap, type CborValue, Float, Tagged } from "./cbor-value.ts";
import { readShortText } from "./short-text-cache.ts";

export * from "./cbor-value.ts";
export * from "./cbor-writer.ts";

const maxDepth = 16;
/**
 * The most items in one value. It limits memory, since a one-byte item takes 200 bytes once decoded. The largest real
 * message, the answer to a batch, has 90,000 items.
 */
const maxItems = 131_072;
/**
 * Arrays up to this length are allocated at once: most are short, and a large declared length may be a lie that would
 * waste memory.
 */
const maxPreallocatedLength = 16;

export interface DecodeOptions {
  /** Whether zeros may follow the value, as in a field of fixed size. */
  readonly isPadded?: boolean;
  /** The code that a refusal carries. Default MALFORMED_CBOR. */
  readonly code?: ErrorCode;
  /**
   * `any` accepts map keys in every order, for headers that others signed: COSE does not require sorted keys, and the
   * signed bytes are stored unchanged. Default `sorted` (RFC 8949 §4.2.1).
   */
  readonly keyOrder?: "sorted" | "any";
  /**
   * `any` accepts numbers in longer forms than necessary, and indefinite-length arrays and maps (RFC 8949 §3.2.2), for
   * data from other programs. Default `shortest` (§4.2.1).
   */
  readonly lengths?: "shortest" | "any";
  /** Accepts floats, for headers that others signed. Default false. */
  readonly floats?: boolean;
}

/**
 * Decodes `bytes` as exactly one item. Byte strings in the result are views, so do not modify `bytes` afterwards.
 * @throws MALFORMED_CBOR or the given code
 */
export function decodeCbor(bytes: Uint8Array, options: DecodeOptions = {}): CborValue {
  const decoder = new Decoder(bytes, options);
  const value = decoder.readItem(0);
  const isPadding = options.isPadded === true && bytes.subarray(decoder.offset).every((byte) => byte === 0);
  if (decoder.offset !== bytes.length && !isPadding) decoder.fail("there are bytes after its end");
  return value;
}

/** IEEE 754 binary16, which the oldest supported browsers cannot read. */
function decodeHalfFloat(bits: number): number {
  const sign = bits >> 15 ? -1 : 1;
  const exponent = (bits >> 10) & 31;
  const fraction = (bits & 1023) / 1024;
  if (exponent === 31) return fraction === 0 ? sign * Number.POSITIVE_INFINITY : Number.NaN;
  return sign * (exponent === 0 ? fraction * 2 ** -14 : (1 + fraction) * 2 ** (exponent - 15));
}

class Decoder {
  readonly bytes: Uint8Array;
  readonly code: ErrorCode;
  readonly keyOrder: "sorted" | "any";
  readonly lengths: "shortest" | "any";
  readonly floats: boolean;
  offset = 0;
  itemCount = 0;

  constructor(bytes: Uint8Array, options: DecodeOptions) {
    this.bytes = bytes;
    this.code = options.code ?? "MALFORMED_CBOR";
    this.keyOrder = options.keyOrder ?? "sorted";
    this.lengths = options.lengths ?? "shortest";
    this.floats = options.floats ?? false;
  }

  fail(problem: string): never {
    throw new AttestryError(this.code, `The CBOR cannot be read: ${problem} (at byte ${this.offset}).`, {
      data: { offset: this.offset },
    });
  }

  readItem(depth: number): CborValue {
    if (depth > maxDepth) this.fail(`it is nested deeper than ${maxDepth} levels`);
    if (++this.itemCount > maxItems) this.fail(`it has more than ${maxItems} items`);
    const initial = this.bytes[this.offset] ?? this.fail("it ends too early");
    this.offset += 1;
    const major = initial >> 5;
    const info = initial & 31;
    if (major === 7) return this.readSimple(info);
    const isIndefinite = info === 31 && this.lengths === "any" && (major === 4 || major === 5);
    const argument = isIndefinite ? Number.POSITIVE_INFINITY : this.readArgument(info);
    switch (major) {
      case 0:
        return argument;
      case 1:
        if (argument === Number.MAX_SAFE_INTEGER) this.fail("a number is too small");
        return -1 - argument;
      case 2:
        return this.readBytes(argument);
      case 3:
        return this.readText(argument);
      case 4:
        return this.readArray(argument, depth);
      case 5:
        return this.readMap(argument, depth);
      default:
        return new Tagged(argument, this.readItem(depth + 1));
    }
  }

  readSimple(info: number): boolean | null | Float {
    if (info === 20) return false;
    if (info === 21) return true;
    if (info === 22) return null;
    if (this.floats && info >= 25 && info <= 27) return new Float(this.readFloat(1 << (info - 24)));
    return this.fail("it holds a float, undefined or another simple value");
  }

  readFloat(width: number): number {
    const { buffer, byteOffset } = this.readBytes(width);
    const view = new DataView(buffer, byteOffset, width);
    if (width === 8) return view.getFloat64(0);
    return width === 4 ? view.getFloat32(0) : decodeHalfFloat(view.getUint16(0));
  }

  /** Reads an item's argument (RFC 8949 §3). It must be in its shortest form (§4.2.1), unless `lengths` is "any". */
  readArgument(info: number): number {
    if (info < 24) return info;
    if (info > 27) this.fail("it has an indefinite or reserved length");
    const width = 1 << (info - 24);
    const end = this.offset + width;
    if (end > this.bytes.length) this.fail("it ends too early");
    let value = 0;
    while (this.offset < end) value = value * 256 + (this.bytes[this.offset++] as number);
    // The smallest value that does not fit in the next shorter form, which has half the width.
    const minValue = width === 1 ? 24 : 2 ** (4 * width);
    if (this.lengths === "shortest" && value < minValue) this.fail("a number is not in its shortest form");
    if (value > Number.MAX_SAFE_INTEGER) this.fail("a number is too large");
    return value;
  }

  readText(length: number): string {
    const shortText = readShortText(this.bytes, this.offset, this.offset + length);
    if (shortText === undefined) return decodeUtf8(this.readBytes(length), this.code);
    this.offset += length;
    return shortText;
  }

  readBytes(length: number): Uint8Array {
    const end = this.offset + length;
    if (end > this.bytes.length) this.fail("it ends too early");
    const part = new Uint8Array(this.bytes.buffer, this.bytes.byteOffset + this.offset, length); // a plain Uint8Array, never a Buffer
    this.offset = end;
    return part;
  }

  readArray(length: number, depth: number): CborValue[] {
    const isIndefinite = length === Number.POSITIVE_INFINITY;
    const items = new Array<CborValue>(isIndefinite ? 0 : Math.min(length, maxPreallocatedLength));
    for (let i = 0; i < length && !(isIndefinite && this.consumeBreak()); i++) items[i] = this.readItem(depth + 1);
    return items;
  }

  readMap(length: number, depth: number): CborMap {
    const map: CborMap = new Map();
    let previousKeyOffset: number | undefined;
    const isIndefinite = length === Number.POSITIVE_INFINITY;
    for (let i = 0; i < length && !(isIndefinite && this.consumeBreak()); i++) {
      const start = this.offset;
      const key = this.readItem(depth + 1);
      if (typeof key !== "number" && typeof key !== "string") this.fail("a map key is neither an integer nor text");
      if (map.has(key)) this.fail("a map key occurs twice");
      const isSorted =
        this.keyOrder === "any" || previousKeyOffset === undefined || this.isKeyBefore(previousKeyOffset, start);
      if (!isSorted) this.fail("its map keys are not in order");
      previousKeyOffset = start;
      map.set(key, this.readItem(depth + 1));
    }
    return map;
  }

  /** Consumes the break code that ends an indefinite-length array or map, if it comes next. */
  consumeBreak(): boolean {
    const isEnd = this.bytes[this.offset] === 0xff;
    if (isEnd) this.offset += 1;
    return isEnd;
  }

  /**
   * Whether the key that starts at `a` comes before the one at `b`. The loop ends, because the keys differ and no key's
   * encoding is a prefix of another's.
   */
  isKeyBefore(a: number, b: number): boolean {
    let offset = 0;
    while (this.bytes[a + offset] === this.bytes[b + offset]) offset++;
    return (this.bytes[a + offset] as number) < (this.bytes[b + offset] as number);
  }
}

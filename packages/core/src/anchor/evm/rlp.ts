/**
 * RLP, the encoding of Ethereum's headers and trie nodes (Yellow Paper, appendix B): byte strings and lists of them. Every byte
 * string has one encoding, and the decoder refuses all others.
 */
import { concatBytes } from "../../bytes.ts";
import { AttestryError, type ErrorCode } from "../../errors.ts";

export type RlpItem = Uint8Array | readonly RlpItem[];

/**
 * The limit on the nesting of lists, which protects the stack: real trie nodes nest only a few levels, but an attacker
 * can add a level with one byte.
 */
const maxDepth = 16;

/** Decodes `bytes` as exactly one item. Byte strings in the result are views into `bytes`. @throws the given code */
export function decodeRlp(bytes: Uint8Array, code: ErrorCode): RlpItem {
  const { item, end } = decodeAt(bytes, 0, 0, code);
  if (end !== bytes.length) throw rlpError(code, "there are bytes after its end");
  return item;
}

function decodeAt(
  bytes: Uint8Array,
  start: number,
  depth: number,
  code: ErrorCode,
): { readonly item: RlpItem; readonly end: number } {
  if (depth > maxDepth) throw rlpError(code, `it is nested deeper than ${maxDepth} levels`);
  const prefix = bytes[start];
  if (prefix === undefined) throw rlpError(code, "it ends too early");
  if (prefix < 0x80) return { item: bytes.subarray(start, start + 1), end: start + 1 };
  const isList = prefix >= 0xc0;
  const { payloadStart, end } = readPayloadBounds(bytes, start, prefix - (isList ? 0xc0 : 0x80), code);
  if (!isList) {
    const item = bytes.subarray(payloadStart, end);
    if (item.length === 1 && (item[0] ?? 0) < 0x80) throw rlpError(code, "a single byte has a length before it");
    return { item, end };
  }
  const items: RlpItem[] = [];
  // A list's items are read from its own bytes alone, so that none reaches past its end.
  const listBytes = bytes.subarray(0, end);
  for (let offset = payloadStart; offset < end;) {
    const next = decodeAt(listBytes, offset, depth + 1, code);
    items.push(next.item);
    offset = next.end;
  }
  return { item: items, end };
}

/**
 * Finds where an item's payload starts and ends. `info` is the item's first byte minus 0x80 (string) or 0xc0 (list). Up
 * to 55, it is the payload's length; above that, `info` − 55 is the size of a length field that follows.
 */
function readPayloadBounds(
  bytes: Uint8Array,
  start: number,
  info: number,
  code: ErrorCode,
): { payloadStart: number; end: number } {
  const width = info <= 55 ? 0 : info - 55;
  const payloadStart = start + 1 + width;
  let length = info;
  if (width > 0) {
    length = 0;
    for (const byte of bytes.subarray(start + 1, payloadStart)) length = length * 256 + byte;
    if (bytes[start + 1] === 0 || length <= 55) throw rlpError(code, "a length is not in its shortest form");
  }
  if (payloadStart + length > bytes.length) throw rlpError(code, "it ends too early");
  return { payloadStart, end: payloadStart + length };
}

export function encodeRlp(item: RlpItem): Uint8Array {
  if (!(item instanceof Uint8Array)) return withLengthPrefix(0xc0, concatBytes(...item.map(encodeRlp)));
  return item.length === 1 && (item[0] ?? 0) < 0x80 ? item : withLengthPrefix(0x80, item);
}

function withLengthPrefix(offset: number, payload: Uint8Array): Uint8Array {
  if (payload.length <= 55) return concatBytes(Uint8Array.of(offset + payload.length), payload);
  const length = encodeScalar(payload.length);
  return concatBytes(Uint8Array.of(offset + 55 + length.length), length, payload);
}

/** A whole number as big-endian bytes without leading zeros; zero is the empty string. */
export function encodeScalar(value: number): Uint8Array {
  const bytes: number[] = [];
  for (let rest = value; rest > 0; rest = Math.floor(rest / 256)) bytes.unshift(rest % 256);
  return Uint8Array.from(bytes);
}

/** A list, of `length` items when that is given. @throws the given code */
export function asRlpList(
  item: RlpItem | undefined,
  label: string,
  code: ErrorCode,
  length?: number,
): readonly RlpItem[] {
  const isList = item !== undefined && !(item instanceof Uint8Array);
  if (isList && (length === undefined || item.length === length)) return item;
  throw rlpError(code, `${label} is not a list${length === undefined ? "" : ` of ${length} items`}`);
}

/** A byte string, of `length` bytes when that is given. @throws the given code */
export function asRlpBytes(item: RlpItem | undefined, label: string, code: ErrorCode, length?: number): Uint8Array {
  if (item instanceof Uint8Array && (length === undefined || item.length === length)) return item;
  throw rlpError(code, `${label} is not a byte string${length === undefined ? "" : ` of ${length} bytes`}`);
}

/** The bytes of a whole number: at most `maxBytes` bytes, with no leading zero. @throws the given code */
export function asRlpScalar(item: RlpItem | undefined, label: string, code: ErrorCode, maxBytes: number): Uint8Array {
  const bytes = asRlpBytes(item, label, code);
  if (bytes.length <= maxBytes && bytes[0] !== 0) return bytes;
  throw rlpError(code, `${label} is not a whole number of at most ${maxBytes} bytes without leading zeros`);
}

/** A whole number up to 2^53 − 1. @throws the given code */
export function asRlpNumber(item: RlpItem | undefined, label: string, code: ErrorCode): number {
  let value = 0;
  for (const byte of asRlpScalar(item, label, code, 8)) value = value * 256 + byte;
  if (Number.isSafeInteger(value)) return value;
  throw rlpError(code, `${label} is larger than 2^53 − 1`);
}

function rlpError(code: ErrorCode, problem: string): AttestryError {
  return new AttestryError(code, `The RLP cannot be read: ${problem}.`);
}

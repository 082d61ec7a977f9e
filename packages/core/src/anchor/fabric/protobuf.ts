/**
 * The subset of Protocol Buffers (the wire format of proto3) that Fabric's blocks use. Stricter than the format: a
 * non-repeated field occurs once, so that no two readers see different values, and numbers are in their shortest form.
 */
import { concatBytes, decodeUtf8, encodeUtf8 } from "../../bytes.ts";
import { AttestryError, type ErrorCode } from "../../errors.ts";

/**
 * The fields of one message by their numbers; an absent one has its type's default. All methods throw the error code
 * that was given to `parseProto`.
 */
export interface ProtoMessage {
  bytes(field: number): Uint8Array;
  text(field: number): string;
  /** Up to 2^53 − 1. */
  number(field: number): number;
  list(field: number): readonly Uint8Array[];
}

type ProtoValue = Uint8Array | bigint;

/**
 * Reads a message; byte strings are views into `bytes`.
 * @param allowedFields the fields that it may have, each once and in ascending order. Set it for bytes that are concatenated
 *   with others, with no length between them. Default: any
 * @throws the given code
 */
export function parseProto(bytes: Uint8Array, code: ErrorCode, allowedFields?: readonly number[]): ProtoMessage {
  const fail = (problem: string): never => {
    throw new AttestryError(code, `A message of the ledger cannot be read: ${problem}.`);
  };
  const fields = new Map<number, ProtoValue[]>();
  let lastFieldNumber = 0;
  for (let offset = 0; offset < bytes.length;) {
    const key = readVarint(bytes, offset, fail);
    const number = Number(key.value >> 3n);
    const { value, end } = readValue(bytes, key.end, Number(key.value & 7n), fail);
    if (number === 0 || number > 536_870_911) fail("a field has no valid number");
    if (allowedFields !== undefined && (number <= lastFieldNumber || !allowedFields.includes(number)))
      fail("it has unexpected fields");
    const values = fields.get(number);
    if (values === undefined) fields.set(number, [value]);
    else values.push(value);
    offset = end;
    lastFieldNumber = number;
  }
  const readSingle = (field: number): ProtoValue | undefined => {
    const values = fields.get(field) ?? [];
    return values.length > 1 ? fail(`field ${field} occurs twice`) : values[0];
  };
  const message: ProtoMessage = {
    bytes(field) {
      const value = readSingle(field) ?? new Uint8Array();
      return value instanceof Uint8Array ? value : fail(`field ${field} is a number`);
    },
    text: (field) => decodeUtf8(message.bytes(field), code),
    number(field) {
      const value = readSingle(field) ?? 0n;
      if (typeof value === "bigint" && value <= Number.MAX_SAFE_INTEGER) return Number(value);
      return fail(`field ${field} is not a number below 2^53`);
    },
    list: (field) =>
      (fields.get(field) ?? []).map((value) =>
        value instanceof Uint8Array ? value : fail(`field ${field} is a number`),
      ),
  };
  return message;
}

/** A field's value by its wire type: 0 a number, 1 and 5 of fixed length, 2 a byte string. Groups (3, 4) are not in proto3. */
function readValue(
  bytes: Uint8Array,
  offset: number,
  type: number,
  fail: (problem: string) => never,
): { readonly value: ProtoValue; readonly end: number } {
  if (type === 0) return readVarint(bytes, offset, fail);
  let fixedLength: number | undefined;
  if (type === 1) fixedLength = 8;
  else if (type === 5) fixedLength = 4;
  if (fixedLength === undefined && type !== 2) fail("a field has an unknown type");
  const length =
    fixedLength === undefined ? readVarint(bytes, offset, fail) : { value: BigInt(fixedLength), end: offset };
  const end = length.end + Number(length.value);
  if (end > bytes.length) fail("it ends too early");
  return { value: bytes.subarray(length.end, end), end };
}

function readVarint(
  bytes: Uint8Array,
  start: number,
  fail: (problem: string) => never,
): { readonly value: bigint; readonly end: number } {
  const first = bytes[start];
  // Fast path: most values take one byte.
  if (first !== undefined && first < 0x80) return { value: BigInt(first), end: start + 1 };
  let value = 0n;
  for (let offset = start; offset < start + 10; offset++) {
    const byte = bytes[offset] ?? fail("it ends too early");
    value |= BigInt(byte & 0x7f) << BigInt(7 * (offset - start));
    if (byte < 0x80)
      return byte === 0 || value >> 64n ? fail("a number is not in its shortest form") : { value, end: offset + 1 };
  }
  return fail("a number is too long");
}

/** A field that is absent, text, bytes, a whole number, another message, or a list of these. */
export type ProtoField = string | number | Uint8Array | undefined | readonly (string | Uint8Array)[];

/**
 * Encodes a message with its fields in ascending order, as Fabric does. Default values are omitted, except in lists.
 */
export function encodeProto(fields: Readonly<Record<number, ProtoField>>): Uint8Array {
  const parts = Object.entries(fields).flatMap(([field, value]) => {
    if (typeof value === "number") return value === 0 ? [] : [encodeVarint(Number(field) * 8), encodeVarint(value)];
    const isList = Array.isArray(value);
    const items = isList ? (value as readonly (string | Uint8Array)[]) : [value as string | Uint8Array | undefined];
    return items
      .map((item) => (typeof item === "string" ? encodeUtf8(item) : item))
      .filter((item) => item !== undefined && (isList || item.length > 0))
      .flatMap((item = new Uint8Array()) => [encodeVarint(Number(field) * 8 + 2), encodeVarint(item.length), item]);
  });
  return concatBytes(...parts);
}

function encodeVarint(value: number): Uint8Array {
  const bytes: number[] = [];
  let rest = value;
  for (; rest >= 0x80; rest = Math.floor(rest / 128)) bytes.push((rest % 128) + 0x80);
  return Uint8Array.from([...bytes, rest]);
}

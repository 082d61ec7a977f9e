/** One message of ONVIF Media Signing in a video: fields of a tag, a length of two bytes and a value, after its UUID and a byte of flags. */
import { decodeHex } from "../../bytes.ts";

export interface Message {
  /** The bytes that its signature covers; for an unsigned message, the bytes that a later message hashes. */
  readonly covered: Uint8Array;
  readonly signature: Uint8Array | undefined;
  /** The hash of each slice and message that it covers, in their order; a camera may leave them out. */
  readonly hashes: readonly Uint8Array[];
  readonly general: GroupFacts | undefined;
  readonly certificates: Uint8Array | undefined;
}

/** About the group of pictures, or the part of one, that a message is about. */
export interface GroupFacts {
  readonly group: number;
  /** Slices and messages. */
  readonly count: number;
  /** SHA-256 of all their hashes, in order. */
  readonly hash: Uint8Array;
}

const uuid = decodeHex("005bc93f2d715e95ada4796f90877a6f");
const tag = { general: 1, hashes: 2, signature: 3, certificates: 6, last: 7 } as const;
const flag = { certificate: 0x80, escaped: 0x40 } as const;
const hashLength = 32;

/** Undefined when the unit is another message, or is malformed. @param header bytes of the unit's header */
export function readMessage(unit: Uint8Array, header: number): Message | undefined {
  if (unit[header] !== 5) return undefined; // user data unregistered
  const { plain, positionOf } = withoutEscapes(unit);
  let position = header + 1;
  while (plain[position] === 255) position += 1; // the message's length
  position += 1;
  if (!uuid.every((byte, at) => plain[position + at] === byte)) return undefined;
  const flags = plain[position + uuid.length] ?? 0;
  const fields = new Map<number, Uint8Array>();
  let [at, end] = [position + uuid.length + 1, plain.length];
  while (at + 3 <= plain.length) {
    const [name = 0, high = 0, low = 0] = plain.subarray(at, at + 3);
    if (name < 1 || name > tag.last) break;
    if (name === tag.signature) end = at;
    const length = high * 256 + low;
    fields.set(name, plain.subarray(at + 3, at + 3 + length));
    at += 3 + length;
  }
  const signature = fields.get(tag.signature);
  const list = fields.get(tag.hashes)?.subarray(1) ?? new Uint8Array(); // after a byte for the version
  // Such a message carries only certificates, and no later message hashes it.
  if (signature === undefined && (flags & flag.certificate) !== 0) return undefined;
  return {
    covered: (flags & flag.escaped) === 0 ? plain.subarray(0, end) : unit.subarray(0, positionOf(end)),
    signature: signature?.subarray(3, 3 + (signature[1] ?? 0) * 256 + (signature[2] ?? 0)),
    hashes: Array.from({ length: Math.floor(list.length / hashLength) }, (_, i) =>
      list.subarray(hashLength * i, hashLength * (i + 1)),
    ),
    general: readGeneral(fields.get(tag.general)),
    certificates: fields.get(tag.certificates),
  };
}

/**
 * Layout: a version, three bytes of software version, a flag, one time (two from version 2 on), the group's number, the
 * count, and two hashes.
 */
function readGeneral(field: Uint8Array | undefined): GroupFacts | undefined {
  const at = 5 + (field?.[0] === 1 ? 8 : 16);
  if (field === undefined || field.length !== at + 6 + 2 * hashLength) return undefined;
  const view = new DataView(field.buffer, field.byteOffset);
  return {
    group: view.getUint32(at),
    count: view.getUint16(at + 4),
    hash: field.subarray(at + 6, at + 6 + hashLength),
  };
}

/**
 * Some cameras write the message without the escapes that H.264 §7.4.1 asks for: three zeros in a row reveal that.
 * @returns `positionOf` converts an offset in `plain` to the offset in `unit`
 */
function withoutEscapes(unit: Uint8Array): { plain: Uint8Array; positionOf: (at: number) => number } {
  const escapes: number[] = [];
  let zeros = 0;
  for (const [at, byte] of unit.entries()) {
    if (zeros >= 2 && byte === 0) return { plain: unit, positionOf: (same) => same };
    const isEscape = zeros >= 2 && byte === 3;
    if (isEscape) escapes.push(at);
    zeros = byte === 0 ? zeros + 1 : 0;
  }
  const all = new Set(escapes);
  return {
    plain: escapes.length === 0 ? unit : unit.filter((_, at) => !all.has(at)),
    positionOf: (at) => escapes.reduce((position, dropped) => (dropped < position ? position + 1 : position), at),
  };
}

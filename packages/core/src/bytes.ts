/** Bytes and their text forms. Every decoder is strict: what it accepts, the matching encoder gives back unchanged. */
import { AttestryError, type ErrorCode } from "./errors.ts";

export function concatBytes(...parts: readonly Uint8Array[]): Uint8Array {
  const out = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let offset = 0;
  for (const part of parts) {
    out.set(part, offset);
    offset += part.length;
  }
  return out;
}

export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

const utf8Encoder = new TextEncoder();
const utf8Decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

export function encodeUtf8(text: string): Uint8Array {
  if (typeof text !== "string" || text.length > 64) return utf8Encoder.encode(text);
  // V8 allocates arrays of up to 64 bytes on its heap. `TextEncoder` always allocates off the heap, which is several
  // times slower, so short ASCII texts are encoded by hand.
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < bytes.length; index++) {
    const unit = text.charCodeAt(index);
    if (unit > 0x7f) return utf8Encoder.encode(text);
    bytes[index] = unit;
  }
  return bytes;
}

/** @throws the given code when the bytes are not valid UTF-8. */
export function decodeUtf8(bytes: Uint8Array, code: ErrorCode = "MALFORMED_REQUEST"): string {
  try {
    return utf8Decoder.decode(bytes);
  } catch (cause) {
    throw new AttestryError(code, "The text is not valid UTF-8.", { cause });
  }
}

export function encodeHex(bytes: Uint8Array): string {
  return bytes.toHex();
}

/** Lower-case hexadecimal of an even length. @throws the given code otherwise. */
export function decodeHex(text: string, code: ErrorCode = "MALFORMED_REQUEST"): Uint8Array {
  if (typeof text !== "string" || text.length % 2 === 1) throw notHexError(code);
  // V8 allocates arrays of up to 64 bytes on its heap. `fromHex` always allocates off the heap, which is several times
  // slower, so short texts are decoded by hand.
  if (text.length > 128 && !/[^0-9a-f]/.test(text)) return Uint8Array.fromHex(text);
  const bytes = new Uint8Array(text.length / 2);
  for (let index = 0; index < bytes.length; index++) {
    const byte = (hexDigitAt(text, 2 * index) << 4) | hexDigitAt(text, 2 * index + 1);
    if (byte < 0) throw notHexError(code);
    bytes[index] = byte;
  }
  return bytes;
}

/** By character code: the digit's value, or -1. */
const hexDigits = new Int8Array(128).map((_, unit) => "0123456789abcdef".indexOf(String.fromCharCode(unit)));

function hexDigitAt(text: string, index: number): number {
  return hexDigits[text.charCodeAt(index)] ?? -1;
}

function notHexError(code: ErrorCode): AttestryError {
  return new AttestryError(code, "The text is not lower-case hexadecimal.");
}

export function encodeBase64(bytes: Uint8Array): string {
  return bytes.toBase64();
}

/** RFC 4648 §4, padded and canonical: unused bits are zero. @throws the given code otherwise. */
export function decodeBase64(text: string, code: ErrorCode = "MALFORMED_REQUEST"): Uint8Array {
  return decodeCanonicalBase64(text, "base64", code);
}

export function encodeBase64Url(bytes: Uint8Array): string {
  return bytes.toBase64({ alphabet: "base64url", omitPadding: true });
}

/** RFC 4648 §5 without padding, canonical. @throws the given code otherwise. */
export function decodeBase64Url(text: string, code: ErrorCode = "MALFORMED_REQUEST"): Uint8Array {
  return decodeCanonicalBase64(text, "base64url", code);
}

function decodeCanonicalBase64(text: string, alphabet: "base64" | "base64url", code: ErrorCode): Uint8Array {
  try {
    const bytes = Uint8Array.fromBase64(text, { alphabet });
    // `fromBase64` tolerates white space, missing padding and stray bits. Checking the length and re-encoding the last
    // group detects all three.
    const fullGroups = Math.floor(bytes.length / 3);
    const lastGroup = (alphabet === "base64" ? encodeBase64 : encodeBase64Url)(bytes.subarray(3 * fullGroups));
    if (text.length === 4 * fullGroups + lastGroup.length && text.endsWith(lastGroup)) return bytes;
  } catch {
    // harmless: reported; the error is thrown below
  }
  throw new AttestryError(code, `The text is not canonical ${alphabet}.`);
}

/** Reads and writes the objects of a PDF (ISO 32000-1 §7.3). Tokens are Latin-1 strings. */
import { decodeHex, encodeUtf8 } from "../../bytes.ts";
import { damagedPdfError } from "./pdf-errors.ts";

/** An indirect reference (§7.3.10). */
export interface PdfReference {
  readonly number: number;
  readonly generation: number;
}

/** Keys begin with their slash. */
export type PdfDictionary = Map<string, PdfValue>;

/** Names, numbers, strings, booleans and null are kept as source text, to be written back. Names are partly decoded. */
export type PdfValue = string | PdfReference | PdfValue[] | PdfDictionary;

export interface PdfCursor {
  readonly bytes: Uint8Array;
  offset: number;
}

const spaces = new Set(encodeUtf8("\0\t\n\f\r ")); // §7.2.2
const delimiters = new Set(encodeUtf8("()<>[]{}/%"));
const maxDepth = 64;
/** The size limit of an object, so that a crafted one cannot fill the memory. Real ones are far smaller. */
const maxObjectBytes = 16 * 1024 * 1024;

/** One character for each byte. `TextDecoder` would take Windows-1252 for Latin-1, which cannot be written back. */
export function decodeLatin1(bytes: Uint8Array, from: number, to: number): string {
  let text = "";
  for (let offset = from; offset < to; offset += 4096)
    text += String.fromCharCode(...bytes.subarray(offset, Math.min(to, offset + 4096)));
  return text;
}

const escapes: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t", b: "\b", f: "\f", "\n": "" };

/** The text of a string (§7.3.4, §7.9.2.2); empty for any other value. */
export function decodePdfText(value: PdfValue | undefined): string {
  if (typeof value !== "string" || !/^[(<]/.test(value)) return "";
  const bytes = decodePdfBytes(value);
  if (bytes[0] === 0xfe) return new TextDecoder("utf-16be").decode(bytes);
  return new TextDecoder(bytes[0] === 0xef ? "utf-8" : "latin1").decode(bytes);
}

/** The bytes of a string, from its source text. */
export function decodePdfBytes(value: string): Uint8Array {
  const inner = value.slice(1, -1);
  const digits = inner.replaceAll(/[^0-9a-f]/gi, "").toLowerCase();
  const unescaped = inner.replaceAll(
    /\\(?:([0-7]{1,3})|\r?(.))/gs,
    (_, octal?: string, escapedCharacter: string = "") =>
      octal === undefined
        ? (escapes[escapedCharacter] ?? escapedCharacter)
        : String.fromCharCode(Number.parseInt(octal, 8)),
  );
  return value.startsWith("<")
    ? decodeHex(digits.length % 2 === 0 ? digits : `${digits}0`)
    : Uint8Array.from(unescaped, (character) => character.charCodeAt(0));
}

export function isReference(value: PdfValue | undefined): value is PdfReference {
  return typeof value === "object" && "generation" in value;
}

/** @throws USAGE_FILE */
export function parsePdfValue(cursor: PdfCursor): PdfValue {
  const boundedCursor = { bytes: cursor.bytes.subarray(0, cursor.offset + maxObjectBytes), offset: cursor.offset };
  const value = parseFrom(readToken(boundedCursor), boundedCursor, 0);
  cursor.offset = boundedCursor.offset;
  return value;
}

function parseFrom(token: string, cursor: PdfCursor, depth: number): PdfValue {
  if (token === "[" || token === "<<") {
    if (depth === maxDepth) throw damagedPdfError("an object is nested too deeply");
    const items: PdfValue[] = [];
    const end = token === "[" ? "]" : ">>";
    for (let next = readToken(cursor); next !== end; next = readToken(cursor))
      items.push(next === "R" ? popReference(items) : parseFrom(next, cursor, depth + 1));
    return token === "[" ? items : toDictionary(items);
  }
  if (/^(?:[/(<]|[-+.\d]+$|true$|false$|null$)/.test(token)) return token;
  throw damagedPdfError("an object cannot be read");
}

/** Turns the last two items into a reference. A reference ("12 0 R") is recognized only at its final `R`. */
function popReference(items: PdfValue[]): PdfReference {
  const [number, generation] = items.splice(-2);
  return { number: asWholeNumber(number), generation: asWholeNumber(generation) };
}

function toDictionary(items: readonly PdfValue[]): PdfDictionary {
  const dictionary: PdfDictionary = new Map();
  for (let index = 0; index < items.length; index += 2) {
    const key = items[index];
    const value = items[index + 1];
    if (typeof key !== "string" || !key.startsWith("/") || value === undefined)
      throw damagedPdfError("a dictionary cannot be read");
    dictionary.set(key, value);
  }
  return dictionary;
}

/** @throws USAGE_FILE unless the value is an integer from 0 up */
export function asWholeNumber(value: PdfValue | undefined): number {
  if (typeof value === "string" && /^\d{1,10}$/.test(value)) return Number(value);
  throw damagedPdfError("a number is missing");
}

/** The next token, after white space and comments. @throws USAGE_FILE at the end of the bytes */
export function readToken(cursor: PdfCursor): string {
  skipSpace(cursor);
  const { bytes, offset: from } = cursor;
  const first = decodeLatin1(bytes, from, from + 1);
  const end = endOfToken(bytes, from, first);
  if (end <= from || end - from > maxObjectBytes) throw damagedPdfError("an object is cut short");
  cursor.offset = end;
  const token = decodeLatin1(bytes, from, end);
  // §7.3.5: /Ann#6fts is /Annots. Only letters, digits and `_` are decoded, so that the name can be written back.
  return first === "/" ? token.replaceAll(/#([0-9a-f]{2})/gi, unescapeLetter) : token;
}

function unescapeLetter(escaped: string, digits: string): string {
  const character = String.fromCharCode(Number.parseInt(digits, 16));
  return /\w/.test(character) ? character : escaped;
}

export function skipSpace(cursor: PdfCursor): void {
  for (let isComment = false; cursor.offset < cursor.bytes.length; cursor.offset++) {
    const byte = cursor.bytes[cursor.offset] ?? 0;
    isComment = byte === 0x25 || (isComment && byte !== 0x0a && byte !== 0x0d);
    if (!isComment && !spaces.has(byte)) return;
  }
}

/** The offset at which the token ends; no greater than `from` when no whole token begins there. */
function endOfToken(bytes: Uint8Array, from: number, first: string): number {
  if (first === "") return from;
  if (first === "(") return endOfString(bytes, from);
  if ((first === "<" || first === ">") && bytes[from + 1] === bytes[from]) return from + 2;
  if (first === "<") return bytes.indexOf(0x3e, from) + 1;
  if (first !== "/" && delimiters.has(first.charCodeAt(0))) return from + 1;
  let end = from + 1;
  while (!spaces.has(bytes[end] ?? 0) && !delimiters.has(bytes[end] ?? 0)) end++;
  return end;
}

// §7.3.4.2: parentheses nest, and a backslash escapes.
function endOfString(bytes: Uint8Array, from: number): number {
  for (let offset = from, depth = 0; offset < bytes.length; offset++) {
    if (bytes[offset] === 0x5c) offset++;
    else if (bytes[offset] === 0x28) depth++;
    else if (bytes[offset] === 0x29 && --depth === 0) return offset + 1;
  }
  return from;
}

export function encodePdfValue(value: PdfValue): string {
  if (typeof value === "string") return value;
  if (Array.isArray(value)) return `[${value.map(encodePdfValue).join(" ")}]`;
  if (isReference(value)) return `${value.number} ${value.generation} R`;
  return `<<${[...value].map(([key, item]) => `${key} ${encodePdfValue(item)}`).join(" ")}>>`;
}

/** A dictionary from keys without their slash. */
export function dictionaryOf(entries: Readonly<Record<string, PdfValue>>): PdfDictionary {
  return new Map(Object.entries(entries).map(([key, value]) => [`/${key}`, value]));
}

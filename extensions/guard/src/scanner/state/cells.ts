/**
 * A row's cells as the guard stores them (docs/format/guard.md): each cell's hash, the hash of the salts, and each salt.
 * A cell keeps its salt until its value changes. A scan spends most of its time here, so this module reimplements
 * core's `hashCell` without allocations, and holds hashes as Latin-1 strings.
 */
import { createHmac, hash, randomBytes } from "node:crypto";
import { saltLength } from "@attestry/core/row";

/** A SHA-256 hash as a Latin-1 string of 32 characters. */
export type Latin1Hash = string;

export function sha256(bytes: Uint8Array): Latin1Hash {
  return hash("sha256", bytes, "latin1" as "binary");
}

export function toBufferView(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** A row's key as people name it: the value of a single column, or a JSON array of several. */
export function formatRowKey(values: readonly string[]): string {
  return values.length === 1 ? (values[0] as string) : JSON.stringify(values);
}

/** Returns the function that hashes a row's key. The hash, in hexadecimal, is its key in the table's Merkle map. */
export function createKeyHasher(secret: string, table: string): (text: string) => string {
  const key = createHmac("sha256", Buffer.from(secret, "hex")).update(`table ${table}`).digest("hex");
  // This is five times faster than HMAC. Length extension cannot yield another key's hash, because SHA-256's padding
  // begins with the byte 0x80, which never begins a UTF-8 character.
  return (text) => hash("sha256", key + text);
}

/** In a table without a key, equal rows have the same hash of their values. Its last eight digits then count them. */
export function toNumberedKey(valuesHash: string, count = 0): string {
  return valuesHash.slice(0, 56) + count.toString(16).padStart(8, "0");
}

/** What people call a row without a key, such as `3fa9c01277be04d1-1`. It tells nothing of the row's values. */
export function formatKeylessRowName(key: string): string {
  return `${key.slice(0, 16)}-${Number.parseInt(key.slice(56), 16) + 1}`;
}

const cellLength = 32 + saltLength;

/** How many bytes the cells of a row with that many columns have. */
export function cellsByteLength(columnCount: number): number {
  return 32 + cellLength * columnCount;
}

function saltsOffsetOf(cells: Buffer): number {
  return ((cells.length - 32) / cellLength) * 32 + 32;
}

/** The row's value in the Merkle map: the cells' hashes and the hash of the salts, without the salts themselves. */
export function mapValueOf(cells: Buffer): Buffer {
  return cells.subarray(0, saltsOffsetOf(cells));
}

export function cellHashOf(cells: Buffer, column: number): Buffer {
  return cells.subarray(32 * column, 32 * column + 32);
}

export function cellSaltOf(cells: Buffer, column: number): Buffer {
  const start = saltsOffsetOf(cells) + saltLength * column;
  return cells.subarray(start, start + saltLength);
}

/** Whether the stored salts match the stored hash of the salts. */
export function hasValidSalts(cells: Buffer): boolean {
  const saltsOffset = saltsOffsetOf(cells);
  return (
    Number.isInteger(saltsOffset) &&
    sha256(cells.subarray(saltsOffset)) === cells.toString("latin1", saltsOffset - 32, saltsOffset)
  );
}

const hashInput = Buffer.alloc(4096, 2);
const hashInputsByLength = Array.from({ length: hashInput.length + 1 }, (_, length) => hashInput.subarray(0, length));
const textOffset = saltLength + 2;

function beginCell(cells: Buffer, saltOffset: number, hasText: 0 | 1): void {
  for (let i = 0; i < saltLength; i++) hashInput[1 + i] = cells[saltOffset + i] as number;
  hashInput[textOffset - 1] = hasText;
}

function hashCell(cells: Buffer, saltOffset: number, text: string | null): Latin1Hash {
  beginCell(cells, saltOffset, text === null ? 0 : 1);
  if (text === null) return sha256(hashInputsByLength[textOffset] as Buffer);
  if (textOffset + 3 * text.length > hashInput.length)
    return sha256(Buffer.concat([hashInputsByLength[textOffset] as Buffer, Buffer.from(text)]));
  return sha256(hashInputsByLength[textOffset + hashInput.write(text, textOffset)] as Buffer);
}

function cellHashEquals(cells: Buffer, column: number, hashText: Latin1Hash): boolean {
  for (let i = 0; i < 32; i++) if (cells[32 * column + i] !== hashText.charCodeAt(i)) return false;
  return true;
}

export function matchesCellHash(cells: Buffer, column: number, text: string | null): boolean {
  return cellHashEquals(cells, column, hashCell(cells, saltsOffsetOf(cells) + saltLength * column, text));
}

const quote = 0x22;
const backslash = 0x5c;

/**
 * Whether the cells have these values, which are a JSON array as `JSON.stringify` writes it, in `json` from `start` up
 * to `end`. A short text without escapes is hashed from its bytes, since decoding it would cost as much as the hash.
 */
export function matchesCellHashes(cells: Buffer, json: Buffer, start: number, end: number): boolean {
  const saltsOffset = saltsOffsetOf(cells);
  let column = 0;
  for (let offset = start + 1; offset < end - 1; column++) {
    const saltOffset = saltsOffset + saltLength * column;
    if (json[offset] !== quote) {
      if (!cellHashEquals(cells, column, hashCell(cells, saltOffset, null))) return false;
      offset += "null,".length;
      continue;
    }
    let length = textOffset;
    for (let byte = json[++offset] as number; byte !== quote; byte = json[++offset] as number) {
      if (byte === backslash || length === hashInput.length) {
        const values: (string | null)[] = JSON.parse(json.toString("utf8", start, end));
        return (
          cells.length === cellsByteLength(values.length) &&
          values.every((value, index) => matchesCellHash(cells, index, value))
        );
      }
      hashInput[length++] = byte;
    }
    beginCell(cells, saltOffset, 1);
    if (!cellHashEquals(cells, column, sha256(hashInputsByLength[length] as Buffer))) return false;
    offset += '",'.length;
  }
  return cells.length === cellsByteLength(column);
}

/** False for a cell that the stream did not send, until the next scan reads it. */
export function isCellKnown(cells: Buffer, column: number): boolean {
  return cellHashOf(cells, column).some((byte) => byte !== 0);
}

/** What a cell is made from: a new value, the index of an unchanged cell to copy, or undefined if it is unknown. */
export type CellSource = string | null | number | undefined;

let randomPool = Buffer.alloc(0);
let usedBytes = 0;

/** @param previousCells the row's previous cells, from which sources that are indexes are copied */
export function createCells(sources: readonly CellSource[], previousCells?: Buffer): Buffer {
  const length = cellsByteLength(sources.length);
  if (usedBytes + length > randomPool.length) [randomPool, usedBytes] = [randomBytes(Math.max(length, 65_536)), 0];
  const cells = randomPool.subarray(usedBytes, usedBytes + length);
  usedBytes += length;
  fillCells(cells, sources, previousCells);
  return cells;
}

/** @param cells prefilled with random bytes, which become the salts of the new cells */
export function fillCells(cells: Buffer, sources: readonly CellSource[], previousCells?: Buffer): void {
  const saltsOffset = saltsOffsetOf(cells);
  for (let column = 0; column < sources.length; column++) {
    const source = sources[column];
    if (source === undefined) cells.fill(0, 32 * column, 32 * column + 32);
    else if (typeof source === "number") {
      cells.set(cellHashOf(previousCells as Buffer, source), 32 * column);
      cells.set(cellSaltOf(previousCells as Buffer, source), saltsOffset + saltLength * column);
    } else writeHash(cells, 32 * column, hashCell(cells, saltsOffset + saltLength * column, source));
  }
  writeHash(cells, saltsOffset - 32, sha256(cells.subarray(saltsOffset)));
}

export function writeHash(bytes: Buffer, offset: number, text: Latin1Hash): void {
  for (let i = 0; i < 32; i++) bytes[offset + i] = text.charCodeAt(i);
}

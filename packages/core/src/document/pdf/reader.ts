/** Reads a PDF's objects on demand (ISO 32000-1 §7.3.10, §7.5.7), so that the file's size hardly affects the cost. */
import { isAttestryError } from "../../errors.ts";
import { findHeader } from "../search.ts";
import { type CrossReference, parseCrossReference } from "./cross-reference.ts";
import { firstPage, type Node, type PdfObjects } from "./pages.ts";
import { damaged, encrypted } from "./refusal.ts";
import { decodeStream } from "./stream.ts";
import {
  type Cursor,
  type Dictionary,
  isReference,
  parseValue,
  type Reference,
  readToken,
  type Value,
  wholeNumber,
} from "./syntax.ts";

/** It gives the same value each time that an object is read, so that an editor can change it. */
export interface PdfReader extends Omit<CrossReference, "find">, PdfObjects {
  /** Where the header is. All offsets count from there (ISO 32000-2 §7.5.2). */
  readonly start: number;
  /** The objects that were read, by number. For a stream it is the dictionary, and for a missing object `null`. */
  readonly known: Map<number, Value>;
  /** @throws USAGE_FILE */
  readStream(reference: Reference): Uint8Array;
}

const mostDecodedBytes = 128 * 1024 * 1024;

/** @throws USAGE_FILE when the file is damaged or encrypted */
export function openReader(file: Uint8Array): PdfReader {
  const start = findHeader(file) ?? 0;
  const bytes = file.subarray(start);
  const allowance = { left: mostDecodedBytes };
  const { find, ...last } = parseCrossReference(bytes, allowance);
  if (last.trailer.has("/Encrypt")) throw encrypted();
  const containers = new Map<number, Map<number, Cursor>>();

  /** Returns the position after the object's `obj` keyword. The generation is checked only if one is given. */
  function enter(number: number, generation?: number): Cursor {
    const place = find(number);
    const cursor = { bytes, at: place.kind === "file" ? place.offset : bytes.length };
    const found = [wholeNumber(readToken(cursor)), wholeNumber(readToken(cursor))];
    if (found[0] === number && found[1] === (generation ?? found[1]) && readToken(cursor) === "obj") return cursor;
    throw damaged(`object ${number} is not where it should be`);
  }

  function openStream(number: number): { dictionary: Dictionary; data: Uint8Array } {
    const cursor = enter(number);
    const dictionary = parseValue(cursor);
    if (!(dictionary instanceof Map)) throw damaged(`object ${number} is not a stream`);
    const length = dictionary.get("/Length");
    if (isReference(length)) dictionary.set("/Length", parseValue(enter(length.number)));
    return { dictionary, data: decodeStream(cursor, dictionary, allowance) };
  }

  /** The objects in an object stream, by their numbers. */
  function openContainer(number: number): Map<number, Cursor> {
    const { dictionary, data } = openStream(number);
    const header = { bytes: data, at: 0 };
    const first = wholeNumber(dictionary.get("/First"));
    const objects = new Map<number, Cursor>();
    for (let left = Math.min(wholeNumber(dictionary.get("/N")), 1_000_000); left > 0; left--)
      objects.set(wholeNumber(readToken(header)), { bytes: header.bytes, at: first + wholeNumber(readToken(header)) });
    containers.set(number, objects);
    return objects;
  }

  function read({ number, generation }: Reference): Value {
    const place = find(number);
    if (place.kind === "free") return "null";
    if (place.kind === "file") return parseValue(enter(number, generation));
    const cursor = (containers.get(place.container) ?? openContainer(place.container)).get(number);
    if (cursor === undefined) throw damaged(`object ${number} is not where it should be`);
    return parseValue({ ...cursor });
  }

  const known = new Map<number, Value>();

  function resolve(given: Value | undefined): Value | undefined {
    if (isReference(given) && !known.has(given.number)) known.set(given.number, read(given));
    const value = isReference(given) ? known.get(given.number) : given;
    return value === "null" ? undefined : value;
  }

  function open(owner: Value | undefined): Node {
    const entries = resolve(owner);
    if (isReference(owner) && entries instanceof Map) return { entries, owner };
    throw damaged("its catalog, form or a page is missing");
  }

  const catalog = open(last.trailer.get("/Root"));
  return { ...last, start, known, catalog, resolve, open, readStream: ({ number }) => openStream(number).data };
}

/**
 * Checks that readers reach the first page without repairing the file. Those that repair it may fail once something is
 * appended. Of an encrypted file, only the cross-reference sections are checked.
 * @throws USAGE_FILE with the reason `damaged`
 */
export function checkOpens(file: Uint8Array): void {
  try {
    firstPage(openReader(file));
  } catch (error) {
    if (!isAttestryError(error) || error.data["reason"] !== "encrypted") throw error;
  }
}

/** Reads a PDF's objects on demand (ISO 32000-1 §7.3.10, §7.5.7), so that the file's size hardly affects the cost. */
import { type CrossReference, parseCrossReference } from "./cross-reference.ts";
import { damaged, encrypted } from "./refusal.ts";
import { decodeStream } from "./stream.ts";
import { type Cursor, isReference, parseValue, type Reference, readToken, type Value, wholeNumber } from "./syntax.ts";

export interface PdfReader extends Omit<CrossReference, "find"> {
  /** Reads an object. For a stream it returns the dictionary, and for a missing object `null`. @throws USAGE_FILE */
  read(reference: Reference): Value;
}

const mostDecodedBytes = 128 * 1024 * 1024;

/** @throws USAGE_FILE when the file is damaged or encrypted */
export function openReader(bytes: Buffer): PdfReader {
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

  /** The objects in an object stream, by their numbers. */
  function openContainer(number: number): Map<number, Cursor> {
    const cursor = enter(number);
    const dictionary = parseValue(cursor);
    if (!(dictionary instanceof Map)) throw damaged(`object ${number} is not an object stream`);
    const length = dictionary.get("/Length");
    if (isReference(length)) dictionary.set("/Length", parseValue(enter(length.number)));
    const header = { bytes: decodeStream(cursor, dictionary, allowance), at: 0 };
    const first = wholeNumber(dictionary.get("/First"));
    const objects = new Map<number, Cursor>();
    for (let left = Math.min(wholeNumber(dictionary.get("/N")), 1_000_000); left > 0; left--)
      objects.set(wholeNumber(readToken(header)), { bytes: header.bytes, at: first + wholeNumber(readToken(header)) });
    containers.set(number, objects);
    return objects;
  }

  return {
    ...last,
    read({ number, generation }) {
      const place = find(number);
      if (place.kind === "free") return "null";
      if (place.kind === "file") return parseValue(enter(number, generation));
      const cursor = (containers.get(place.container) ?? openContainer(place.container)).get(number);
      if (cursor === undefined) throw damaged(`object ${number} is not where it should be`);
      return parseValue({ ...cursor });
    },
  };
}

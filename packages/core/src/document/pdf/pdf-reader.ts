/** Reads a PDF's objects on demand (ISO 32000-1 §7.3.10, §7.5.7), so that the file's size hardly affects the cost. */
import { isAttestryError } from "../../errors.ts";
import { findPdfHeader } from "../pdf-search.ts";
import { type CrossReference, parseCrossReference } from "./cross-reference.ts";
import { decodeStream, readEncodedStream } from "./decode-stream.ts";
import { damagedPdfError, encryptedPdfError } from "./pdf-errors.ts";
import { firstPage, type PdfNode, type PdfObjects } from "./pdf-pages.ts";
import {
  asWholeNumber,
  isReference,
  type PdfCursor,
  type PdfDictionary,
  type PdfReference,
  type PdfValue,
  parsePdfValue,
  readToken,
} from "./pdf-syntax.ts";

/** It gives the same value each time that an object is read, so that an editor can change it. */
export interface PdfReader extends Omit<CrossReference, "find">, PdfObjects {
  /** Where the header is. All offsets count from there (ISO 32000-2 §7.5.2). */
  readonly headerOffset: number;
  /** The objects that were read, by number. For a stream it is the dictionary, and for a missing object `null`. */
  readonly objectCache: Map<number, PdfValue>;
  /** @throws USAGE_FILE */
  readStream(reference: PdfReference): Uint8Array;
  /** Without undoing its compression. @throws USAGE_FILE */
  readEncodedStream(reference: PdfReference): Uint8Array;
}

const maxDecodedBytes = 128 * 1024 * 1024;

/** @throws USAGE_FILE when the file is damaged or encrypted */
export function createPdfReader(file: Uint8Array): PdfReader {
  const headerOffset = findPdfHeader(file) ?? 0;
  const bytes = file.subarray(headerOffset);
  const budget = { remainingBytes: maxDecodedBytes };
  const { find: findLocation, ...crossReference } = parseCrossReference(bytes, budget);
  if (crossReference.trailer.has("/Encrypt")) throw encryptedPdfError();
  const objectStreams = new Map<number, Map<number, PdfCursor>>();

  /** Returns the position after the object's `obj` keyword. The generation is checked only if one is given. */
  function seekObject(number: number, generation?: number): PdfCursor {
    const location = findLocation(number);
    const cursor = { bytes, offset: location.kind === "file" ? location.offset : bytes.length };
    const foundNumber = asWholeNumber(readToken(cursor));
    const foundGeneration = asWholeNumber(readToken(cursor));
    if (foundNumber === number && foundGeneration === (generation ?? foundGeneration) && readToken(cursor) === "obj")
      return cursor;
    throw damagedPdfError(`object ${number} is not where it should be`);
  }

  function readStreamObject(
    number: number,
    read: typeof decodeStream = decodeStream,
  ): { dictionary: PdfDictionary; data: Uint8Array } {
    const cursor = seekObject(number);
    const dictionary = parsePdfValue(cursor);
    if (!(dictionary instanceof Map)) throw damagedPdfError(`object ${number} is not a stream`);
    const length = dictionary.get("/Length");
    if (isReference(length)) dictionary.set("/Length", parsePdfValue(seekObject(length.number)));
    return { dictionary, data: read(cursor, dictionary, budget) };
  }

  /** The objects in an object stream, by their numbers. */
  function readObjectStream(number: number): Map<number, PdfCursor> {
    const { dictionary, data } = readStreamObject(number);
    const header = { bytes: data, offset: 0 };
    const first = asWholeNumber(dictionary.get("/First"));
    const objects = new Map<number, PdfCursor>();
    for (let remaining = Math.min(asWholeNumber(dictionary.get("/N")), 1_000_000); remaining > 0; remaining--)
      objects.set(asWholeNumber(readToken(header)), {
        bytes: header.bytes,
        offset: first + asWholeNumber(readToken(header)),
      });
    objectStreams.set(number, objects);
    return objects;
  }

  function readObject({ number, generation }: PdfReference): PdfValue {
    const location = findLocation(number);
    if (location.kind === "free") return "null";
    if (location.kind === "file") return parsePdfValue(seekObject(number, generation));
    const cursor = (
      objectStreams.get(location.objectStreamNumber) ?? readObjectStream(location.objectStreamNumber)
    ).get(number);
    if (cursor === undefined) throw damagedPdfError(`object ${number} is not where it should be`);
    return parsePdfValue({ ...cursor });
  }

  const objectCache = new Map<number, PdfValue>();

  function resolve(input: PdfValue | undefined): PdfValue | undefined {
    if (isReference(input) && !objectCache.has(input.number)) objectCache.set(input.number, readObject(input));
    const value = isReference(input) ? objectCache.get(input.number) : input;
    return value === "null" ? undefined : value;
  }

  function resolveNode(ownerReference: PdfValue | undefined): PdfNode {
    const entries = resolve(ownerReference);
    if (isReference(ownerReference) && entries instanceof Map) return { entries, ownerReference };
    throw damagedPdfError("its catalog, form or a page is missing");
  }

  const catalog = resolveNode(crossReference.trailer.get("/Root"));
  return {
    ...crossReference,
    headerOffset,
    objectCache,
    catalog,
    resolve,
    resolveNode,
    readStream: ({ number }) => readStreamObject(number).data,
    readEncodedStream: ({ number }) => readStreamObject(number, readEncodedStream).data,
  };
}

/**
 * Checks that readers reach the first page without repairing the file. Those that repair it may fail once something is
 * appended. Of an encrypted file, only the cross-reference sections are checked.
 * @throws USAGE_FILE with the reason "damaged"
 */
export function checkPdfOpens(file: Uint8Array): void {
  try {
    firstPage(createPdfReader(file));
  } catch (error) {
    if (!isAttestryError(error) || error.data["reason"] !== "encrypted") throw error;
  }
}

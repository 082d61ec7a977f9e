/** Decodes the streams that hold a PDF's structure and its attachments (ISO 32000-1 §7.3.8, §7.4.4). Page content is never decoded. */
import { Unzlib } from "fflate";
import { concatBytes } from "../../bytes.ts";
import { damagedPdfError } from "./pdf-errors.ts";
import { asWholeNumber, type PdfCursor, type PdfDictionary, type PdfValue, readToken } from "./pdf-syntax.ts";

const chunkBytes = 16 * 1024;

/** How many decoded bytes may still be produced for one file. */
export interface DecodeBudget {
  remainingBytes: number;
}

/**
 * @param cursor at the end of the stream's dictionary
 * @param dictionary with direct values
 * @throws USAGE_FILE
 */
export function decodeStream(cursor: PdfCursor, dictionary: PdfDictionary, budget: DecodeBudget): Uint8Array {
  const raw = readEncodedStream(cursor, dictionary);
  const [filter, secondFilter] = listOf(dictionary.get("/Filter"));
  if (filter === undefined) return chargeBudget(raw, budget);
  if (filter !== "/FlateDecode" || secondFilter !== undefined)
    throw damagedPdfError("its structure has an unusual compression");
  const data = inflate(raw, budget);
  const [parameters] = listOf(dictionary.get("/DecodeParms"));
  if (!(parameters instanceof Map) || (parameters.get("/Predictor") ?? "1") === "1") return data;
  if (asWholeNumber(parameters.get("/Predictor")) < 10)
    throw damagedPdfError("its structure has an unusual compression");
  return undoPrediction(data, asWholeNumber(parameters.get("/Columns") ?? "1"));
}

/** A stream's bytes as they are stored. The parameters are those of `decodeStream`. @throws USAGE_FILE */
export function readEncodedStream(cursor: PdfCursor, dictionary: PdfDictionary): Uint8Array {
  if (readToken(cursor) !== "stream") throw damagedPdfError("a stream is missing");
  const { bytes, offset } = cursor;
  const start = offset + (bytes[offset] === 0x0d && bytes[offset + 1] === 0x0a ? 2 : 1);
  return bytes.subarray(start, start + asWholeNumber(dictionary.get("/Length")));
}

function listOf(value: PdfValue | undefined): PdfValue[] {
  if (value === undefined) return [];
  return Array.isArray(value) ? value : [value];
}

function chargeBudget(data: Uint8Array, budget: DecodeBudget): Uint8Array {
  budget.remainingBytes -= data.length;
  if (budget.remainingBytes < 0) throw damagedPdfError("its structure or its attachments are too large");
  return data;
}

/** Works in chunks, each of which expands at most a thousandfold, so that it can stop in time. */
function inflate(raw: Uint8Array, budget: DecodeBudget): Uint8Array {
  const chunks: Uint8Array[] = [];
  const stream = new Unzlib((chunk) => void chunks.push(chargeBudget(chunk, budget)));
  try {
    for (let offset = 0; offset < raw.length; offset += chunkBytes)
      stream.push(raw.subarray(offset, offset + chunkBytes), offset + chunkBytes >= raw.length);
  } catch {
    throw damagedPdfError("its structure cannot be decompressed, or is too large");
  }
  return concatBytes(...chunks);
}

/** PNG's filters (RFC 2083 §6), with one byte for each pixel. */
function undoPrediction(data: Uint8Array, columns: number): Uint8Array {
  const rows = new Uint8Array(Math.floor(data.length / (columns + 1)) * columns);
  for (let index = 0; index < rows.length; index++) {
    const row = Math.floor(index / columns);
    const column = index % columns;
    const left = column === 0 ? 0 : (rows[index - 1] ?? 0);
    const up = row === 0 ? 0 : (rows[index - columns] ?? 0);
    const corner = column === 0 || row === 0 ? 0 : (rows[index - columns - 1] ?? 0);
    rows[index] = (data[index + row + 1] ?? 0) + predict(data[row * (columns + 1)], left, up, corner);
  }
  return rows;
}

function predict(filter: number | undefined, left: number, up: number, corner: number): number {
  if (filter === 0) return 0;
  if (filter === 1) return left;
  if (filter === 2) return up;
  if (filter === 3) return (left + up) >> 1;
  const distance = (value: number): number => Math.abs(left + up - corner - value);
  return [up, corner].reduce((best, value) => (distance(value) < distance(best) ? value : best), left);
}

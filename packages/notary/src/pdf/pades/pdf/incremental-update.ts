/** Writes an incremental update (ISO 32000-1 §7.5.6): objects, their cross-reference section, and the trailer. */
import {
  dictionaryOf,
  encodePdfValue,
  type PdfDictionary,
  type PdfReference,
  type PdfValue,
} from "@attestry/core/internal/pdf";

export interface UpdatedObject {
  readonly reference: PdfReference;
  readonly value: PdfValue;
  /** Makes the object a stream; `value` is then its dictionary, with the length. */
  readonly data?: Uint8Array;
}

/** The file so far. */
export interface PdfRevision {
  readonly fileLength: number;
  readonly trailer: PdfDictionary;
  /** Where its last cross-reference section starts, and whether that is a stream. */
  readonly xrefOffset: number;
  readonly isXrefStream: boolean;
  /** The next free object number. It already counts the objects that are about to be written. */
  readonly nextObjectNumber: number;
}

interface XrefRow extends PdfReference {
  readonly offset: number;
}

/**
 * Trailer keys that are not copied, since they describe the previous cross-reference section (tables 5, 15, 17, 19).
 */
const sectionOnlyKeys = new Set(
  "/XRefStm /Type /Index /W /Length /Filter /DecodeParms /F /FFilter /FDecodeParms /DL".split(" "),
);

export function encodeUpdate(
  previous: PdfRevision,
  objects: readonly UpdatedObject[],
): { bytes: Buffer; nextRevision: PdfRevision } {
  const parts: Uint8Array[] = [Buffer.from("\n")];
  const rows: XrefRow[] = [];
  let xrefOffset = previous.fileLength + 1;
  for (const object of objects.toSorted((a, b) => a.reference.number - b.reference.number)) {
    const bytes = encodeObject(object);
    rows.push({ ...object.reference, offset: xrefOffset });
    parts.push(bytes);
    xrefOffset += bytes.length;
  }
  const nextObjectNumber = previous.nextObjectNumber + (previous.isXrefStream ? 1 : 0);
  const trailer = new Map([...previous.trailer].filter(([key]) => !sectionOnlyKeys.has(key)));
  trailer.set("/Size", String(nextObjectNumber)).set("/Prev", String(previous.xrefOffset));
  // Some readers refuse a table that follows a stream, so the new section is of the same kind as the last.
  const section = previous.isXrefStream
    ? encodeStreamSection(rows, { number: previous.nextObjectNumber, generation: 0, offset: xrefOffset }, trailer)
    : encodeTable(rows, trailer);
  const bytes = Buffer.concat([...parts, section, Buffer.from(`startxref\n${xrefOffset}\n%%EOF\n`)]);
  return {
    bytes,
    nextRevision: { ...previous, fileLength: previous.fileLength + bytes.length, xrefOffset, nextObjectNumber },
  };
}

function encodeObject({ reference: { number, generation }, value, data }: UpdatedObject): Buffer {
  const head = Buffer.from(`${number} ${generation} obj\n${encodePdfValue(value)}\n`, "latin1");
  const stream = data === undefined ? [] : [Buffer.from("stream\n"), data, Buffer.from("\nendstream\n")];
  return Buffer.concat([head, ...stream, Buffer.from("endobj\n")]);
}

function encodeTable(rows: readonly XrefRow[], trailer: PdfDictionary): Buffer {
  const padDigits = (value: number, count: number): string => String(value).padStart(count, "0");
  const lines = rows.map((row) => `${row.number} 1\n${padDigits(row.offset, 10)} ${padDigits(row.generation, 5)} n \n`);
  return Buffer.from(
    `xref\n0 1\n0000000000 65535 f \n${lines.join("")}trailer\n${encodePdfValue(trailer)}\n`,
    "latin1",
  );
}

function encodeStreamSection(objectRows: readonly XrefRow[], streamRow: XrefRow, trailer: PdfDictionary): Buffer {
  const rows = [...objectRows, streamRow];
  const data = Buffer.alloc(7 * rows.length, 1);
  for (const [index, { offset, generation }] of rows.entries()) {
    // A row is its type (1, from the fill), four bytes of offset, and two of generation.
    data.writeUInt32BE(offset, 7 * index + 1);
    data.writeUInt16BE(generation, 7 * index + 5);
  }
  const Index = rows.flatMap(({ number }) => [String(number), "1"]);
  const layout = dictionaryOf({ Type: "/XRef", Index, W: ["1", "4", "2"], Length: String(data.length) });
  return encodeObject({ reference: streamRow, value: new Map([...trailer, ...layout]), data });
}

/**
 * Finds where a PDF's objects are (ISO 32000-1 §7.5.4, §7.5.8). Rows are read when they are asked for, and nothing is
 * repaired: an update must not depend on a guess that another reader could make differently.
 */
import { findBackwards } from "../pdf-search.ts";
import { type DecodeBudget, decodeStream } from "./decode-stream.ts";
import { damagedPdfError } from "./pdf-errors.ts";
import {
  asWholeNumber,
  decodeLatin1,
  type PdfCursor,
  type PdfDictionary,
  type PdfValue,
  parsePdfValue,
  readToken,
  skipSpace,
} from "./pdf-syntax.ts";

export type ObjectLocation =
  | { readonly kind: "free" }
  | { readonly kind: "file"; readonly offset: number }
  | { readonly kind: "stream"; readonly objectStreamNumber: number };

export interface CrossReference {
  /** The trailer of the last section. */
  readonly trailer: PdfDictionary;
  readonly xrefOffset: number;
  readonly isXrefStream: boolean;
  /** One more than the highest object number in any section, or the trailer's /Size if that is larger. */
  readonly nextObjectNumber: number;
  find(number: number): ObjectLocation;
}

/** The rows of consecutive objects. */
interface Subsection {
  readonly firstObjectNumber: number;
  readonly count: number;
  readRow(index: number): ObjectLocation;
}

interface Section {
  readonly trailer: PdfDictionary;
  readonly isStream: boolean;
  readonly subsections: readonly Subsection[];
}

const maxSections = 2000;
const maxSubsections = 500_000;
const freeLocation: ObjectLocation = { kind: "free" };

/** @throws USAGE_FILE, and so does `find` */
export function parseCrossReference(bytes: Uint8Array, budget: DecodeBudget): CrossReference {
  const [keywordOffset] = findBackwards(bytes, "startxref");
  if (keywordOffset === undefined) throw damagedPdfError("it has no cross-reference section");
  const xrefOffset = asWholeNumber(readToken({ bytes, offset: keywordOffset + "startxref".length }));
  const seen = new Set<number>();
  let subsectionCount = 0;
  const readSection = (sectionOffset: number): Section => {
    if (seen.has(sectionOffset) || seen.add(sectionOffset).size > maxSections)
      throw damagedPdfError("its cross-reference sections do not end");
    const section = parseSection({ bytes, offset: sectionOffset }, budget);
    subsectionCount += section.subsections.length;
    if (subsectionCount > maxSubsections) throw damagedPdfError("its cross-reference sections do not end");
    return section;
  };
  const lastSection = readSection(xrefOffset);
  // Each revision has one section. A hybrid file (§7.5.8.4) has two: a table, which lists compressed objects as free,
  // and a stream, which locates them.
  const revisions: (readonly Subsection[])[] = [];
  for (let section: Section | undefined = lastSection; section !== undefined;) {
    const hybridOffset = section.trailer.get("/XRefStm");
    const isNew = hybridOffset !== undefined && !seen.has(asWholeNumber(hybridOffset));
    revisions.push(
      isNew ? [...section.subsections, ...readSection(asWholeNumber(hybridOffset)).subsections] : section.subsections,
    );
    const previousOffset: number = asWholeNumber(section.trailer.get("/Prev") ?? "0");
    section = previousOffset === 0 ? undefined : readSection(previousOffset);
  }
  const declaredSize = asWholeNumber(lastSection.trailer.get("/Size"));
  const nextObjectNumber = revisions
    .flat()
    .reduce((max, { firstObjectNumber, count }) => Math.max(max, firstObjectNumber + count), declaredSize);
  return {
    trailer: lastSection.trailer,
    xrefOffset,
    isXrefStream: lastSection.isStream,
    nextObjectNumber,
    find: (number) => findLocation(revisions, number),
  };
}

function findLocation(revisions: readonly (readonly Subsection[])[], number: number): ObjectLocation {
  for (const subsections of revisions) {
    const locations = subsections
      .filter(({ firstObjectNumber, count }) => number >= firstObjectNumber && number < firstObjectNumber + count)
      .map(({ firstObjectNumber, readRow }) => readRow(number - firstObjectNumber));
    if (locations.length > 0) return locations.find(({ kind }) => kind !== "free") ?? freeLocation;
  }
  return freeLocation;
}

function parseSection(cursor: PdfCursor, budget: DecodeBudget): Section {
  const isStream = readToken(cursor) !== "xref";
  if (isStream) {
    readToken(cursor); // the generation
    if (readToken(cursor) !== "obj") throw damagedPdfError("a cross-reference section is not where it should be");
  }
  const table = isStream ? undefined : parseTable(cursor);
  const trailer = parsePdfValue(cursor);
  if (!(trailer instanceof Map)) throw damagedPdfError("a trailer is missing");
  return {
    trailer,
    isStream,
    subsections: table ?? parseStreamSubsections(trailer, decodeStream(cursor, trailer, budget)),
  };
}

/** Reads up to and including the keyword `trailer`. */
function parseTable(cursor: PdfCursor): Subsection[] {
  const subsections: Subsection[] = [];
  for (
    let token = readToken(cursor);
    token !== "trailer" && subsections.length <= maxSubsections;
    token = readToken(cursor)
  ) {
    const firstObjectNumber = asWholeNumber(token);
    const count = asWholeNumber(readToken(cursor));
    skipSpace(cursor);
    const { bytes, offset: start } = cursor;
    const rowAt = (rowOffset: number): RegExpExecArray => {
      const match = /^(\d{10}) \d{5} ([nf])[ \r\n]{1,3}/.exec(decodeLatin1(bytes, rowOffset, rowOffset + 21));
      if (match === null) throw damagedPdfError("a row of its cross-reference table cannot be read");
      return match;
    };
    // A row has 20 bytes, but some producers end each with one byte less or more.
    const width = count === 0 ? 0 : rowAt(start)[0].length;
    const readRow = (index: number): ObjectLocation => {
      const [, offset, use] = rowAt(start + index * width);
      return use === "n" ? { kind: "file", offset: Number(offset) } : freeLocation;
    };
    subsections.push({ firstObjectNumber, count, readRow });
    cursor.offset += count * width;
  }
  return subsections;
}

function parseStreamSubsections(dictionary: PdfDictionary, rows: Uint8Array): Subsection[] {
  const [typeWidth = 0, locationWidth = 0, extraWidth = 0] = asWholeNumbers(dictionary.get("/W"));
  const width = typeWidth + locationWidth + extraWidth;
  if (locationWidth === 0 || width > 24) throw damagedPdfError("a cross-reference stream cannot be read");
  const readField = (offset: number, length: number): number =>
    rows.subarray(offset, offset + length).reduce((sum, byte) => sum * 256 + byte, 0);
  const index = asWholeNumbers(dictionary.get("/Index") ?? ["0", dictionary.get("/Size") ?? "0"]);
  const subsections: Subsection[] = [];
  let end = 0;
  for (let i = 0; i < index.length; i += 2) {
    const start = end;
    const firstObjectNumber = index[i] ?? 0;
    const count = index[i + 1] ?? 0;
    const readRow = (number: number): ObjectLocation => {
      const kind = typeWidth === 0 ? 1 : readField(start + number * width, typeWidth);
      const location = readField(start + number * width + typeWidth, locationWidth);
      if (kind === 1) return { kind: "file", offset: location };
      return kind === 2 ? { kind: "stream", objectStreamNumber: location } : freeLocation;
    };
    subsections.push({ firstObjectNumber, count, readRow });
    end += count * width;
  }
  if (end > rows.length) throw damagedPdfError("a cross-reference stream is cut short");
  return subsections;
}

function asWholeNumbers(value: PdfValue | undefined): number[] {
  if (Array.isArray(value)) return value.map(asWholeNumber);
  throw damagedPdfError("a cross-reference stream cannot be read");
}

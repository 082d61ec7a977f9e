/** Reads the last trailer of a PDF (ISO 32000-1 §7.5.5, §7.5.8): all that an incremental update needs to know. */
import { findBackwards, findPdfHeader, latin1TextAt } from "./pdf-search.ts";

export interface PdfTrailer {
  /** Where the header is. All offsets count from there. */
  readonly headerOffset: number;
  /** Where the last cross-reference section starts. */
  readonly xrefOffset: number;
  /** Whether that section is a stream, and not a table. */
  readonly isStream: boolean;
  /** `/Size`: the first object number that is free. */
  readonly size: number;
  /** The trailer dictionary's entries, in order; `bytes` has the key and the value as they are written. */
  readonly entries: readonly { readonly key: string; readonly bytes: Uint8Array }[];
}

const space = "[\\0\\t\\n\\f\\r ]"; // §7.2.2
const endingPattern = new RegExp(`^startxref${space}+(\\d{1,10})${space}+%%EOF`);
/** Bytes after the end are padding, or a system's own notes. If they look like a PDF's, an update was cut short. */
const updateKeywordPattern = /obj|xref|trailer/;
const maxEndingBytes = 1024 * 1024;
const sectionPattern = new RegExp(`^${space}*(?:(xref)|\\d+${space}+\\d+${space}+obj)`);
const whitespacePattern = new RegExp(`(?:${space}|%[^\\r\\n]*)*`, "y");
const tokenPattern = /<<|>>|<[^<>]*>|[[\]]|\/[^\0\t\n\f\r ()<>[\]{}/%]*|[^\0\t\n\f\r ()<>[\]{}/%]+/y;
const maxDictionaryBytes = 65_536;

/** Undefined when the file does not end with a trailer that names its catalog. */
export function parseTrailer(file: Uint8Array): PdfTrailer | undefined {
  const headerOffset = findPdfHeader(file) ?? 0;
  const pdf = file.subarray(headerOffset);
  const xrefOffset = readLastXrefOffset(pdf.subarray(-maxEndingBytes)) ?? pdf.length;
  const match = sectionPattern.exec(latin1TextAt(pdf, xrefOffset, xrefOffset + 64));
  if (match === null) return undefined;
  const isStream = match[1] === undefined;
  const start = isStream ? xrefOffset + match[0].length : findTableEnd(pdf, xrefOffset);
  if (start === undefined) return undefined;
  const text = latin1TextAt(pdf, start, start + maxDictionaryBytes);
  const spans = splitDictionary(text) ?? [];
  const entryText = (key: string): string => {
    const span = spans.find((candidate) => candidate.key === key);
    return span === undefined ? "" : text.slice(span.from + key.length, span.to).trim();
  };
  if (entryText("/Root") === "" || !/^[1-9]\d{0,8}$/.test(entryText("/Size"))) return undefined;
  if (isStream && entryText("/Type") !== "/XRef") return undefined;
  if (spans.some(({ key }) => key.includes("#"))) return undefined; // §7.3.5: an escaped name could duplicate a key that the update sets
  const entries = spans.map(({ key, from, to }) => ({ key, bytes: pdf.subarray(start + from, start + to) }));
  return { headerOffset, xrefOffset, isStream, size: Number(entryText("/Size")), entries };
}

function readLastXrefOffset(tail: Uint8Array): number | undefined {
  const [position = tail.length] = findBackwards(tail, "startxref");
  const text = latin1TextAt(tail, position, tail.length);
  const match = endingPattern.exec(text);
  return match === null || updateKeywordPattern.test(text.slice(match[0].length)) ? undefined : Number(match[1]);
}

/**
 * The position after the keyword `trailer`. It starts at the first `t`, since a table has only digits, spaces, `f` and
 * `n` (§7.5.4).
 */
function findTableEnd(pdf: Uint8Array, offset: number): number | undefined {
  const position = pdf.indexOf("t".charCodeAt(0), offset);
  return latin1TextAt(pdf, position, position + 7) === "trailer" ? position + 7 : undefined;
}

interface EntrySpan {
  readonly key: string;
  readonly from: number;
  to: number;
}

/** The entries of the dictionary that the text begins with (§7.3.7). */
function splitDictionary(text: string): EntrySpan[] | undefined {
  const spans: EntrySpan[] = [];
  let depth = 0;
  let hasValue = true;
  for (const { token, from, to } of tokensOf(text)) {
    const last = spans.at(-1);
    if (depth === 0) {
      if (token !== "<<") return undefined;
    } else if (depth === 1 && token === ">>") return hasValue ? spans : undefined;
    else if (depth === 1 && hasValue && token.startsWith("/")) {
      spans.push({ key: token, from, to });
      hasValue = false;
    } else if (last === undefined || (depth === 1 && token === "]")) return undefined;
    else {
      last.to = to;
      hasValue = true;
    }
    if (token === "<<" || token === "[") depth++;
    if (token === ">>" || token === "]") depth--;
  }
  return undefined;
}

/** Yields the text's tokens, and stops at the first character that cannot begin one. */
function* tokensOf(text: string): Generator<{ token: string; from: number; to: number }> {
  const endOf = (pattern: RegExp, from: number): number => {
    pattern.lastIndex = from;
    return pattern.test(text) ? pattern.lastIndex : from;
  };
  for (let to = 0; ;) {
    const from = endOf(whitespacePattern, to);
    to = text[from] === "(" ? endOfString(text, from) : endOf(tokenPattern, from);
    if (to === from) return;
    yield { token: text.slice(from, to), from, to };
  }
}

/** Finds the end of a literal string (§7.3.4.2). Returns `from` if the string is not closed. */
function endOfString(text: string, from: number): number {
  let depth = 0;
  for (let position = from; position < text.length; position++) {
    if (text[position] === "\\") position++;
    else if (text[position] === "(") depth++;
    else if (text[position] === ")" && --depth === 0) return position + 1;
  }
  return from;
}

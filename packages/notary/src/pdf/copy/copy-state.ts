/** What the parts of the copier share. A page is copied into memory first, since it may turn out to need a picture. */
import { deflateSync } from "node:zlib";
import { dictionaryOf, type PdfDictionary, type PdfReader, type PdfValue } from "@attestry/core/internal/pdf";

/** A font is known by the CRC-32 of its program. All fonts without a program count as one. */
export const noProgram = 0;

export interface CopyState {
  readonly source: PdfReader;
  /** A font's program and its map can be cut to the letters in use, in their order, and so give away hidden words. */
  readonly isFontHarmless: (font: number) => boolean;
  /** The copy of each font, picture and form, so that pages share it as they did in the source. */
  readonly copies: Map<string, PdfDictionary>;
  /** The bytes of each copied dictionary that is a stream. */
  readonly streamData: Map<PdfDictionary, Uint8Array>;
  /** The object numbers of the source's streams of which nothing was left out. */
  readonly wholeStreams: Set<number>;
}

/** The page uses something that is not on the lists of what may be copied, so it becomes a picture. */
export class NotCopyable extends Error {}

/** The page paints something that it does not show, so it becomes a picture. */
export class HiddenContent extends NotCopyable {}

export function copyOnce(state: CopyState, key: string, copy: () => PdfDictionary): PdfDictionary {
  return state.copies.getOrInsertComputed(key, copy);
}

export function createStream(state: CopyState, entries: PdfDictionary, data: Uint8Array): PdfDictionary {
  state.streamData.set(entries, data);
  return entries;
}

export function compressStream(state: CopyState, entries: PdfDictionary, data: Uint8Array | string): PdfDictionary {
  const bytes = typeof data === "string" ? Buffer.from(data, "latin1") : data;
  return createStream(state, new Map([...entries, ...dictionaryOf({ Filter: "/FlateDecode" })]), deflateSync(bytes));
}

export const isNumber = (value: PdfValue | undefined): value is `${number}` =>
  typeof value === "string" && /^[-+.\d]{1,32}$/.test(value);

/** Copies those of the keys that the dictionary has. Their values may be numbers, booleans or arrays of these. */
export function copyNumbers(source: PdfReader, dictionary: PdfValue | undefined, keys: string): PdfDictionary {
  const copy = (value: PdfValue | undefined, isItem: boolean): PdfValue => {
    const resolved = source.resolve(value);
    if (Array.isArray(resolved) && !isItem) return resolved.map((item) => copy(item, true));
    if (isNumber(resolved) || resolved === "true" || resolved === "false") return resolved;
    throw new NotCopyable("a value that is no number");
  };

  const entries = source.resolve(dictionary);
  if (!(entries instanceof Map)) return new Map();
  const present = keys.split(" ").filter((key) => source.resolve(entries.get(`/${key}`)) !== undefined);
  return new Map(present.map((key) => [`/${key}`, copy(entries.get(`/${key}`), false)]));
}

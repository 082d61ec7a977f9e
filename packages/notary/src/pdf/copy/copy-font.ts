/** Copies a font with what it takes to draw and to search its text (ISO 32000-1 §9.5 to §9.10). */
import { crc32 } from "node:zlib";
import {
  dictionaryOf,
  isReference,
  type PdfDictionary,
  type PdfReference,
  type PdfValue,
  readToken,
  skipSpace,
} from "@attestry/core/internal/pdf";
import { type CopyState, compressStream, copyOnce, createStream, NotCopyable, noProgram } from "./copy-state.ts";
import { listOf, memberOf, readContent, readStream } from "./source-pdf.ts";

const programKeys = ["FontFile", "FontFile2", "FontFile3", "CIDToGIDMap"];
const mapKeys = ["ToUnicode", "Encoding", "UseCMap"];
const stringKeys = ["Registry", "Ordering"];
const fontKeys = new Set([
  ...programKeys,
  ...mapKeys,
  ...stringKeys,
  ..."Type Subtype BaseFont FirstChar LastChar Widths BaseEncoding Differences FontMatrix FontBBox".split(" "),
  ..."DescendantFonts CIDSystemInfo Supplement DW W DW2 W2 CMapName WMode Length1 Length2 Length3".split(" "),
  ..."FontDescriptor FontName Flags ItalicAngle Ascent Descent CapHeight XHeight StemV StemH".split(" "),
  ..."FontWeight MissingWidth".split(" "),
]);
const maxDepth = 12;

/** The caller adds the drawings of a Type 3 font. @throws NotCopyable */
export function copyFont(state: CopyState, font: PdfValue | undefined): PdfDictionary {
  const copy = copyMember({ ...state, font }, font, "", 0);
  if (copy instanceof Map) return copy;
  throw new NotCopyable("a missing font");
}

type FontCopyState = CopyState & { readonly font: PdfValue | undefined };

function identifyFont({ source, font }: FontCopyState): number {
  const [letters = font] = listOf(source, memberOf(source, font, "/DescendantFonts"));
  const descriptor = memberOf(source, letters, "/FontDescriptor");
  const program = descriptor instanceof Map ? [...descriptor].find(([key]) => key.startsWith("/FontFile")) : undefined;
  return program === undefined ? noProgram : crc32(readStream(source, program[1]).data);
}

function copyMember(state: FontCopyState, member: PdfValue | undefined, key: string, depth: number): PdfValue {
  const value = state.source.resolve(member) ?? "null";
  if (depth > maxDepth || isReference(value)) throw new NotCopyable("a font that does not end");
  if (Array.isArray(value)) return value.map((item) => copyMember(state, item, key, depth + 1));
  if (typeof value === "string") {
    if (/^[(<]/.test(value) && !stringKeys.includes(key)) throw new NotCopyable("text in a font");
    return value;
  }

  const copyEntries = (): PdfDictionary => {
    const allowed = [...value].filter(([name]) => fontKeys.has(name.slice(1)));
    return new Map(allowed.map(([name, item]) => [name, copyMember(state, item, name.slice(1), depth + 1)]));
  };
  if (!isReference(member)) return copyEntries();
  return copyOnce(state, `font ${member.number}`, () =>
    value.has("/Length") ? copyFontStream(state, member, key, copyEntries()) : copyEntries(),
  );
}

function copyFontStream(
  state: FontCopyState,
  stream: PdfReference,
  key: string,
  entries: PdfDictionary,
): PdfDictionary {
  const content = state.isFontHarmless(identifyFont(state)) ? readContent(state.source, stream) : undefined;
  if (content === undefined || ![...programKeys, ...mapKeys].includes(key)) throw new NotCopyable("a font's stream");
  if (mapKeys.includes(key)) {
    if (!content.includes("%")) state.wholeStreams.add(stream.number);
    return compressStream(state, entries, withoutComments(content));
  }

  state.wholeStreams.add(stream.number);
  const { data, deflated } = readStream(state.source, stream);
  if (deflated === undefined) return compressStream(state, entries, data);
  return createStream(state, new Map([...entries, ...dictionaryOf({ Filter: "/FlateDecode" })]), deflated);
}

/** For a character map or a function, which are written in PostScript. @throws USAGE_FILE */
export function withoutComments(bytes: Uint8Array): string {
  const cursor = { bytes, offset: 0 };
  const tokens: string[] = [];
  for (skipSpace(cursor); cursor.offset < bytes.length; skipSpace(cursor)) tokens.push(readToken(cursor));
  return tokens.map((token) => token + (/^[a-z]/.test(token) ? "\n" : " ")).join("");
}

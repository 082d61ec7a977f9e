/** What a PDF holds besides its pages. No copy depends on these checks to leave it out. */
import { decodePdfText, type PdfReader, pagesOf } from "@attestry/core/internal/pdf";
import { listOf, memberOf } from "./source-pdf.ts";

/** PDFium draws these annotations only if the file has their appearance. Some other viewers make one up. */
const undrawnSubtypes = ["/Line", "/Polygon", "/PolyLine", "/FreeText", "/Stamp", "/Caret"];

const textOf = (file: Uint8Array): string => Buffer.from(file.buffer, file.byteOffset, file.length).toString("latin1");

/**
 * Whether the filer may have meant something to be recorded that no page shows: an attachment, the data of a form, a
 * note, a hidden field or layer, or an earlier version. Properties and bookmarks are in most files, and do not count.
 */
export function hasContentOutsidePages(file: Uint8Array, source: PdfReader): boolean {
  const member = (...keys: string[]) =>
    keys.reduce((value, key) => memberOf(source, value, key), source.resolve(source.catalog.entries));
  const listed = [
    member("/Names", "/EmbeddedFiles", "/Names"),
    member("/Names", "/EmbeddedFiles", "/Kids"),
    member("/AF"),
    member("/AcroForm", "/XFA"),
    member("/OCProperties", "/D", "/OFF"),
  ];
  if (listed.some((list) => listOf(source, list).length > 0)) return true;

  const pages = [...pagesOf(source)];
  const annotations = pages.flatMap(({ entries }) => listOf(source, entries.get("/Annots")));
  const holdsMore = annotations.some((annotation) => {
    const own = (key: string) => memberOf(source, annotation, key);
    const isNote =
      !["/Link", "/FreeText", "/Widget"].includes(String(own("/Subtype"))) && decodePdfText(own("/Contents")) !== "";
    const isHidden = (Number(own("/F")) & 0b100010) !== 0 && decodePdfText(own("/V") ?? own("/Contents")) !== "";
    const isUndrawn = undrawnSubtypes.includes(String(own("/Subtype"))) && own("/AP") === undefined;
    return isNote || isHidden || isUndrawn || own("/FS") !== undefined;
  });
  if (holdsMore || pages.some(({ entries }) => entries.has("/AF"))) return true;

  // Each of these marks comes with a section of its own that changes no page.
  const text = textOf(file);
  const count = (pattern: RegExp): number => text.match(pattern)?.length ?? 0;
  return count(/startxref/g) > 1 + count(/\/Linearized|\/XRefStm|\/ByteRange|%Attestry-Seal/g);
}

/**
 * Whether the file's bytes hold no text but the names of its programs, its dates and its identifier: not in a string, a
 * comment, an earlier revision, or a stream that the copy lacks.
 * @param wholeStreams the number of streams that the copy has whole
 */
export function hasOnlyPages(file: Uint8Array, source: PdfReader, wholeStreams: number): boolean {
  const [first = "", ...others] = textOf(file).split(/stream(?<=>>\s*stream)\r?\n.*?endstream/s);
  const info = source.resolve(source.trailer.get("/Info"));
  const allowed = ["/Producer", "/Creator", "/CreationDate", "/ModDate"].map((key) => memberOf(source, info, key));

  let rest = [first, ...others]
    .join(" ")
    .replace(/^%PDF-\d\.\d\s+(%[\x80-\xff]{0,8}\s)?/, "")
    .replace(/startxref\s+\d+\s+%%EOF\s*$/, "")
    .replace(/\/ID\s*\[(\s*<\p{AHex}{32}>){2}\s*\]/u, "")
    .replaceAll(/<<|\((Adobe|Identity)?\)/g, "");
  for (const value of allowed) if (typeof value === "string") rest = rest.replace(value, "");

  return others.length === wholeStreams && !/[(<%]|startxref/.test(rest);
}

/** `@attestry/core/internal/pdf`: reads single objects of a PDF. It is loaded only for the files that need it. */
export { addressKey } from "./find-addresses.ts";
export { damagedPdfError } from "./pdf-errors.ts";
export { firstPage, type PdfNode, type PdfObjects, type PdfPage, pagesOf } from "./pdf-pages.ts";
export { checkPdfOpens, createPdfReader, type PdfReader } from "./pdf-reader.ts";
export {
  decodePdfBytes,
  decodePdfText,
  dictionaryOf,
  encodePdfValue,
  isReference,
  type PdfCursor,
  type PdfDictionary,
  type PdfReference,
  type PdfValue,
  parsePdfValue,
  readToken,
  skipSpace,
} from "./pdf-syntax.ts";

/** `@attestry/core/internal/pdf`: reads single objects of a PDF. It is loaded only for the files that need it. */
export { addressKey, findAddresses } from "./address.ts";
export { listAttachments } from "./attachments.ts";
export { firstPage, type Node, type Page, type PdfObjects, pagesOf } from "./pages.ts";
export { checkOpens, openReader } from "./reader.ts";
export { damaged } from "./refusal.ts";
export {
  type Dictionary,
  dictionaryOf,
  encodeValue,
  isReference,
  type Reference,
  type Value,
} from "./syntax.ts";

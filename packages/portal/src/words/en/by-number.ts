/** English words of the page behind a sealed PDF's QR code. */
import { words as entry } from "./entry.ts";
import { words as search } from "./entry-list.ts";

export const words = {
  title: "Document",
  heading: (number: string): string => `Document number ${number}`,
  entry: entry as typeof entry,
  search: search as typeof search,
  several: {
    heading: "Several documents have this number",
    text: "Open the one whose signer and date match your document. If you have the file, checking it tells you which one it is.",
  },
  none: {
    heading: "No certified document has this number",
    text: "Check that the number was copied correctly. If it was, do not rely on the document, and ask the agency.",
  },
  similar: "Documents with a similar number",
  checkFile: "Check the file",
  searchAll: "Search all records",
};

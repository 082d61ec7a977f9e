/** Finds the address of a sealed PDF or of an office's paper, also in a copy that another program has rewritten. */

import { ifValid } from "../../fallback.ts";
import { type PaperLink, parsePaperLink } from "../paper-address.ts";
import { findBackwards } from "../pdf-search.ts";
import { decodePdfText, readToken } from "./pdf-syntax.ts";

/** A key in the dictionary of a page's stream. Such a dictionary is never compressed, so it can be searched for. */
export const addressKey = "/AttestryAddress";

/** The addresses of papers, from the last to the first. Anybody can write one. */
export function* findAddresses(pdf: Uint8Array): Generator<PaperLink> {
  for (const offset of findBackwards(pdf, addressKey)) {
    const link = parsePaperLink(readAddressText(pdf.subarray(offset + addressKey.length, offset + 1024)));
    if (link !== undefined) yield link;
  }
}

function readAddressText(bytes: Uint8Array): string {
  return ifValid(() => decodePdfText(readToken({ bytes, offset: 0 }))) ?? ""; // otherwise the word is not a key there
}

/** Sorts the addresses on a copy into those that lead to this office's pages, and all others. */
import { type PaperLink, parsePaperLink } from "@attestry/core/internal/paper-address";

export interface Leads {
  readonly own: readonly PaperLink[];
  /** Whoever made the file chose these texts, so they never become links. */
  readonly foreign: readonly string[];
}

/**
 * @param texts the traces in the file, and then its QR codes, which may also have an extract's facts
 * @param origin this portal's
 */
export function sortLeads(texts: readonly string[], origin: string): Leads {
  const own = new Map<string, PaperLink>();
  const foreign = new Set<string>();
  for (const text of texts) {
    const link = parsePaperLink(text);
    const [withoutFacts = ""] = (link?.address ?? text).split("#");
    // A paper's trace has a `code` where its QR code has the facts, and both lead to one page.
    const [page = ""] = withoutFacts.split("&code=");
    if (link !== undefined && new URL(link.address).origin === origin) own.set(page, link);
    else foreign.add(withoutFacts);
  }
  return { own: [...own.values()], foreign: [...foreign] };
}

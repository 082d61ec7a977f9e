/** Searches the manual's sections, in the browser. */
import MiniSearch from "minisearch";
import { type ManualPage, pageHref, sectionsOf } from "./content.ts";
import { termOf, termsOfQuery } from "./terms.ts";

export interface Found {
  readonly href: string;
  /** The page's title, followed by the section's heading. */
  readonly title: string;
  readonly excerpt: string;
}

/** Pages that few questions are about, and that have nearly every word. */
const forExperts =
  /^\/manual\/(commands|errors|format|decisions|project|library-reference|corda|fabric|network|evidence|interop)/;

const mostResults = 30;
/** Characters of an excerpt before and after the start of the first word found. */
const [before, after] = [60, 180];

const indexes = new WeakMap<readonly ManualPage[], MiniSearch>();

/** The sections that have words of the query, also misspelled or begun; the best first. */
export function searchManual(pages: readonly ManualPage[], query: string): Found[] {
  const index = indexes.get(pages) ?? indexOf(pages);
  indexes.set(pages, index);
  const results = index.search(query, {
    processTerm: termsOfQuery,
    prefix: (term, at, all) => term.length > 2 && at === all.length - 1,
    fuzzy: (term) => term.length > 4 && 0.2,
    boost: { heading: 3, page: 2 },
    boostDocument: (href) => (forExperts.test(href) ? 0.3 : 1),
  });
  return results.slice(0, mostResults).map(({ id, page, heading, text, terms }) => ({
    href: id,
    title: page === heading ? page : `${page} › ${heading}`,
    excerpt: excerptOf(text, terms),
  }));
}

function indexOf(pages: readonly ManualPage[]): MiniSearch {
  const fields = ["page", "heading", "text"];
  const index = new MiniSearch({
    fields,
    storeFields: fields,
    processTerm: termOf,
    tokenize: (text) => text.match(/[\p{L}\p{N}]+/gu) ?? [],
  });
  for (const page of pages)
    for (const { anchor, heading, text } of sectionsOf(page).filter((section) => section.text.trim() !== ""))
      index.add({
        id: pageHref(page.name, anchor),
        page: page.title,
        heading,
        text: text.replaceAll(/\s+/g, " ").trim(),
      });
  return index;
}

function excerptOf(text: string, terms: readonly string[]): string {
  const lower = text.toLowerCase();
  const at = terms.map((term) => lower.indexOf(term)).find((position) => position >= 0) ?? 0;
  const start = at <= before ? 0 : text.lastIndexOf(" ", at - before) + 1;
  const end = text.indexOf(" ", at + after);
  return `${start > 0 ? "… " : ""}${text.slice(start, end < 0 ? undefined : end)}${end < 0 ? "" : " …"}`;
}

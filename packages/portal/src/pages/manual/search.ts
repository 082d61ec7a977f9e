/** Searches the manual's sections, in the browser. */
import MiniSearch from "minisearch";
import { type ManualPage, pageHref, sectionsOf } from "./content.ts";

export interface Found {
  readonly href: string;
  /** The page's title, followed by the section's heading. */
  readonly title: string;
  readonly excerpt: string;
}

const mostResults = 30;
/** Characters of an excerpt before and after the start of the first word found. */
const [before, after] = [60, 180];

const indexes = new WeakMap<readonly ManualPage[], MiniSearch>();

/** The sections that have every word of the query, or a word that begins with it; the best first. */
export function searchManual(pages: readonly ManualPage[], query: string): Found[] {
  const index = indexes.get(pages) ?? indexOf(pages);
  indexes.set(pages, index);
  const results = index.search(query, { combineWith: "AND", prefix: true, boost: { heading: 3, page: 2 } });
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
    tokenize: (text) => text.match(/[\p{L}\p{N}]+/gu) ?? [],
  });
  for (const page of pages)
    for (const { anchor, heading, text } of sectionsOf(page))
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

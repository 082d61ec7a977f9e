/** Searches the manual's sections, in the browser. */
import MiniSearch from "minisearch";
import { findElements, type ManualPage, pageHref, sectionsOf, textOf } from "./manual-content.ts";
import { createSpeller, type Speller } from "./spelling.ts";
import { everydayWords, synonymsOf, termsOf, wordsOf } from "./terms.ts";

export interface ManualSearchResult {
  readonly href: string;
  /** The page's title, followed by the section's heading. */
  readonly title: string;
  readonly excerpt: string;
}

interface IndexedSection {
  readonly href: string;
  readonly page: ManualPage;
  readonly heading: string;
  readonly text: string;
  readonly headingTerms: readonly string[];
  /** All its terms in their order, each between spaces. */
  readonly terms: string;
}

interface SearchIndex {
  readonly entries: readonly IndexedSection[];
  /** Its ids are positions in `entries`. */
  readonly miniSearch: MiniSearch;
  readonly correctSpelling: Speller;
}

/** The guides, and the pages on threats and sizes. Few queries mean the others, or they have nearly every word. */
const guideFiles = /^docs\/(?!reference\/|format\/|upgrade\/)[^/]+\/|^SECURITY\.md$|\/(performance|threat-model)\.md$/;
/** The reference pages with the details behind the guides. */
const detailFiles =
  /^docs\/reference\/(verdicts|access|deployment|operations|recovery|witnesses|http-api|(?!library).+-reference)\.md$/;
/** Names for Attestry as a whole, as in "update the software". */
const vagueTerms = new Set(termsOf(wordsOf("attestry software system product tool app")));

/** How often a word of a heading counts. */
const headingRepeats = 3;
/** A repeated word counts for more than by MiniSearch's defaults, and a section's length for less. */
const bm25 = { k: 2, b: 0.5, d: 0 };
/** Factors of a section's score. */
const weights = {
  synonym: 0.8,
  vague: 0.3,
  /** If the query has all words of the heading; less for a part. */
  wholeHeading: 1.3,
  /** For each two words that follow each other as in the query. */
  adjacentPair: 1.1,
  detail: 0.8,
  lowPriority: 0.5,
  /** For each better section of its page, so that one page does not fill the list. */
  samePage: 0.9,
};

const maxResults = 30;
/** Characters of an excerpt before the start of the first match. */
const excerptCharsBefore = 60;
/** Characters of an excerpt after the start of the first match. */
const excerptCharsAfter = 180;

const indexes = new WeakMap<readonly ManualPage[], SearchIndex>();

/** The sections that contain words of the query, allowing for typos, prefixes and synonyms; the best first. */
export function searchManual(pages: readonly ManualPage[], query: string): ManualSearchResult[] {
  const index = indexes.get(pages) ?? buildIndex(pages);
  indexes.set(pages, index);
  const terms = termsOf(
    wordsOf(query).map((word, position, queryWords) => index.correctSpelling(word, position === queryWords.length - 1)),
  );
  const searchTerms = [...terms, ...terms.flatMap(synonymsOf)];
  // A query that is a page's name, such as "accessibility", means that page, whatever its folder.
  const name = wordsOf(query).join("-");
  const named = name === "" ? undefined : index.entries.find(({ page }) => page.name === name);
  return [...new Set([...(named ? [named] : []), ...rank(index, terms)])]
    .slice(0, maxResults)
    .map(({ href, page, heading, text }) => ({
      href,
      title: page.title === heading ? heading : `${page.title} › ${heading}`,
      excerpt: excerptOf(text.replaceAll(/\s+/g, " ").trim(), searchTerms),
    }));
}

function rank(index: SearchIndex, terms: readonly string[]): IndexedSection[] {
  const scoresByTerm = [...new Set(terms)].map((term) => scoresOf(index, term));
  const searchTerms = new Set([...terms, ...terms.flatMap(synonymsOf)]);
  const pairs = terms.slice(1).map((term, position) => ` ${terms[position]} ${term} `);
  const scoredSections = index.entries.flatMap((entry, id) => {
    const scores = scoresByTerm.flatMap((termScores) => termScores.get(id) ?? []);
    if (scores.length === 0) return [];
    const headingShare =
      entry.headingTerms.filter((term) => searchTerms.has(term)).length / (entry.headingTerms.length || 1);
    const score =
      scores.reduce((sum, termScore) => sum + termScore) *
      scores.length ** 0.2 * // several words found count for a little more than their sum
      weights.wholeHeading ** headingShare *
      weights.adjacentPair ** pairs.filter((pair) => entry.terms.includes(pair)).length *
      weightOf(entry);
    return { entry, score };
  });
  const bestFirst = (a: { score: number }, b: { score: number }): number => b.score - a.score;
  for (const pageResults of Map.groupBy(scoredSections.sort(bestFirst), ({ entry }) => entry.page).values())
    for (const [pageRank, result] of pageResults.entries()) result.score *= weights.samePage ** pageRank;
  return scoredSections.sort(bestFirst).map(({ entry }) => entry);
}

function weightOf({ page }: IndexedSection): number {
  if (guideFiles.test(page.file)) return 1;
  return detailFiles.test(page.file) ? weights.detail : weights.lowPriority;
}

/** Each section's score for a term, or for its best synonym. A synonym gains nothing by being the rarer word. */
function scoresOf({ entries, miniSearch }: SearchIndex, term: string): Map<number, number> {
  const rarity = (count: number): number => Math.log((entries.length + 1) / (count + 0.5));
  const scores = new Map<number, number>(miniSearch.search(term, { bm25 }).map(({ id, score }) => [id, score]));
  const termRarity = rarity(scores.size);
  for (const synonym of synonymsOf(term)) {
    const results = miniSearch.search(synonym, { bm25 });
    const weight = weights.synonym * Math.min(1, termRarity / rarity(results.length));
    for (const { id, score } of results) scores.set(id, Math.max(scores.get(id) ?? 0, score * weight));
  }
  return vagueTerms.has(term) ? new Map([...scores].map(([id, score]) => [id, score * weights.vague])) : scores;
}

function buildIndex(pages: readonly ManualPage[]): SearchIndex {
  // A link's label says in other words what its target is about.
  const links = Map.groupBy(
    pages.flatMap(({ blocks }) => findElements(blocks, "a")),
    ([, attributes]) => attributes["href"],
  );
  const wordCounts = new Map<string, number>(everydayWords.map((word) => [word, 1]));
  const extractTerms = (text: string): string[] => {
    const words = wordsOf(text);
    for (const word of words) wordCounts.set(word, (wordCounts.get(word) ?? 0) + 1);
    return termsOf(words);
  };
  const entries: IndexedSection[] = [];
  // One field for all, so that a word is as rare in a heading as it is in the manual.
  const miniSearch = new MiniSearch({ fields: ["terms"], tokenize: (terms) => terms.trim().split(" ") });
  for (const page of pages)
    for (const { anchor, heading, text } of sectionsOf(page).filter((section) => section.text.trim() !== "")) {
      const href = pageHref(page.name, anchor);
      const headingTerms = extractTerms(heading);
      const labels = new Set(links.get(href)?.map(textOf));
      const bodyTerms = [page.title, ...labels, text].flatMap(extractTerms);
      const repeatedHeadingTerms = Array.from({ length: headingRepeats }, () => headingTerms).flat();
      const terms = ` ${[...repeatedHeadingTerms, ...bodyTerms].join(" ")} `;
      miniSearch.add({ id: entries.length, terms });
      entries.push({ href, page, heading, text, headingTerms, terms });
    }
  return { entries, miniSearch, correctSpelling: createSpeller(wordCounts) };
}

function excerptOf(text: string, terms: readonly string[]): string {
  const lower = text.toLowerCase();
  const matchIndex =
    terms.map((term) => lower.indexOf(term.replaceAll("-", " "))).find((position) => position >= 0) ?? 0;
  const start = matchIndex <= excerptCharsBefore ? 0 : text.lastIndexOf(" ", matchIndex - excerptCharsBefore) + 1;
  const end = text.indexOf(" ", matchIndex + excerptCharsAfter);
  return `${start > 0 ? "… " : ""}${text.slice(start, end < 0 ? undefined : end)}${end < 0 ? "" : " …"}`;
}

/** How the manual's search reads words: it ignores their forms, and knows what people say in place of our terms. */
import { stemmer } from "stemmer";
import { synonyms } from "./synonyms.ts";

/** Words that questions have, and that say nothing of their subject. */
const stopWords = new Set(
  `a about actually after again all already also am an and any anything are as at be because been before being but by
  can cannot cant could d did didnt do does doesn doesnt doing don dont each else for from get getting go goes going
  got had happen happens has have he her here his how i if im in into is isn isnt it its just know ll m may me mean
  means much must my need needed needs no not now of on one or other our out please possible re s say says she
  should so some somebody someone someones something still such supported supports t tell than that the their them
  then there these they this those to too up us use used using ve want wants was way we were what whats when where
  whether which while who why will with won wont work works would you your`.split(/\s+/),
);

/** Irregular forms, which the stemmer does not know. */
const baseForms = new Map(
  `left:leave lost:lose forgot:forget kept:keep made:make sent:send sold:sell bought:buy paid:pay stolen:steal
  stole:steal found:find gave:give given:give took:take taken:take hidden:hide ran:run broke:break broken:break born:birth
  died:death married:marriage saw:see seen:see deletion:delete erasure:erase verification:verify recovery:recover
  failure:fail`
    .split(/\s+/)
    .map((pair) => pair.split(":") as [string, string]),
);

export function wordsOf(text: string): string[] {
  return text.toLowerCase().match(/[\p{L}\p{N}]+#?/gu) ?? [];
}

/** The manual repeats few words many times, and stemming is slow. */
const stemCache = new Map<string, string>();

export function stemOf(word: string): string {
  const stem = stemCache.get(word) ?? stemmer(baseForms.get(word) ?? word);
  stemCache.set(word, stem);
  return stem;
}

const stemsOf = (entries: string): string[] =>
  entries.split(/ +/).map((entry) => entry.split("-").map(stemOf).join("-"));

/** The manual's terms for each term of the synonyms. */
const manualTermsByTerm = new Map<string, string[]>();
for (const line of synonyms.trim().split("\n")) {
  const [manualTerms = [], alternatives = []] = line.split(": ").map(stemsOf);
  for (const term of [...manualTerms, ...alternatives])
    manualTermsByTerm.set(term, [...(manualTermsByTerm.get(term) ?? []), ...manualTerms]);
}

/** The stems of each phrase, by the first of them; the longest phrase first. */
const phrases = Map.groupBy(
  [...manualTermsByTerm.keys()]
    .map((term) => term.split("-"))
    .filter((stems) => stems.length > 1)
    .sort((a, b) => b.length - a.length),
  ([first]) => first,
);

/** The words that a query may have although no page has them. */
export const everydayWords: readonly string[] = [...stopWords, ...baseForms.keys(), ...wordsOf(synonyms)];

/** The stems of words, without stop words. A phrase of the synonyms, such as "sign in", becomes one term. */
export function termsOf(words: readonly string[]): string[] {
  const stems = words.map(stemOf);
  const terms: string[] = [];
  for (let index = 0; index < words.length;) {
    const first = stems[index] ?? "";
    const phrase = phrases
      .get(first)
      ?.find((candidate) => candidate.every((stem, offset) => stem === stems[index + offset]));
    if (phrase !== undefined || !stopWords.has(words[index] ?? "")) terms.push(phrase?.join("-") ?? first);
    index += phrase?.length ?? 1;
  }
  return terms;
}

/** What the manual says for a term. */
export function synonymsOf(term: string): string[] {
  return [...new Set(manualTermsByTerm.get(term))].filter((synonym) => synonym !== term);
}

/** The words that filing offices ignore: a leading "The", and endings such as "Inc." and "Jr.". */
import { joinWords, type NameWord } from "./name-words.ts";

/** Without spaces, so that "L.L.C." is "LLC". After IACA's list of ending noise words. */
const companyEndings: ReadonlySet<string> = new Set(
  [
    "inc incorporated corp corporation co company companies ltd limited chartered chtd plc gmbh",
    "llc lc pllc limitedcompany limitedliabilitycompany limitedliabilityco ltdliabilitycompany ltdliabilityco",
    "professionallimitedliabilitycompany pc professionalcorporation pa professionalassociation",
    "lp llp lllp rllp partnership generalpartnership limitedpartnership ltdpartnership limitedliabilitypartnership",
    "limitedliabilitylimitedpartnership registeredlimitedliabilitypartnership",
    "na nationalassociation natlassn association assn assoc fsb federalsavingsbank",
  ].flatMap((line) => line.split(" ")),
);
const generations: ReadonlySet<string> = new Set(["jr", "sr", "ii", "iii", "iv"]);
const personEndings: ReadonlySet<string> = new Set(
  "junior senior 2nd 3rd esq md dds phd etal etux etvir the".split(" "),
);
const maxEndingWords = 4;

/** The words without them, unless nothing would remain. */
export function withoutEndings(allWords: readonly NameWord[]): { words: NameWord[]; isCompany: boolean } {
  // A generation may stand before the comma too: "DOE JR, JOHN".
  let words = allWords.filter(({ text }, index) => (index === 0 ? text !== "the" : !generations.has(text)));
  let isCompany = false;
  for (let count = maxEndingWords; count > 0; count--) {
    const ending = count < words.length ? joinWords(words.slice(-count)) : "";
    if (!companyEndings.has(ending) && !personEndings.has(ending)) continue;
    isCompany ||= companyEndings.has(ending);
    words = words.slice(0, -count);
    count = maxEndingWords + 1;
  }
  return { words: words.length === 0 ? [...allWords] : words, isCompany };
}

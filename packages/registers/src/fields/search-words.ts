/** The words by which a record is found, and how a search compares them with what somebody has typed. */
import { normalizeRecordNumber } from "@attestry/core/internal/register";
import { isDay, isNameField, nameFieldOf, type RecordState, type RegisterParty } from "@attestry/core/register";
import { comparedFields } from "./duplicate-fields.ts";
import { findDatesInText } from "./find-dates.ts";
import { foldVowels, toPlainLetters } from "./names/plain-letters.ts";

/** Removes case, accents and apostrophes. */
const foldText = (text: string): string => foldVowels(toPlainLetters(text).replace(/['’]/g, ""));

/** Splits a value into words. A date gives two words: the whole date, and its year. */
export function wordsOf(value: string): string[] {
  if (isDay(value)) return [value, value.slice(0, 4)];
  return foldText(value).match(/\p{L}+|\p{N}+/gu) ?? [];
}

/** Words of addresses, each with its usual abbreviation. */
const addressForms = otherFormsOf(
  "street st,saint st,road rd,lane ln,avenue ave,drive dr,court ct,place pl,boulevard blvd,highway hwy,square sq,mount mt,apartment apt," +
    "circle cir,parkway pkwy,terrace ter,trail trl,route rte,suite ste,fort ft,block blk",
);
/**
 * Compass points. Their other forms are added only if the value has a number or one of the words above, since in a name
 * "W" is an initial.
 */
const compassForms = otherFormsOf("north n,south s,east e,west w,northeast ne,northwest nw,southeast se,southwest sw");

/**
 * Maps an abbreviation to its full words, and a word to its abbreviation, unless the word begins with the abbreviation,
 * in which case a prefix search finds it anyway.
 */
function otherFormsOf(pairs: string): ReadonlyMap<string, readonly string[]> {
  const forms = new Map<string, string[]>();
  for (const [word = "", abbreviation = ""] of pairs.split(",").map(wordsOf)) {
    forms.set(abbreviation, [...(forms.get(abbreviation) ?? []), word]);
    forms.set(word, word.startsWith(abbreviation) ? [] : [abbreviation]);
  }
  return forms;
}

/**
 * The words by which a stored value is found: its own, the month of a date, "street" for "St" and "rd" for "Road", and
 * "brien" for "O'Brien".
 */
export function searchableWordsOf(value: string): string[] {
  const words = wordsOf(value);
  if (isDay(value)) return [...words, value.slice(0, 7)];
  const afterApostrophes = value.match(/(?<=['’])\p{L}{3,}/gu)?.flatMap(wordsOf) ?? [];
  const isAddress = words.some((word) => !startsWithLetter(word) || addressForms.has(word));
  const otherForms = words.flatMap((word) => addressForms.get(word) ?? ((isAddress && compassForms.get(word)) || []));
  return [...words, ...otherForms, ...afterApostrophes];
}

/** The most words that are left out after a street, as in "Salt Lake City, New Mexico 84101-1234, USA". */
const maxTownWords = 8;
const unitWords: ReadonlySet<string> = new Set(["apartment", "apt", "suite", "ste", "unit"]);

/**
 * A street address without more and more of its last words, down to the street and the unit: "3 Elm St, Ross, CA" gives
 * "3 Elm St, Ross" and "3 Elm St". Empty for a text that does not begin with a house number.
 */
export function shortenAddress(text: string): string[] {
  if (!/^\d/.test(text)) return [];

  const plainText = text.replace(/\b([NS])\.([EW])\b/gi, "$1$2"); // "S.W." is "SW"
  const tokens = plainText.match(/[^\s,]+[\s,]*/g) ?? [];
  const words = tokens.map((token) => wordsOf(token).join(""));
  const commaIndex = tokens.findIndex((token, index) => index > 0 && token.includes(","));
  // The word after the number belongs to the street's name, as in "12 Court St".
  const typeIndex = words.findIndex((word, index) => index > 1 && (word === "way" || addressForms.has(word)));
  let streetLength = 1 + (commaIndex > 0 ? commaIndex : Math.max(1, typeIndex));
  if (unitWords.has(words[streetLength] ?? "")) streetLength += 2;
  else if (tokens[streetLength]?.startsWith("#")) streetLength += 1;

  const townLength = Math.max(0, tokens.length - streetLength);
  if (townLength > maxTownWords) return [];
  return Array.from({ length: townLength + 1 }, (_, omitted) => tokens.slice(0, tokens.length - omitted))
    .map((kept) => kept.join("").replace(/[\s,]+$/, ""))
    .filter((shorter) => shorter !== text);
}

const compactNumber = (number: string): string => number.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");

/** The words by which a record's or parcel's number is found: "02-022-003" has "02022003" and "2223". */
export function numberWordsOf(number: string): string[] {
  return [...new Set([number, normalizeRecordNumber(number)].map(compactNumber))];
}

/**
 * Splits a search text into words. Returns several lists of words if the text has a date that can be read in several
 * ways, such as 04/03/2020, in which either number may be the month.
 */
export function parseSearchText(text: string): string[][] {
  const { dates, remainingText, isCertain } = findDatesInText(text);
  const readings = dates.map((date) => [date, ...wordsOf(remainingText)]);
  return [...readings, ...(isCertain ? [] : [wordsOf(text)])].filter((words) => words.length > 0);
}

const startsWithLetter = (word: string): boolean => /^\p{L}/u.test(word);

/**
 * Whether each typed word is among `words`. A typed word that has only letters also matches as a prefix, so that an
 * initial finds a name.
 */
export function hasAllWords(words: readonly string[], queryWords: readonly string[]): boolean {
  return queryWords.every((queryWord) =>
    words.some((word) => word === queryWord || (startsWithLetter(queryWord) && word.startsWith(queryWord))),
  );
}

/** The hashes that may stand for a party's name in a record; the first that has a value counts. */
export function nameHashesOf({ fields, entries }: RecordState, party: RegisterParty): string[] {
  const field = fields.find(({ name }) => name === nameFieldOf(party));
  const entryTextHashes = entries.flatMap((entry) => (entry.party === party && entry.digest) || []);
  return [...(field === undefined ? [] : [field.digest]), party, ...entryTextHashes];
}

/** The fields that are searchable, besides the parties' names. */
export function searchableFieldsOf({ fields }: RecordState): RecordState["fields"] {
  return fields.filter(({ name }) => isSearchableField(name));
}

/** The fields that are searched in every register. A profile names more. */
export const searchableFields: readonly string[] = ["place", "address", "place-of-birth", ...comparedFields];

export function isSearchableField(name: string): boolean {
  return searchableFields.includes(name);
}

/** Whether a value that was stored under this field is a name. */
export function holdsName(field: string): boolean {
  return field === "name" || isNameField(field);
}

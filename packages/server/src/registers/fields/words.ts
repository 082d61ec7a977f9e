/** The words by which a record is found, and how a search compares them with what somebody has typed. */
import { isDay, isNameField, nameFieldOf, type Party, partiesOf, type RecordState } from "@attestry/core/register";
import { isLikenessField } from "./likeness.ts";
import { isPlaceField } from "./places.ts";

/** Letters that Unicode does not decompose, with their usual ASCII spellings. */
const plainLetters: Readonly<Record<string, string>> = {
  ß: "ss",
  æ: "ae",
  œ: "oe",
  þ: "th",
  ð: "d",
  đ: "d",
  ł: "l",
  ø: "o",
  ı: "i",
  ħ: "h",
  ŧ: "t",
};

/** Replaces those letters with their ASCII spellings: "weiß" becomes "weiss". */
export function withPlainLetters(lowerCase: string): string {
  return lowerCase.replace(/[ßæœþðđłøıħŧ]/g, (letter) => plainLetters[letter] ?? letter);
}

/** Removes case, accents and apostrophes: "Müller" and "Mueller" both become "muller". */
function fold(text: string): string {
  const plain = text.normalize("NFKD").toLowerCase().replace(/[\p{M}'’]/gu, ""); // biome-ignore format: one line
  return withPlainLetters(plain).replace(/([aou])e/g, "$1");
}

/** Splits a value into words. A date gives two words: the whole date, and its year. */
export function wordsOf(value: string): string[] {
  if (isDay(value)) return [value, value.slice(0, 4)];
  return fold(value).match(/\p{L}+|\p{N}+/gu) ?? [];
}

/** A record's or parcel's number without its separators: "02-022-003" is "02022003". */
export function compact(number: string): string {
  return number.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");
}

/**
 * Splits a search text into words. Returns two lists of words if the text has a date like 04/03/2020, in which either
 * number may be the month.
 */
export function readingsOf(text: string): string[][] {
  const [date, a = "", b = "", c = ""] = /\b(\d{1,4})[-./](\d{1,2})[-./](\d{1,4})\b/.exec(text) ?? [];
  const orders = a.length === 4 ? [[a, b, c]] : [[c, b, a], [c, a, b]]; // biome-ignore format: one line
  const days = new Set(orders.map((parts) => parts.map((part) => part.padStart(2, "0")).join("-")).filter(isDay));
  const readings =
    days.size === 0 ? [wordsOf(text)] : [...days].map((day) => [day, ...wordsOf(text.replace(date ?? "", " "))]);
  return readings.filter((words) => words.length > 0);
}

export const isLetters = (word: string): boolean => /^\p{L}/u.test(word);

/**
 * Whether each typed word is among `words`. A typed word that has only letters also matches as a prefix, so that an
 * initial finds a name.
 */
export function hasWords(words: readonly string[], typed: readonly string[]): boolean {
  return typed.every((one) => words.some((word) => word === one || (isLetters(one) && word.startsWith(one))));
}

/** The hashes that may stand for a party's name in a record; the first that has a value counts. */
export function nameHashesOf({ fields, entries }: RecordState, party: Party): string[] {
  const field = fields.find(({ name }) => name === nameFieldOf(party));
  const texts = entries.flatMap((entry) => (entry.party === party && entry.digest) || []);
  return [...(field === undefined ? [] : [field.digest]), party, ...texts];
}

/** The fields that are searchable, besides the parties' names. */
export function wordedFieldsOf({ fields }: RecordState): RecordState["fields"] {
  return fields.filter(({ name }) => isPlaceField(name) || isLikenessField(name) || name === "place-of-birth");
}

/** Every hash in the record whose value is searchable. */
export function wordedHashesOf(record: RecordState): string[] {
  const names = [...partiesOf(record)].flatMap((party) => nameHashesOf(record, party));
  return [...names, ...wordedFieldsOf(record).map(({ digest }) => digest)];
}

/** Whether a value that was stored under this field is a name. */
export function isName(field: string): boolean {
  return field === "name" || isNameField(field);
}

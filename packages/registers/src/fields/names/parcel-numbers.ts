/** Decides whether a line of a recorder's index names a parcel of a land register. */
import { identifierKeyOf, isSameIdentifier } from "./identifiers.ts";
import { isNumber, type NameWord, splitName } from "./name-words.ts";

/**
 * - `same`: it differs at most in case, in the kind of separators, and in leading zeros
 * - `loose`: it also lacks or adds separators or a label, or lacks the parcel's first letters. So it may be the very
 *   number of another parcel.
 */
export type ParcelMatch = "same" | "loose";

/** Words that people write before a parcel's number. */
const labels: ReadonlySet<string> = new Set("p parcel parcela apn pin pid tax id no num number".split(" "));

function withoutLabel(words: readonly NameWord[]): readonly NameWord[] {
  const start = words.findIndex(({ text }) => !labels.has(text));
  return start > 0 && words.some(isNumber) ? words.slice(start) : words;
}

/** The number as it is, without its label, and without one or two letters before its first digit. */
function formsOf(parcel: string): (readonly NameWord[])[] {
  const words = splitName(parcel);
  const unlabeled = withoutLabel(words);
  const [first, second] = unlabeled;
  const hasPrefix = first && second && !isNumber(first) && first.text.length <= 2 && isNumber(second);
  return [words, unlabeled, ...(hasPrefix ? [unlabeled.slice(1)] : [])].filter(({ length }) => length > 0);
}

export function matchParcel(parcel: string, line: string): ParcelMatch | undefined {
  const forms = formsOf(parcel);
  const [words = []] = forms;
  const lineWords = splitName(line);
  if (lineWords.length === 0) return undefined;
  if (words.length === lineWords.length && isSameIdentifier(words, lineWords)) return "same";
  return forms.some((form) => isSameIdentifier(form, withoutLabel(lineWords))) ? "loose" : undefined;
}

/** A line that matches the parcel has one of these among its `nameKeysOf`. */
export function parcelKeysOf(parcel: string): string[] {
  const keys = formsOf(parcel).flatMap((form) =>
    form.some(isNumber)
      ? ["", ...labels].map((label) => `#${label}${identifierKeyOf(form)}`)
      : form.slice(0, 1).map(({ text }) => text),
  );
  return [...new Set(keys)];
}

/** The shorter ways to type the parcel's number. */
export function shortParcelNumbersOf(parcel: string): string[] {
  return formsOf(parcel).map((form) => form.map((word) => word.text).join("-"));
}

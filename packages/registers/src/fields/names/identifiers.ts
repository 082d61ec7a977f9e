/** Compares the numbers of parcels and records, whose parts keep their order. No national format exists. */
import { isInitial, isNumber, joinWords, type NameWord, splitName, withoutLeadingZeros } from "./name-words.ts";

/** Words that say what the next number counts, each with its one spelling. */
const labels: ReadonlyMap<string, string> = new Map(
  ["lot lots lt", "block blocks blk bl", "unit units", "section sec", "tract", "phase", "book bk", "page pg", "reel"]
    .map((line) => line.split(" "))
    .flatMap((spellings) => spellings.map((spelling) => [spelling, spellings[0] as string] as const)),
);

const partOf = ({ text }: NameWord): string => withoutLeadingZeros(text);

/** With equally many parts, the zeros before them do not count. Otherwise the separators do not. */
export function isSameIdentifier(a: readonly NameWord[], b: readonly NameWord[]): boolean {
  if (a.length === b.length) return a.map(partOf).join(" ") === b.map(partOf).join(" ");
  const [fewer, more] = a.length < b.length ? [a, b] : [b, a];
  // Without separators, the parts are often padded with zeros.
  let rest = joinWords(fewer);
  for (const [index, word] of more.entries()) {
    const text = index === 0 ? partOf(word) : word.text;
    const [zeros = ""] = /^0*/.exec(rest) ?? [];
    const position = rest.indexOf(text, /^0+$/.test(text) ? 0 : Math.max(0, zeros.length - text.length));
    if (position < 0 || position > zeros.length) return false;
    rest = rest.slice(position + text.length);
  }
  return rest === "";
}

export function isSameNumber(a: string, b: string): boolean {
  const parts = splitName(a);
  return parts.length > 0 && isSameIdentifier(parts, splitName(b));
}

/** Equal for all ways to write one identifier, and for a few other identifiers. */
export const identifierKeyOf = (words: readonly NameWord[]): string => joinWords(words).replaceAll("0", "");

/** The identifiers in a text: numbers that follow each other, with the letters that are written onto them. */
export function identifiersIn(words: readonly NameWord[]): NameWord[][] {
  const groups: NameWord[][] = [];
  for (const [index, word] of words.entries()) {
    const previous = words[index - 1];
    const isNextPart = word.separator === "space" && previous !== undefined && isNumber(previous) && isNumber(word);
    if (previous !== undefined && (word.separator === "mark" || isNextPart)) groups.at(-1)?.push(word);
    else groups.push([word]);
  }
  return groups.filter((group) => group.some(isNumber));
}

/** "Lots 3 and 4, Blk 9" has "lot 3", "lot 4" and "block 9". */
function labeledPartsOf(words: readonly NameWord[]): string[] {
  let label: string | undefined;
  return words.flatMap((word) => {
    if (isNumber(word) || isInitial(word)) return label === undefined ? [] : `${label} ${partOf(word)}`;
    label = labels.get(word.text);
    return [];
  });
}

/** False if the stored words have the typed numbers only in another order, or for another lot or block. */
export function keepsNumbersInPlace(typed: readonly NameWord[], stored: readonly NameWord[]): boolean {
  // "PAGE, J A" is a person.
  if (!typed.some(isNumber) && typed.filter(({ text }) => labels.has(text)).length < 2) return true;
  const storedLabeledParts = labeledPartsOf(stored);
  const beginsAt = (parts: readonly NameWord[], start: number): boolean => {
    const [previous, first] = [stored[start - 1], stored[start]];
    const isInsideNumber = previous !== undefined && isNumber(previous) && first?.separator === "mark";
    return !isInsideNumber && isSameIdentifier(parts, stored.slice(start, start + parts.length));
  };
  return (
    (storedLabeledParts.length === 0 || labeledPartsOf(typed).every((part) => storedLabeledParts.includes(part))) &&
    identifiersIn(typed)
      .filter((parts) => parts.length > 2 || parts.filter(isNumber).length > 1)
      .every((parts) => stored.some((_, start) => beginsAt(parts, start)))
  );
}

/**
 * Variants of a record number that a user may have meant. The index finds only exact numbers, so each variant is tried.
 */
import { spellingsOf, tidyText } from "@attestry/core";

const maxDigits = 10;
const maxVariants = 100;

/**
 * The number with more or fewer leading zeros, in other case, and with hyphens for dashes; the likeliest first.
 * "2026-4711" gives "2026-004711", and the other way round.
 */
export function numberVariants(input: string): string[] {
  const normalized = tidyText(input).replaceAll(/ *\p{Pd} */gu, "-");
  return [...new Set([...spellingsOf(input), ...zeroPaddedVariants(normalized).flatMap(caseVariants)])].slice(
    0,
    maxVariants,
  );
}

/**
 * Variants with leading zeros: in the last group of digits, then in all groups, then in each of the three groups before
 * the last.
 */
function zeroPaddedVariants(text: string): string[] {
  const [lastGroupOffset, ...earlierGroupOffsets] = [...text.matchAll(/\d+/g)].map(({ index }) => index).reverse();
  const pad = (position: number | undefined, width: number): string =>
    text.replaceAll(/\d+/g, (digits, offset) =>
      position === undefined || position === offset ? digits.replace(/^0+/, "").padStart(width, "0") : digits,
    );
  const widths = Array.from({ length: maxDigits }, (_, index) => index + 1);
  return [
    text,
    ...[lastGroupOffset, undefined, ...earlierGroupOffsets.slice(0, 3)].flatMap((position) =>
      widths.map((width) => pad(position, width)),
    ),
  ];
}

function caseVariants(text: string): string[] {
  const lower = text.toLowerCase();
  return [text, text.toUpperCase(), lower, lower.replace(/^\p{L}/u, (first) => first.toUpperCase())];
}

/** Shares as people write them: 1/2, 1, 50 %, 0,5. */
import { isReason, type Reason } from "../words/reason.ts";

export type Share = readonly [numerator: number, denominator: number];

const sharePattern = /^(\d{1,15})(?:\s*\/\s*(\d{1,15})|[.,](\d{1,12}))?\s*(%)?$/;
const fractionCharacters: Readonly<Record<string, string>> = {
  "½": "1/2",
  "⅓": "1/3",
  "⅔": "2/3",
  "¼": "1/4",
  "¾": "3/4",
};

/** Parses a share, above 0 and at most 1, into lowest terms, or returns why it cannot. */
export function parseShare(text: string): Share | Reason {
  const [, whole = "", denominator, decimals = "", percent] = sharePattern.exec(fractionCharacters[text] ?? text) ?? [];
  if (whole === "") return [isDate(text) ? "share-date" : "not-a-share", text];
  const fullDenominator = BigInt(denominator ?? 10n ** BigInt(decimals.length)) * (percent === undefined ? 1n : 100n);
  const fullNumerator = BigInt(whole + decimals);
  const mayBePercent = fullNumerator > fullDenominator && denominator === undefined && !percent;
  if (fullNumerator === 0n || fullNumerator > fullDenominator)
    return [mayBePercent ? "share-percent" : "share-range", text];
  const divisor = greatestCommonDivisor(fullNumerator, fullDenominator);
  const share: Share = [Number(fullNumerator / divisor), Number(fullDenominator / divisor)];
  return share[1] <= Number.MAX_SAFE_INTEGER ? share : ["share-precise", text];
}

/** Whether a cell that shows this share stores another number, also if that number is read as percent. */
export function isRoundedShare(text: string, stored: number): boolean {
  const share = parseShare(text);
  return !isReason(share) && [stored, stored / 100].every((value) => Math.abs(share[0] / share[1] - value) > 1e-12);
}

/** Detects a share that a spreadsheet has turned into a date, such as 1/2 into a day in February. */
function isDate(text: string): boolean {
  return (
    /^\d{1,4}[.\-/ ]\s?(\d{1,2}|\p{L}{3,9}\.?)([.\-/ ]\s?\d{0,4})?$/u.test(text) ||
    /^\p{L}{3,9}[- ]\d{1,4}$/u.test(text)
  );
}

function greatestCommonDivisor(a: bigint, b: bigint): bigint {
  return b === 0n ? a : greatestCommonDivisor(b, a % b);
}

/** Undoes what a spreadsheet does to numbers that are names: 2.010000030519E+12, 2010000030519.0, 2,010,000,030,519. */

/** A spreadsheet keeps this many digits of a number. */
const maxDigits = 15;
/** With fewer long numbers, their zeros at the end may be chance. */
const minZeroedNumbers = 5;

const exponentPattern = /^(\d)(?:[.,](\d+))?E\+(\d+)$/i;
const zeroFractionPattern = /^(\d+|\d{1,3}(?:[,. ']\d{3})+)(?:[.,]0{1,2})?$/;
/** "1-2" and "2016-01" become 2-Jan and Jan-16, and "1-2-3" becomes 1/2/2003. */
const datePattern = /^(\d{1,2}-[A-Z][a-z]{2}|[A-Z][a-z]{2}-\d{2}|\d{1,2}\/\d{1,2}\/\d{4})$/;

function parseExponent(text: string): { digits: string; length: number } | undefined {
  const [, first, rest = "", exponent] = exponentPattern.exec(text) ?? [];
  return first === undefined ? undefined : { digits: first + rest, length: Number(exponent) + 1 };
}

/**
 * Returns a function that gives a cell's number as it was, or undefined if digits are lost. A cell that shows no change
 * stays as it is.
 * @param column all cells, which show how many digits the spreadsheet wrote
 */
export function createNumberRestorer(column: readonly string[]): (text: string) => string | undefined {
  const writtenDigits = column.reduce((most, text) => Math.max(most, parseExponent(text)?.digits.length ?? 0), 0);
  const longNumbers = new Set(column.filter((text) => text.length > maxDigits && /^[1-9]\d+$/.test(text)));
  const areLongZeroed =
    longNumbers.size >= minZeroedNumbers && longNumbers.values().every((text) => /^0+$/.test(text.slice(maxDigits)));
  return (text) => {
    if (datePattern.test(text) || (areLongZeroed && longNumbers.has(text))) return undefined;
    const exponent = parseExponent(text);
    if (exponent === undefined) return zeroFractionPattern.exec(text)?.[1]?.replace(/\D/g, "") ?? text;
    const { digits, length } = exponent;
    const isWhole = length <= Math.min(writtenDigits, maxDigits) && /^0*$/.test(digits.slice(length));
    return isWhole ? digits.slice(0, length).padEnd(length, "0") : undefined;
  };
}

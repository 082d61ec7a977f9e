/** People copy a number from a stamp or a paper together with the words before it. */

/** The number in "Instrument 2026-000002" or "Doc. #4711". Shorter ones, as in "Lot 12", rarely mean a record. */
export function readLabeledNumber(text: string): string | undefined {
  return /^(?:\p{L}+[.:]? +){1,3}#?(\d[\d-]{2,}\d)$/u.exec(text)?.[1];
}

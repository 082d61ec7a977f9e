/** Runs of record numbers that differ only in their count, such as the numbers that a restore has lost. */

/** The numbers of one pattern of the rules, in one year. */
export interface NumberSeries {
  /** The rules' member `numbers`, with the year filled in. */
  readonly pattern: string;
  /** The count is padded with zeros to this length. */
  readonly digits: number;
}

/** It is empty if `to` is below `from`. */
export interface CountRange {
  readonly from: number;
  readonly to: number;
}

export const isInRange = ({ from, to }: CountRange, count: number | undefined): boolean =>
  count !== undefined && from <= count && count <= to;

export function formatSeriesNumber({ pattern, digits }: NumberSeries, count: number): string {
  return pattern.replaceAll("{application}", String(count).padStart(digits, "0"));
}

/** The count in a number of the series, also in one with the suffix of a split or of a hidden register. */
export function parseSeriesNumber(series: NumberSeries, number: string): number | undefined {
  const source = series.pattern.replaceAll(".", "\\.").replaceAll("{application}", "(\\d{1,15})");
  const suffix = series.digits > 1 ? "" : "(?:\\.\\d+)?(?:-\\d+)?";
  const digits = new RegExp(`^${source}${suffix}$`).exec(number)?.[1];
  return digits !== undefined && digits === String(Number(digits)).padStart(series.digits, "0")
    ? Number(digits)
    : undefined;
}

/** The first of the lost ranges that has the number. */
export function findLostRange<Lost extends { readonly series: NumberSeries & CountRange }>(
  lost: readonly Lost[],
  number: string,
): Lost | undefined {
  return lost.find(({ series }) => isInRange(series, parseSeriesNumber(series, number)));
}

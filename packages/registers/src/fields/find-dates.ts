/** Finds a day or a month in a search text, in the ways that people write them in English and Spanish. */
import { isDay } from "@attestry/core/register";

export interface DateMatches {
  /** Each date that may be meant, such as 2020-03-04, or 2020-03 for a month. */
  readonly dates: readonly string[];
  /** The text without the date. */
  readonly remainingText: string;
  /** False if the text may have no date at all: "May 2020" may be a name and a year, and 3/4/20 a number. */
  readonly isCertain: boolean;
}

const months = [
  "january february march april may june july august september october november december",
  "enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre",
].map((names) => names.split(" "));

const dayPattern = "(?<day>\\d{1,2})(?:st|nd|rd|th)?";
const monthPattern = "(?<month>[a-z]{3,10})";
const yearPattern = "(?<year>\\d{4})";
const separatorPattern = "(?:[\\s,./-]+(?:(?:de|of)\\s+)?)";

/** Patterns of dates; the first that gives a valid date is used. `either` matches a day and a month in any order. */
const datePatterns = [
  `${yearPattern}[-./](?<month>\\d{1,2})[-./]${dayPattern}`,
  `(?<either>\\d{1,2}[-./]\\d{1,2})[-./](?<year>\\d{4}|\\d{2})`,
  `${dayPattern}${separatorPattern}${monthPattern}${separatorPattern}${yearPattern}`,
  `${monthPattern}${separatorPattern}${dayPattern}${separatorPattern}${yearPattern}`,
  `${monthPattern}${separatorPattern}${yearPattern}`,
  `${yearPattern}-(?<month>\\d{2})`,
  `(?<month>\\d{1,2})[./]${yearPattern}`,
].map((pattern) => new RegExp(`\\b${pattern}\\b`, "i"));

export function findDatesInText(text: string): DateMatches {
  for (const pattern of datePatterns) {
    const { 0: matchedText = "", groups } = pattern.exec(text) ?? {};
    const dates = groups === undefined ? [] : datesOf(groups);
    if (dates.length > 0)
      return {
        dates,
        remainingText: text.replace(matchedText, " "),
        isCertain: /^\d+\D\d+\D\d+$/.test(matchedText) && /\d{4}/.test(matchedText),
      };
  }
  return { dates: [], remainingText: text, isCertain: false };
}

function datesOf({ year = "", month = "", day, either }: Readonly<Record<string, string | undefined>>): string[] {
  const numbers = either?.split(/\D/);
  const pairs = numbers === undefined ? [[monthNumberOf(month), day ?? "1"]] : [numbers.toReversed(), numbers];
  const years = year.length === 2 ? [`20${year}`, `19${year}`] : [year];
  const days = years.flatMap((fullYear) =>
    pairs.map((pair) => [fullYear, ...pair.map((part) => part.padStart(2, "0"))].join("-")),
  );
  return [...new Set(days.filter(isDay))].map((date) => ((day ?? either) === undefined ? date.slice(0, 7) : date));
}

/** The number of a month that is given by its number, or by the beginning of its name; "0" if there is none. */
function monthNumberOf(monthText: string): string {
  if (/^\d/.test(monthText)) return monthText;
  const monthIndexes = months.map((names) => names.findIndex((name) => name.startsWith(monthText.toLowerCase())));
  return String(Math.max(...monthIndexes) + 1);
}
